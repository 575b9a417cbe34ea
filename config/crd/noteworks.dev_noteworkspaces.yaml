---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: noteworkspaces.noteworks.dev
spec:
  group: noteworks.dev
  names:
    categories:
    - noteworks
    kind: NoteWorkspace
    listKind: NoteWorkspaceList
    plural: noteworkspaces
    shortNames:
    - nw
    singular: noteworkspace
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .status.isolation
      name: Isolation
      type: string
    - jsonPath: .status.usage.members
      name: Members
      type: integer
    - jsonPath: .status.usage.notes
      name: Notes
      type: integer
    - jsonPath: .status.url
      name: URL
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: NoteWorkspace is a team's workspace for notes.
        properties:
          apiVersion:
            description: APIVersion defines the versioned schema of this representation
              of an object.
            type: string
          kind:
            description: Kind is a string value representing the REST resource this
              object represents.
            type: string
          metadata:
            type: object
          spec:
            description: The desired state.
            properties:
              access:
                description: The rules for joining the workspace.
                properties:
                  emailDomains:
                    description: Verified addresses at these domains need no invitation.
                      A subdomain is another domain.
                    items:
                      description: EmailDomain is the part of an e-mail address after
                        the @.
                      maxLength: 253
                      type: string
                      x-kubernetes-validations:
                      - message: must be a domain in lower case, such as example.org,
                          without the @
                        rule: self.matches('^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?([.][a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$')
                    maxItems: 50
                    type: array
                    x-kubernetes-list-type: set
                  signUp:
                    description: 'Open: anybody. Invite: invited people. Closed: nobody.
                      Unset: the owner chooses; at first Invite.'
                    enum:
                    - Open
                    - Invite
                    - Closed
                    type: string
                type: object
              apiTokens:
                description: 'Forbidden: no API tokens. Default: Allowed.'
                enum:
                - Allowed
                - Forbidden
                type: string
              backup:
                description: 'Backups on a schedule. Default: the operator''s, which
                  is nightly.'
                properties:
                  bucket:
                    description: 'Your bucket. Default: where the platform keeps backups.'
                    properties:
                      secretRef:
                        description: With the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      url:
                        description: Such as s3://backups/notes?region=eu-central-1.
                        maxLength: 500
                        pattern: ^s3://[a-z0-9][a-z0-9.-]+(/[^?#\s]*)?(\?[^#\s]*)?$
                        type: string
                    required:
                    - secretRef
                    - url
                    type: object
                  keep:
                    description: 'How many archives are kept. Default: 7.'
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                  schedule:
                    description: 'In UTC, as in a crontab: "0 3 * * *", or @daily.
                      The first one starts at once. Empty: no backups.'
                    maxLength: 100
                    pattern: ^$|^(@(hourly|daily|weekly|monthly)|[0-9*]\S*( \S+){4})$
                    type: string
                required:
                - schedule
                type: object
              dedicated:
                description: 'Settings of a dedicated stack. They have no effect with
                  isolation: Shared.'
                properties:
                  nats:
                    description: Your own NATS with JetStream instead of one in the
                      stack.
                    properties:
                      secretRef:
                        description: 'With passwords in the keys user, note and gateway,
                          or other credentials: see docs/operate/nats.md.'
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      url:
                        description: The server's URL, such as nats://nats.infra:4222.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: must be a URL such as nats://nats.infra:4222, without
                            a password
                          rule: self.matches('^(nats|tls)://[^/@[:space:]]+$')
                    required:
                    - secretRef
                    - url
                    type: object
                  postgres:
                    description: Your own PostgreSQL instead of one in the stack.
                    properties:
                      secretRef:
                        description: The keys user-url and note-url; for the tables'
                          owners user-migrate-url and note-migrate-url.
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                    required:
                    - secretRef
                    type: object
                  profile:
                    description: |-
                      dev: one small pod of each. small, the default: two of each service. ha: three of each, on
                      three nodes.
                    enum:
                    - dev
                    - small
                    - ha
                    type: string
                  resources:
                    description: 'CPU and memory for each pod of a service. Default:
                      the profile''s.'
                    properties:
                      gateway:
                        description: The public service, to which browsers connect.
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Maximum: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Reserved: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                        type: object
                      note:
                        description: The service for notes.
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Maximum: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Reserved: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                        type: object
                      user:
                        description: The service for people and workspaces.
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Maximum: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Reserved: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                        type: object
                    type: object
                  storage:
                    description: Sizes of the volumes. They can grow if the storage
                      class supports it.
                    properties:
                      className:
                        description: 'The storage class of all volumes. Default: the
                          cluster''s default class.'
                        maxLength: 253
                        type: string
                      nats:
                        anyOf:
                        - type: integer
                        - type: string
                        description: The size of NATS's volume, such as 10Gi.
                        maxLength: 32
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      postgres:
                        anyOf:
                        - type: integer
                        - type: string
                        description: The size of PostgreSQL's volume, such as 20Gi.
                        maxLength: 32
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                    type: object
                    x-kubernetes-validations:
                    - message: postgres must be a positive whole number of bytes below
                        8Ei, such as 20Gi
                      rule: '!has(self.postgres) || (isQuantity(string(self.postgres))
                        && quantity(string(self.postgres)).isInteger() && quantity(string(self.postgres)).asInteger()
                        > 0)'
                    - message: nats must be a positive whole number of bytes below
                        8Ei, such as 10Gi
                      rule: '!has(self.nats) || (isQuantity(string(self.nats)) &&
                        quantity(string(self.nats)).isInteger() && quantity(string(self.nats)).asInteger()
                        > 0)'
                    - message: 'postgres cannot shrink: a volume only grows'
                      rule: '!has(self.postgres) || !has(oldSelf.postgres) || quantity(string(self.postgres)).compareTo(quantity(string(oldSelf.postgres)))
                        >= 0'
                    - message: 'nats cannot shrink: a volume only grows'
                      rule: '!has(self.nats) || !has(oldSelf.nats) || quantity(string(self.nats)).compareTo(quantity(string(oldSelf.nats)))
                        >= 0'
                    - message: 'className cannot be changed: a volume keeps its storage
                        class'
                      rule: has(self.className) == has(oldSelf.className) && (!has(self.className)
                        || self.className == oldSelf.className)
                type: object
                x-kubernetes-validations:
                - message: 'storage.postgres is for the stack''s own PostgreSQL: remove
                    it, or postgres.secretRef'
                  rule: '!has(self.postgres) || !has(self.postgres.secretRef) || !has(self.storage)
                    || !has(self.storage.postgres)'
                - message: 'storage.nats is for the stack''s own NATS: remove it,
                    or nats'
                  rule: '!has(self.nats) || !has(self.storage) || !has(self.storage.nats)'
              deletionPolicy:
                description: 'Retain, the default: the next one with this slug here
                  gets the data. Delete: it is removed.'
                enum:
                - Retain
                - Delete
                - BackUpAndDelete
                type: string
              host:
                description: An additional host name, such as notes.example.org. You
                  create its DNS record.
                maxLength: 253
                type: string
                x-kubernetes-validations:
                - message: the host must be a complete domain name in lower case,
                    such as notes.example.org
                  rule: self.matches('^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?([.][a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)+$')
              isolation:
                default: Shared
                description: |-
                  Shared: in the platform's stack. Dedicated: with its own services, NATS and PostgreSQL.
                  A change moves it.
                enum:
                - Shared
                - Dedicated
                type: string
              limits:
                description: An unset limit is unlimited. Lowering one removes nothing.
                properties:
                  bytes:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Size of all notes and files, such as 5Gi. The trash
                      counts; earlier versions do not.
                    maxLength: 32
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    x-kubernetes-int-or-string: true
                  members:
                    description: Number of active people.
                    format: int32
                    minimum: 1
                    type: integer
                  notes:
                    description: Number of notes outside the trash.
                    format: int32
                    minimum: 1
                    type: integer
                  requestsPerMinute:
                    description: Number of requests per minute.
                    format: int32
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: bytes must be a positive whole number below 8Ei, such as
                    5Gi
                  rule: '!has(self.bytes) || (isQuantity(string(self.bytes)) && quantity(string(self.bytes)).isInteger()
                    && quantity(string(self.bytes)).asInteger() > 0)'
              notificationText:
                description: 'Allowed: e-mails and push messages may quote notes.'
                enum:
                - Allowed
                - Forbidden
                type: string
              owner:
                description: The first owner. Only read while the workspace has no
                  owner.
                properties:
                  email:
                    description: The e-mail address to sign in with.
                    maxLength: 254
                    minLength: 3
                    type: string
                    x-kubernetes-validations:
                    - message: must be an e-mail address such as ann@example.org
                      rule: self.matches('^[^@[:space:]]+@[^@[:space:]]+$')
                  name:
                    description: 'The name that other people see. Default: Owner.'
                    maxLength: 100
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: the name must be one line
                      rule: '!self.matches(''[[:cntrl:]]'')'
                required:
                - email
                type: object
              publicLinks:
                description: 'Forbidden: no public links. Default: Allowed.'
                enum:
                - Allowed
                - Forbidden
                type: string
              recover:
                description: Replaces the workspace's data by that of an archive,
                  once for each requestID.
                properties:
                  archive:
                    description: An archive in the workspace's backup storage, as
                      in status.archives.
                    maxLength: 253
                    pattern: ^([A-Za-z0-9][A-Za-z0-9._-]*/)*[A-Za-z0-9][A-Za-z0-9._-]*$
                    type: string
                  empty:
                    description: Starts again with only the owner, in place of an
                      archive.
                    type: boolean
                  requestID:
                    description: Names this request, such as incident-42. Each runs
                      only once.
                    maxLength: 63
                    pattern: ^[a-z0-9][a-z0-9-]*$
                    type: string
                required:
                - requestID
                type: object
                x-kubernetes-validations:
                - message: 'set either archive, or empty: true'
                  rule: has(self.archive) != (has(self.empty) && self.empty)
                - message: another recovery needs another requestID
                  rule: self == oldSelf || self.requestID != oldSelf.requestID
              restoreFrom:
                description: Fills the new workspace from a backup.
                properties:
                  archive:
                    description: Such as status.backup.archive of the workspace that
                      it comes from.
                    maxLength: 253
                    pattern: ^([A-Za-z0-9][A-Za-z0-9._-]*/)*[A-Za-z0-9][A-Za-z0-9._-]*$
                    type: string
                  bucket:
                    description: 'The bucket that has it. Default: where the platform
                      keeps backups of this namespace.'
                    properties:
                      secretRef:
                        description: With the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      url:
                        description: Such as s3://backups/notes?region=eu-central-1.
                        maxLength: 500
                        pattern: ^s3://[a-z0-9][a-z0-9.-]+(/[^?#\s]*)?(\?[^#\s]*)?$
                        type: string
                    required:
                    - secretRef
                    - url
                    type: object
                required:
                - archive
                type: object
              retention:
                description: How long deleted notes and old versions are kept.
                properties:
                  revisionDays:
                    description: 'Days that earlier versions of a note are kept. Default:
                      as long as the note.'
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                  trashDays:
                    description: 'Days that a note stays in the trash. Default: the
                      platform''s setting.'
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                type: object
              searchLanguages:
                description: 'The languages whose word forms the search finds. Default:
                  en and de.'
                items:
                  enum:
                  - da
                  - de
                  - en
                  - es
                  - fi
                  - fr
                  - it
                  - nl
                  - "no"
                  - pt
                  - ru
                  - sv
                  type: string
                maxItems: 3
                type: array
                x-kubernetes-list-type: set
              signIn:
                description: 'How people sign in. Default: as on the platform.'
                properties:
                  oidc:
                    description: Your identity provider (OpenID Connect).
                    properties:
                      acceptUnverifiedEmail:
                        description: Also accept addresses with email_verified false.
                        type: boolean
                      allowedDomains:
                        description: 'Domains whose addresses may sign in. Default:
                          all.'
                        items:
                          type: string
                        maxItems: 50
                        type: array
                        x-kubernetes-list-type: set
                      askConsent:
                        description: Send prompt=consent, without which some providers
                          issue no refresh token.
                        type: boolean
                      clientID:
                        description: The client's id.
                        maxLength: 253
                        minLength: 1
                        type: string
                      clientSecretRef:
                        description: With the key client-secret.
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      issuer:
                        description: The provider's URL, such as https://login.example.org.
                        maxLength: 253
                        pattern: ^https://[^?#\s]+$
                        type: string
                      scopes:
                        description: Scopes to ask for besides openid.
                        items:
                          maxLength: 253
                          pattern: ^[!#-\[\]-~]+$
                          type: string
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: set
                      trustEmail:
                        description: Accept addresses that come without email_verified.
                        type: boolean
                    required:
                    - clientID
                    - clientSecretRef
                    - issuer
                    type: object
                  password:
                    description: 'Disabled: only the identity provider, also for the
                      owner.'
                    enum:
                    - Enabled
                    - Disabled
                    type: string
                  secondFactor:
                    description: 'Required: a password is not enough. Default: the
                      workspace chooses.'
                    enum:
                    - Optional
                    - Required
                    type: string
                type: object
              slug:
                description: |-
                  The first label of the address, <slug>.<base domain>. Default: the object's name. Cannot be
                  changed.
                maxLength: 63
                minLength: 1
                type: string
              suspended:
                description: Closes the workspace and keeps its data. A dedicated
                  stack runs no pods.
                type: boolean
              title:
                description: 'The workspace''s name in the app. Default: the slug.'
                maxLength: 100
                type: string
                x-kubernetes-validations:
                - message: the title must be one line
                  rule: '!self.matches(''[[:cntrl:]]'')'
            required:
            - owner
            type: object
            x-kubernetes-validations:
            - message: 'restoreFrom fills only a new workspace: create another NoteWorkspace
                with it'
              rule: '!has(self.restoreFrom) || has(oldSelf.restoreFrom)'
          status:
            default:
              observedGeneration: -1
            description: The observed state. Only the operator writes it.
            properties:
              archives:
                description: The archives in its backup storage.
                properties:
                  deletedAt:
                    description: When a workspace with this name was last deleted
                      on purpose.
                    format: date-time
                    type: string
                  error:
                    description: Why the storage could not be listed.
                    type: string
                  installation:
                    description: The id of this installation.
                    type: string
                  items:
                    description: The newest first.
                    items:
                      description: Archive is a backup in the storage.
                      properties:
                        bytes:
                          description: Its size.
                          format: int64
                          type: integer
                        dataID:
                          description: The identity of its data. Archives of releases
                            before 0.5.0 have none.
                          type: string
                        error:
                          description: Why it cannot be read. Its identity and its
                            notes are unknown then.
                          type: string
                        heldUntil:
                          description: It stays at least until then, because the next
                            archive had under half of its notes.
                          format: date-time
                          type: string
                        installation:
                          description: The id of the installation that wrote it, if
                            it names one.
                          type: string
                        name:
                          description: Its name, for spec.recover.archive.
                          type: string
                        notes:
                          description: Number of notes in it, trash included.
                          format: int64
                          type: integer
                        time:
                          description: It has the workspace as it was at this time.
                          format: date-time
                          type: string
                      required:
                      - bytes
                      - name
                      - notes
                      - time
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  listing:
                    description: Names the operator's last listing.
                    type: string
                  omitted:
                    description: Number of older archives for which the list has no
                      room.
                    format: int32
                    type: integer
                type: object
              backup:
                description: The newest backup.
                properties:
                  archive:
                    description: Its name, for spec.restoreFrom.archive.
                    type: string
                  bytes:
                    description: Its size.
                    format: int64
                    type: integer
                  scheduledAt:
                    description: When the schedule began a backup last.
                    format: date-time
                    type: string
                  time:
                    description: It has the workspace as it was at this time.
                    format: date-time
                    type: string
                type: object
              backupSchedule:
                description: When it is backed up, by the spec or the operator's default.
                type: string
              backupsInCluster:
                description: Its archives are on a volume of this cluster, and would
                  be lost with it.
                type: boolean
              conditions:
                description: 'Ready, and the conditions it depends on: StackReady,
                  Registered, Restored, Routed. BackedUp.'
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: lastTransitionTime is the last time the condition
                        transitioned from one status to another.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: observedGeneration represents the .metadata.generation
                        that the condition was set based upon.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: reason contains a programmatic identifier indicating
                        the reason for the condition's last transition.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              dataID:
                description: The identity of its data. It stays the same in a move.
                type: string
              isolation:
                description: Where the workspace runs now.
                enum:
                - Shared
                - Dedicated
                type: string
              lastTraceID:
                description: The trace id of the last reconcile that changed something.
                type: string
              move:
                description: The move to the isolation of the spec.
                properties:
                  failedGeneration:
                    description: The generation of the spec with which it failed.
                    format: int64
                    type: integer
                  failure:
                    description: Why the move is being undone.
                    type: string
                  pausedAt:
                    description: When the operator began to stop writes.
                    format: date-time
                    type: string
                  startedAt:
                    description: When the move began.
                    format: date-time
                    type: string
                  step:
                    description: Preparing, Checking, Pausing, Copying, Switching
                      and CleaningUp; or Cancelling and Failed.
                    type: string
                  stepStartedAt:
                    description: When the step began.
                    format: date-time
                    type: string
                  to:
                    description: The isolation of the target.
                    enum:
                    - Shared
                    - Dedicated
                    type: string
                  traceParent:
                    description: The trace of the whole move, as in W3C Trace Context.
                    type: string
                  workspaceID:
                    description: The workspace's id in the target.
                    type: string
                required:
                - startedAt
                - step
                - stepStartedAt
                - to
                - workspaceID
                type: object
              observedGeneration:
                description: The generation of the spec that the conditions describe;
                  -1 before the operator has seen it.
                format: int64
                type: integer
              ownerEmail:
                description: The e-mail address of the present owner.
                type: string
              ownerSecret:
                description: The Secret with the owner's first password.
                type: string
              recoveredFrom:
                description: The installations from whose archives it was recovered.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              rehearsal:
                description: 'The installation is a rehearsal: it writes no backups,
                  and sends no mail, push messages or webhooks.'
                type: boolean
              signUp:
                description: Whether a stranger can join, by the spec, the operator's
                  default or the owner's choice.
                enum:
                - Open
                - Invite
                - Closed
                type: string
              stackVersion:
                description: The version of the dedicated stack.
                type: string
              url:
                description: The workspace's URL.
                type: string
              usage:
                description: What the workspace uses of its limits.
                properties:
                  bytes:
                    description: Size of all notes and files, in bytes.
                    format: int64
                    type: integer
                  members:
                    description: Number of active people.
                    format: int32
                    type: integer
                  notes:
                    description: Number of notes outside the trash.
                    format: int32
                    type: integer
                required:
                - bytes
                - members
                - notes
                type: object
              workspaceID:
                description: The id in tokens, events and tables.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .spec.slug
          message: 'slug is immutable: create another NoteWorkspace instead'
          rule: '(has(self.spec.slug) ? self.spec.slug : self.metadata.name) == (has(oldSelf.spec.slug)
            ? oldSelf.spec.slug : self.metadata.name)'
        - fieldPath: .spec.isolation
          message: isolation can be changed once an operator of version 0.4.0 or later
            has registered the workspace
          rule: self.spec.isolation == oldSelf.spec.isolation || has(oldSelf.status)
            && has(oldSelf.status.isolation) && has(oldSelf.status.workspaceID)
        - fieldPath: .spec.dedicated
          message: 'keep dedicated until the workspace has moved: its stack needs
            these settings until then'
          rule: self.spec.isolation == 'Dedicated' || has(self.spec.dedicated) ||
            !has(oldSelf.spec.dedicated) || !has(oldSelf.status) || !has(oldSelf.status.isolation)
            || oldSelf.status.isolation == 'Shared'
        - fieldPath: .spec.dedicated
          message: 'a change into or out of the profile ha, or adding or removing
            postgres, would replace the database by an empty one: move the workspace
            to isolation: Shared, make the change, and move it back'
          rule: '!has(oldSelf.status) || !has(oldSelf.status.workspaceID) || !has(oldSelf.status.isolation)
            || oldSelf.status.isolation != ''Dedicated'' || (!has(self.spec.dedicated)
            ? 0 : has(self.spec.dedicated.postgres) ? 1 : has(self.spec.dedicated.profile)
            && self.spec.dedicated.profile == ''ha'' ? 2 : 0) == (!has(oldSelf.spec.dedicated)
            ? 0 : has(oldSelf.spec.dedicated.postgres) ? 1 : has(oldSelf.spec.dedicated.profile)
            && oldSelf.spec.dedicated.profile == ''ha'' ? 2 : 0)'
        - message: the name of a NoteWorkspace has at most 63 characters
          rule: self.metadata.name.size() <= 63
        - fieldPath: .spec.slug
          message: a slug consists of lower-case letters, digits and inner hyphens,
            such as sales-emea; without spec.slug, the name is the slug
          rule: '(has(self.spec.slug) ? self.spec.slug : self.metadata.name).matches(''^[a-z0-9]([a-z0-9-]*[a-z0-9])?$'')'
        - fieldPath: .spec.slug
          message: 'this slug is reserved for the platform: set another spec.slug'
          rule: '!((has(self.spec.slug) ? self.spec.slug : self.metadata.name) in
            [''www'',''api'',''admin'',''app'',''auth'',''login'',''static'',''assets'',''cdn'',''mail'',''smtp'',''ftp'',''ns'',''ns1'',''ns2'',''live'',''status'',''health'',''metrics'',''internal'',''localhost'',''noteworks'',''operator'',''root'',''support'',''system'']
            || (has(self.spec.slug) ? self.spec.slug : self.metadata.name).startsWith(''xn--''))'
    served: true
    storage: false
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .status.isolation
      name: Isolation
      type: string
    - jsonPath: .status.usage.members
      name: Members
      type: integer
    - jsonPath: .status.usage.notes
      name: Notes
      type: integer
    - jsonPath: .status.url
      name: URL
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: NoteWorkspace is a team's workspace for notes.
        properties:
          apiVersion:
            description: APIVersion defines the versioned schema of this representation
              of an object.
            type: string
          kind:
            description: Kind is a string value representing the REST resource this
              object represents.
            type: string
          metadata:
            type: object
          spec:
            description: The desired state.
            properties:
              access:
                description: The rules for joining the workspace.
                properties:
                  emailDomains:
                    description: Verified addresses at these domains need no invitation.
                      A subdomain is another domain.
                    items:
                      description: EmailDomain is the part of an e-mail address after
                        the @.
                      maxLength: 253
                      type: string
                      x-kubernetes-validations:
                      - message: must be a domain in lower case, such as example.org,
                          without the @
                        rule: self.matches('^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?([.][a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$')
                    maxItems: 50
                    type: array
                    x-kubernetes-list-type: set
                  signUp:
                    description: 'Open: anybody. Invite: invited people. Closed: nobody.
                      Unset: the owner chooses; at first Invite.'
                    enum:
                    - Open
                    - Invite
                    - Closed
                    type: string
                type: object
              apiTokens:
                description: 'Forbidden: no API tokens. Default: Allowed.'
                enum:
                - Allowed
                - Forbidden
                type: string
              backup:
                description: 'Backups on a schedule. Default: the operator''s, which
                  is nightly.'
                properties:
                  bucket:
                    description: 'Your bucket. Default: where the platform keeps backups.'
                    properties:
                      secretRef:
                        description: With the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      url:
                        description: Such as s3://backups/notes?region=eu-central-1.
                        maxLength: 500
                        pattern: ^s3://[a-z0-9][a-z0-9.-]+(/[^?#\s]*)?(\?[^#\s]*)?$
                        type: string
                    required:
                    - secretRef
                    - url
                    type: object
                  keep:
                    description: 'How many archives are kept. Default: 7.'
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                  schedule:
                    description: 'In UTC, as in a crontab: "0 3 * * *", or @daily.
                      The first one starts at once. Empty: no backups.'
                    maxLength: 100
                    pattern: ^$|^(@(hourly|daily|weekly|monthly)|[0-9*]\S*( \S+){4})$
                    type: string
                required:
                - schedule
                type: object
              dedicated:
                description: 'Settings of a dedicated stack. They have no effect with
                  isolation: Shared.'
                properties:
                  nats:
                    description: Your own NATS with JetStream instead of one in the
                      stack.
                    properties:
                      secretRef:
                        description: 'With passwords in the keys user, note and gateway,
                          or other credentials: see docs/operate/nats.md.'
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      url:
                        description: The server's URL, such as nats://nats.infra:4222.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: must be a URL such as nats://nats.infra:4222, without
                            a password
                          rule: self.matches('^(nats|tls)://[^/@[:space:]]+$')
                    required:
                    - secretRef
                    - url
                    type: object
                  postgres:
                    description: Your own PostgreSQL instead of one in the stack.
                    properties:
                      secretRef:
                        description: The keys user-url and note-url; for the tables'
                          owners user-migrate-url and note-migrate-url.
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                    required:
                    - secretRef
                    type: object
                  profile:
                    description: |-
                      dev: one small pod of each. small, the default: two of each service. ha: three of each, on
                      three nodes.
                    enum:
                    - dev
                    - small
                    - ha
                    type: string
                  resources:
                    description: 'CPU and memory for each pod of a service. Default:
                      the profile''s.'
                    properties:
                      gateway:
                        description: The public service, to which browsers connect.
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Maximum: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Reserved: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                        type: object
                      note:
                        description: The service for notes.
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Maximum: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Reserved: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                        type: object
                      user:
                        description: The service for people and workspaces.
                        properties:
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Maximum: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Reserved: cpu, memory.'
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: must be positive quantities of cpu and memory,
                                such as 500m and 512Mi
                              rule: self.all(r, r in ['cpu', 'memory'] && isQuantity(string(self[r]))
                                && quantity(string(self[r])).isGreaterThan(quantity('0'))
                                && quantity(string(self[r])).isLessThan(quantity('1P')))
                        type: object
                    type: object
                  storage:
                    description: Sizes of the volumes. They can grow if the storage
                      class supports it.
                    properties:
                      className:
                        description: 'The storage class of all volumes. Default: the
                          cluster''s default class.'
                        maxLength: 253
                        type: string
                      nats:
                        anyOf:
                        - type: integer
                        - type: string
                        description: The size of NATS's volume, such as 10Gi.
                        maxLength: 32
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      postgres:
                        anyOf:
                        - type: integer
                        - type: string
                        description: The size of PostgreSQL's volume, such as 20Gi.
                        maxLength: 32
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                    type: object
                    x-kubernetes-validations:
                    - message: postgres must be a positive whole number of bytes below
                        8Ei, such as 20Gi
                      rule: '!has(self.postgres) || (isQuantity(string(self.postgres))
                        && quantity(string(self.postgres)).isInteger() && quantity(string(self.postgres)).asInteger()
                        > 0)'
                    - message: nats must be a positive whole number of bytes below
                        8Ei, such as 10Gi
                      rule: '!has(self.nats) || (isQuantity(string(self.nats)) &&
                        quantity(string(self.nats)).isInteger() && quantity(string(self.nats)).asInteger()
                        > 0)'
                    - message: 'postgres cannot shrink: a volume only grows'
                      rule: '!has(self.postgres) || !has(oldSelf.postgres) || quantity(string(self.postgres)).compareTo(quantity(string(oldSelf.postgres)))
                        >= 0'
                    - message: 'nats cannot shrink: a volume only grows'
                      rule: '!has(self.nats) || !has(oldSelf.nats) || quantity(string(self.nats)).compareTo(quantity(string(oldSelf.nats)))
                        >= 0'
                    - message: 'className cannot be changed: a volume keeps its storage
                        class'
                      rule: has(self.className) == has(oldSelf.className) && (!has(self.className)
                        || self.className == oldSelf.className)
                type: object
                x-kubernetes-validations:
                - message: 'storage.postgres is for the stack''s own PostgreSQL: remove
                    it, or postgres.secretRef'
                  rule: '!has(self.postgres) || !has(self.postgres.secretRef) || !has(self.storage)
                    || !has(self.storage.postgres)'
                - message: 'storage.nats is for the stack''s own NATS: remove it,
                    or nats'
                  rule: '!has(self.nats) || !has(self.storage) || !has(self.storage.nats)'
              deletionPolicy:
                description: 'Retain, the default: the next one with this slug here
                  gets the data. Delete: it is removed.'
                enum:
                - Retain
                - Delete
                - BackUpAndDelete
                type: string
              host:
                description: An additional host name, such as notes.example.org. You
                  create its DNS record.
                maxLength: 253
                type: string
                x-kubernetes-validations:
                - message: the host must be a complete domain name in lower case,
                    such as notes.example.org
                  rule: self.matches('^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?([.][a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)+$')
              isolation:
                default: Shared
                description: |-
                  Shared: in the platform's stack. Dedicated: with its own services, NATS and PostgreSQL.
                  A change moves it.
                enum:
                - Shared
                - Dedicated
                type: string
              limits:
                description: An unset limit is unlimited. Lowering one removes nothing.
                properties:
                  bytes:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Size of all notes and files, such as 5Gi. The trash
                      counts; earlier versions do not.
                    maxLength: 32
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    x-kubernetes-int-or-string: true
                  members:
                    description: Number of active people.
                    format: int32
                    minimum: 1
                    type: integer
                  notes:
                    description: Number of notes outside the trash.
                    format: int32
                    minimum: 1
                    type: integer
                  requestsPerMinute:
                    description: Number of requests per minute.
                    format: int32
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: bytes must be a positive whole number below 8Ei, such as
                    5Gi
                  rule: '!has(self.bytes) || (isQuantity(string(self.bytes)) && quantity(string(self.bytes)).isInteger()
                    && quantity(string(self.bytes)).asInteger() > 0)'
              notificationText:
                description: 'Allowed: e-mails and push messages may quote notes.'
                enum:
                - Allowed
                - Forbidden
                type: string
              owner:
                description: The first owner. Only read while the workspace has no
                  owner.
                properties:
                  email:
                    description: The e-mail address to sign in with.
                    maxLength: 254
                    minLength: 3
                    type: string
                    x-kubernetes-validations:
                    - message: must be an e-mail address such as ann@example.org
                      rule: self.matches('^[^@[:space:]]+@[^@[:space:]]+$')
                  name:
                    description: 'The name that other people see. Default: Owner.'
                    maxLength: 100
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: the name must be one line
                      rule: '!self.matches(''[[:cntrl:]]'')'
                required:
                - email
                type: object
              publicLinks:
                description: 'Forbidden: no public links. Default: Allowed.'
                enum:
                - Allowed
                - Forbidden
                type: string
              recover:
                description: Replaces the workspace's data by that of an archive,
                  once for each requestID.
                properties:
                  archive:
                    description: An archive in the workspace's backup storage, as
                      in status.archives.
                    maxLength: 253
                    pattern: ^([A-Za-z0-9][A-Za-z0-9._-]*/)*[A-Za-z0-9][A-Za-z0-9._-]*$
                    type: string
                  empty:
                    description: Starts again with only the owner, in place of an
                      archive.
                    type: boolean
                  requestID:
                    description: Names this request, such as incident-42. Each runs
                      only once.
                    maxLength: 63
                    pattern: ^[a-z0-9][a-z0-9-]*$
                    type: string
                required:
                - requestID
                type: object
                x-kubernetes-validations:
                - message: 'set either archive, or empty: true'
                  rule: has(self.archive) != (has(self.empty) && self.empty)
                - message: another recovery needs another requestID
                  rule: self == oldSelf || self.requestID != oldSelf.requestID
              restoreFrom:
                description: Fills the new workspace from a backup.
                properties:
                  archive:
                    description: Such as status.backup.archive of the workspace that
                      it comes from.
                    maxLength: 253
                    pattern: ^([A-Za-z0-9][A-Za-z0-9._-]*/)*[A-Za-z0-9][A-Za-z0-9._-]*$
                    type: string
                  bucket:
                    description: 'The bucket that has it. Default: where the platform
                      keeps backups of this namespace.'
                    properties:
                      secretRef:
                        description: With the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      url:
                        description: Such as s3://backups/notes?region=eu-central-1.
                        maxLength: 500
                        pattern: ^s3://[a-z0-9][a-z0-9.-]+(/[^?#\s]*)?(\?[^#\s]*)?$
                        type: string
                    required:
                    - secretRef
                    - url
                    type: object
                required:
                - archive
                type: object
              retention:
                description: How long deleted notes and old versions are kept.
                properties:
                  revisionDays:
                    description: 'Days that earlier versions of a note are kept. Default:
                      as long as the note.'
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                  trashDays:
                    description: 'Days that a note stays in the trash. Default: the
                      platform''s setting.'
                    format: int32
                    maximum: 3650
                    minimum: 1
                    type: integer
                type: object
              searchLanguages:
                description: 'The languages whose word forms the search finds. Default:
                  en and de.'
                items:
                  enum:
                  - da
                  - de
                  - en
                  - es
                  - fi
                  - fr
                  - it
                  - nl
                  - "no"
                  - pt
                  - ru
                  - sv
                  type: string
                maxItems: 3
                type: array
                x-kubernetes-list-type: set
              signIn:
                description: 'How people sign in. Default: as on the platform.'
                properties:
                  oidc:
                    description: Your identity provider (OpenID Connect).
                    properties:
                      acceptUnverifiedEmail:
                        description: Also accept addresses with email_verified false.
                        type: boolean
                      allowedDomains:
                        description: 'Domains whose addresses may sign in. Default:
                          all.'
                        items:
                          type: string
                        maxItems: 50
                        type: array
                        x-kubernetes-list-type: set
                      askConsent:
                        description: Send prompt=consent, without which some providers
                          issue no refresh token.
                        type: boolean
                      clientID:
                        description: The client's id.
                        maxLength: 253
                        minLength: 1
                        type: string
                      clientSecretRef:
                        description: With the key client-secret.
                        properties:
                          name:
                            description: A Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      issuer:
                        description: The provider's URL, such as https://login.example.org.
                        maxLength: 253
                        pattern: ^https://[^?#\s]+$
                        type: string
                      scopes:
                        description: Scopes to ask for besides openid.
                        items:
                          maxLength: 253
                          pattern: ^[!#-\[\]-~]+$
                          type: string
                        maxItems: 20
                        type: array
                        x-kubernetes-list-type: set
                      trustEmail:
                        description: Accept addresses that come without email_verified.
                        type: boolean
                    required:
                    - clientID
                    - clientSecretRef
                    - issuer
                    type: object
                  password:
                    description: 'Disabled: only the identity provider, also for the
                      owner.'
                    enum:
                    - Enabled
                    - Disabled
                    type: string
                  secondFactor:
                    description: 'Required: a password is not enough. Default: the
                      workspace chooses.'
                    enum:
                    - Optional
                    - Required
                    type: string
                type: object
              slug:
                description: |-
                  The first label of the address, <slug>.<base domain>. Default: the object's name. Cannot be
                  changed.
                maxLength: 63
                minLength: 1
                type: string
              suspended:
                description: Closes the workspace and keeps its data. A dedicated
                  stack runs no pods.
                type: boolean
              title:
                description: 'The workspace''s name in the app. Default: the slug.'
                maxLength: 100
                type: string
                x-kubernetes-validations:
                - message: the title must be one line
                  rule: '!self.matches(''[[:cntrl:]]'')'
            required:
            - owner
            type: object
            x-kubernetes-validations:
            - message: 'restoreFrom fills only a new workspace: create another NoteWorkspace
                with it'
              rule: '!has(self.restoreFrom) || has(oldSelf.restoreFrom)'
          status:
            default:
              observedGeneration: -1
            description: The observed state. Only the operator writes it.
            properties:
              archives:
                description: The archives in its backup storage.
                properties:
                  deletedAt:
                    description: When a workspace with this name was last deleted
                      on purpose.
                    format: date-time
                    type: string
                  error:
                    description: Why the storage could not be listed.
                    type: string
                  installation:
                    description: The id of this installation.
                    type: string
                  items:
                    description: The newest first.
                    items:
                      description: Archive is a backup in the storage.
                      properties:
                        bytes:
                          description: Its size.
                          format: int64
                          type: integer
                        dataID:
                          description: The identity of its data. Archives of releases
                            before 0.5.0 have none.
                          type: string
                        error:
                          description: Why it cannot be read. Its identity and its
                            notes are unknown then.
                          type: string
                        heldUntil:
                          description: It stays at least until then, because the next
                            archive had under half of its notes.
                          format: date-time
                          type: string
                        installation:
                          description: The id of the installation that wrote it, if
                            it names one.
                          type: string
                        name:
                          description: Its name, for spec.recover.archive.
                          type: string
                        notes:
                          description: Number of notes in it, trash included.
                          format: int64
                          type: integer
                        time:
                          description: It has the workspace as it was at this time.
                          format: date-time
                          type: string
                      required:
                      - bytes
                      - name
                      - notes
                      - time
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  listing:
                    description: Names the operator's last listing.
                    type: string
                  omitted:
                    description: Number of older archives for which the list has no
                      room.
                    format: int32
                    type: integer
                type: object
              backup:
                description: The newest backup.
                properties:
                  archive:
                    description: Its name, for spec.restoreFrom.archive.
                    type: string
                  bytes:
                    description: Its size.
                    format: int64
                    type: integer
                  scheduledAt:
                    description: When the schedule began a backup last.
                    format: date-time
                    type: string
                  time:
                    description: It has the workspace as it was at this time.
                    format: date-time
                    type: string
                type: object
              backupSchedule:
                description: When it is backed up, by the spec or the operator's default.
                type: string
              backupsInCluster:
                description: Its archives are on a volume of this cluster, and would
                  be lost with it.
                type: boolean
              conditions:
                description: 'Ready, and the conditions it depends on: StackReady,
                  Registered, Restored, Routed. BackedUp.'
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: lastTransitionTime is the last time the condition
                        transitioned from one status to another.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: observedGeneration represents the .metadata.generation
                        that the condition was set based upon.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: reason contains a programmatic identifier indicating
                        the reason for the condition's last transition.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              dataID:
                description: The identity of its data. It stays the same in a move.
                type: string
              isolation:
                description: Where the workspace runs now.
                enum:
                - Shared
                - Dedicated
                type: string
              lastTraceID:
                description: The trace id of the last reconcile that changed something.
                type: string
              move:
                description: The move to the isolation of the spec.
                properties:
                  failedGeneration:
                    description: The generation of the spec with which it failed.
                    format: int64
                    type: integer
                  failure:
                    description: Why the move is being undone.
                    type: string
                  pausedAt:
                    description: When the operator began to stop writes.
                    format: date-time
                    type: string
                  startedAt:
                    description: When the move began.
                    format: date-time
                    type: string
                  step:
                    description: Preparing, Checking, Pausing, Copying, Switching
                      and CleaningUp; or Cancelling and Failed.
                    type: string
                  stepStartedAt:
                    description: When the step began.
                    format: date-time
                    type: string
                  to:
                    description: The isolation of the target.
                    enum:
                    - Shared
                    - Dedicated
                    type: string
                  traceParent:
                    description: The trace of the whole move, as in W3C Trace Context.
                    type: string
                  workspaceID:
                    description: The workspace's id in the target.
                    type: string
                required:
                - startedAt
                - step
                - stepStartedAt
                - to
                - workspaceID
                type: object
              observedGeneration:
                description: The generation of the spec that the conditions describe;
                  -1 before the operator has seen it.
                format: int64
                type: integer
              ownerEmail:
                description: The e-mail address of the present owner.
                type: string
              ownerSecret:
                description: The Secret with the owner's first password.
                type: string
              recoveredFrom:
                description: The installations from whose archives it was recovered.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              rehearsal:
                description: 'The installation is a rehearsal: it writes no backups,
                  and sends no mail, push messages or webhooks.'
                type: boolean
              signUp:
                description: Whether a stranger can join, by the spec, the operator's
                  default or the owner's choice.
                enum:
                - Open
                - Invite
                - Closed
                type: string
              stackVersion:
                description: The version of the dedicated stack.
                type: string
              url:
                description: The workspace's URL.
                type: string
              usage:
                description: What the workspace uses of its limits.
                properties:
                  bytes:
                    description: Size of all notes and files, in bytes.
                    format: int64
                    type: integer
                  members:
                    description: Number of active people.
                    format: int32
                    type: integer
                  notes:
                    description: Number of notes outside the trash.
                    format: int32
                    type: integer
                required:
                - bytes
                - members
                - notes
                type: object
              workspaceID:
                description: The id in tokens, events and tables.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .spec.slug
          message: 'slug is immutable: create another NoteWorkspace instead'
          rule: '(has(self.spec.slug) ? self.spec.slug : self.metadata.name) == (has(oldSelf.spec.slug)
            ? oldSelf.spec.slug : self.metadata.name)'
        - fieldPath: .spec.isolation
          message: isolation can be changed once an operator of version 0.4.0 or later
            has registered the workspace
          rule: self.spec.isolation == oldSelf.spec.isolation || has(oldSelf.status)
            && has(oldSelf.status.isolation) && has(oldSelf.status.workspaceID)
        - fieldPath: .spec.dedicated
          message: 'keep dedicated until the workspace has moved: its stack needs
            these settings until then'
          rule: self.spec.isolation == 'Dedicated' || has(self.spec.dedicated) ||
            !has(oldSelf.spec.dedicated) || !has(oldSelf.status) || !has(oldSelf.status.isolation)
            || oldSelf.status.isolation == 'Shared'
        - fieldPath: .spec.dedicated
          message: 'a change into or out of the profile ha, or adding or removing
            postgres, would replace the database by an empty one: move the workspace
            to isolation: Shared, make the change, and move it back'
          rule: '!has(oldSelf.status) || !has(oldSelf.status.workspaceID) || !has(oldSelf.status.isolation)
            || oldSelf.status.isolation != ''Dedicated'' || (!has(self.spec.dedicated)
            ? 0 : has(self.spec.dedicated.postgres) ? 1 : has(self.spec.dedicated.profile)
            && self.spec.dedicated.profile == ''ha'' ? 2 : 0) == (!has(oldSelf.spec.dedicated)
            ? 0 : has(oldSelf.spec.dedicated.postgres) ? 1 : has(oldSelf.spec.dedicated.profile)
            && oldSelf.spec.dedicated.profile == ''ha'' ? 2 : 0)'
        - message: the name of a NoteWorkspace has at most 63 characters
          rule: self.metadata.name.size() <= 63
        - fieldPath: .spec.slug
          message: a slug consists of lower-case letters, digits and inner hyphens,
            such as sales-emea; without spec.slug, the name is the slug
          rule: '(has(self.spec.slug) ? self.spec.slug : self.metadata.name).matches(''^[a-z0-9]([a-z0-9-]*[a-z0-9])?$'')'
        - fieldPath: .spec.slug
          message: 'this slug is reserved for the platform: set another spec.slug'
          rule: '!((has(self.spec.slug) ? self.spec.slug : self.metadata.name) in
            [''www'',''api'',''admin'',''app'',''auth'',''login'',''static'',''assets'',''cdn'',''mail'',''smtp'',''ftp'',''ns'',''ns1'',''ns2'',''live'',''status'',''health'',''metrics'',''internal'',''localhost'',''noteworks'',''operator'',''root'',''support'',''system'']
            || (has(self.spec.slug) ? self.spec.slug : self.metadata.name).startsWith(''xn--''))'
    served: true
    storage: true
    subresources:
      status: {}
