# A dedicated stack that uses your own PostgreSQL and NATS (with JetStream). It has no volumes.
apiVersion: noteworks.dev/v1
kind: NoteWorkspace
metadata:
  name: umbrella
spec:
  slug: umbrella
  owner:
    email: owner@umbrella.example
    name: Uma Owner
  access:
    signUp: Invite
  isolation: Dedicated
  dedicated:
    profile: small
    postgres:
      secretRef: {name: umbrella-postgres}
    nats:
      # Without a password, which is in the Secret.
      url: nats://nats.infra:4222
      secretRef: {name: umbrella-nats}
---
# Two databases with two roles each: one owns and migrates the tables, the other serves requests,
# owns nothing and must not bypass row-level security.
apiVersion: v1
kind: Secret
metadata:
  name: umbrella-postgres
stringData:
  user-url: postgres://umbrella_users_app:change-me@postgres.infra:5432/umbrella_users
  user-migrate-url: postgres://umbrella_users_owner:change-me@postgres.infra:5432/umbrella_users
  note-url: postgres://umbrella_notes_app:change-me@postgres.infra:5432/umbrella_notes
  note-migrate-url: postgres://umbrella_notes_owner:change-me@postgres.infra:5432/umbrella_notes
---
# The passwords of three users in a NATS account that no other stack uses. See docs/operate/nats.md.
apiVersion: v1
kind: Secret
metadata:
  name: umbrella-nats
stringData:
  user: change-me
  note: change-me
  gateway: change-me
  # Optional. A NATS server accepts each name only once, even in different accounts.
  user-username: umbrella-user
  note-username: umbrella-note
  gateway-username: umbrella-gateway
