# A workspace in the platform's shared stack, ready in less than a second.
#
#   kubectl apply -f config/samples/shared.yaml
#   kubectl get nw -w
#   kubectl get secret acme-owner -o jsonpath='{.data.password}' | base64 -d
apiVersion: noteworks.dev/v1
kind: NoteWorkspace
metadata:
  name: acme
spec:
  # The first label of its address, <slug>.<base domain of the platform>. Cannot be changed later.
  slug: acme
  # The workspace's name in the app.
  title: Acme
  # The first owner. The password is in the Secret acme-owner.
  owner:
    email: owner@acme.example
    name: Ann Owner
  access:
    # The owner invites people on the page People, by their addresses or by one link.
    signUp: Invite
