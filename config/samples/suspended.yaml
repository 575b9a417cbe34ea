# A suspended workspace: nobody can use it, and its data is kept. To resume it, set suspended to
# false. To suspend an existing workspace:
#   kubectl patch nw hooli --type=merge -p '{"spec": {"suspended": true}}'
apiVersion: noteworks.dev/v1
kind: NoteWorkspace
metadata:
  name: hooli
spec:
  slug: hooli
  owner:
    email: owner@hooli.example
    name: Holly Owner
  access:
    signUp: Invite
  suspended: true
