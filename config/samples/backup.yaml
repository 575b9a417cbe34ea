# A workspace that is backed up each night. The platform needs a place for backups
# (docs/operate/backup.md).
apiVersion: noteworks.dev/v1
kind: NoteWorkspace
metadata:
  name: hooli
spec:
  title: Hooli
  owner:
    email: owner@hooli.example
  access:
    signUp: Invite
  backup:
    # In UTC. The first one starts at once.
    schedule: "0 3 * * *"
    keep: 14
    # Your own bucket instead of the platform's place. The Secret has AWS_ACCESS_KEY_ID and
    # AWS_SECRET_ACCESS_KEY.
    # bucket:
    #   url: s3://backups/hooli?region=eu-central-1
    #   secretRef: {name: hooli-bucket}
