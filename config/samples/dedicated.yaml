# A workspace with its own user, note, gateway, NATS and PostgreSQL in this namespace.
apiVersion: noteworks.dev/v1
kind: NoteWorkspace
metadata:
  name: globex
spec:
  slug: globex
  title: Globex
  owner:
    email: owner@globex.example
    name: Gil Owner
  access:
    signUp: Invite
  # A later change moves the workspace.
  isolation: Dedicated
  # Retain keeps the volumes for the next NoteWorkspace with this slug in this namespace. Delete
  # removes them with this object.
  deletionPolicy: Retain
  dedicated:
    # dev: one pod of each component. small: two of each service. ha: three of each component, on
    # three nodes.
    profile: dev
    # Volumes can grow if the storage class supports it; they never shrink.
    storage:
      postgres: 2Gi
      nats: 1Gi
    # Requests and limits of the pods, if the profile's are not enough.
    resources:
      note:
        requests: {cpu: 50m, memory: 64Mi}
        limits: {cpu: "2", memory: 512Mi}
