# Makes a copy of an installation a rehearsal (docs/operate/recovery.md). Add it to your production values.
#
# The copy reads backup storage and never writes there. It sends no mail, push messages or webhooks. Values with which
# it could change production's data are refused: external databases and NATS, WAL archiving, and FILES_URL.
# Remove these in the copy, below noteworks and the operator's stacks.values:
#   - postgres.enabled: false, user.database and note.database; in an object, spec.dedicated.postgres
#   - nats.enabled: false, global.nats.url and each service's nats; in an object, spec.dedicated.nats
#   - plugins, backup and replica in postgres.cloudnativepg.spec; archive_command and archive_library
#   - note.files.url and note.files.existingClaim
#   - the URLs of databases and NATS, FILES_URL and FILES_PREVIOUS_URL in settings or extraEnv
#
# A dedicated stack with such values becomes StackInvalid, and stays as it is. If the stack and the operator are
# separate releases, give this file to both. Do not set global.rehearsal in your own files.
global:
  rehearsal: true
