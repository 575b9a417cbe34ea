# A workspace with rules for joining, limits, and retention times.
apiVersion: noteworks.dev/v1
kind: NoteWorkspace
metadata:
  name: initech
spec:
  slug: initech
  title: Initech
  owner:
    email: owner@initech.example
    name: Ina Owner
  access:
    # Open: anybody who can reach the address. Invite: people whom the owner has invited. Closed:
    # nobody.
    signUp: Invite
    # With Open, people with addresses at other domains need an invitation.
    emailDomains: [initech.example, partners.initech.example]
  # Allowed or Forbidden: whether people can create and use API tokens.
  apiTokens: Allowed
  # Allowed or Forbidden: whether people without an account can read a note by its public link.
  publicLinks: Allowed
  notificationText: Forbidden
  # The languages whose word forms the search finds.
  searchLanguages: [en, fr]
  # An unset limit is unlimited. Lowering a limit removes nothing; it only stops new data.
  limits:
    members: 50
    notes: 10000
    # Size of the text of all notes.
    bytes: 1Gi
    # Through each of the platform's gateway pods.
    requestsPerMinute: 6000
  retention:
    # Days that a note stays in the trash.
    trashDays: 30
    # Days that earlier versions of a note are kept.
    revisionDays: 365
