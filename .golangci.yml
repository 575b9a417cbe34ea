# A short list; each linter says what it is here for. A `nolint` names its linter and says why (nolintlint sees to it).
version: "2"

run:
  timeout: 40m
  tests: true
  build-tags: [nomsgpack, e2e, tilt, alerts, proxies, upgrade] # what has a make target of its own is looked at, too

linters:
  default: none
  enable:
    - errcheck # an error dropped is an error hidden; `_ =` says it was meant
    - govet # what the compiler's authors check
    - staticcheck # the best bug finder there is for Go
    - ineffassign # a value nobody reads is a thought nobody finished
    - unused # dead code
    - depguard # the import table of the design, below
    - errorlint # == and type switches miss wrapped errors
    - nilerr # `if err != nil { return nil }`
    - bodyclose # a response body left open is a connection lost
    - sqlclosecheck # the same for rows
    - rowserrcheck # an aborted result must not look like a short one
    - noctx # network calls without a context cannot be cancelled, and cut the trace
    - forbidigo # sleeping and skipping tests, cut-off contexts: see the patterns
    - gochecknoglobals # state belongs to a value that somebody built
    - gochecknoinits # so does start-up
    - sloglint # log facts as attributes, and with the context that holds the trace
    - spancheck # a span that never ends is never seen
    - paralleltest # a workspace per test makes all of them parallel
    - usetesting # t.Context and t.TempDir clean up after themselves
    - godoclint # what is exported says what it promises
    - gocognit # a function one cannot hold in the head
    - gochecksumtype # a switch over a sealed interface has every case
    - godox # what is left for later is told in the issue, not in the code
    - misspell # documentation is read by people
    - unconvert # noise
    - nolintlint # an exception has a reason

  settings:
    errcheck:
      check-type-assertions: true # an unchecked one panics far from its cause
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^context\.TODO$
          msg: take the caller's context
        - pattern: ^time\.Sleep$
          msg: wait for what you wait for; inject a clock
        - pattern: ^testing\.((common|T|B|F|TB)\.Skip(f|Now)?|Short)$
          msg: use testenv.Long or testenv.Size, so that make check runs the whole test
        - pattern: ^fmt\.Print(f|ln)?$
          msg: programs write to the writer they are given
        - pattern: ^gorm\.DB\.AutoMigrate$
          msg: the schema changes by migrations
    godoclint:
      default: none
      enable: [pkg-doc, single-pkg-doc, require-pkg-doc, require-doc]
      options:
        require-doc:
          ignore-unexported: true
    gocognit:
      min-complexity: 20
    nolintlint:
      require-explanation: true
      require-specific: true
    paralleltest:
      ignore-missing-subtests: true
    sloglint:
      context: scope
      no-global: all
    staticcheck:
      # Without the matters of taste: naming, the form of comments, and an embedded field that is spelled out to be seen.
      checks: [all, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, -QF1008]
    usetesting:
      context-background: false # clean-ups need one that outlives the test
      os-mkdir-temp: false # another account must reach what PostgreSQL uses; t.TempDir is closed

    depguard:
      rules:
        # The types and permissions of notes: the standard library and errs.
        domain:
          list-mode: strict
          files: ["**/services/note/internal/note/**", "!$test"]
          allow:
            - $gostd
            - noteworks.dev/services/api/edit
            - noteworks.dev/services/api/frontmatter
            - noteworks.dev/services/internal/errs
            - noteworks.dev/services/internal/background
        # In both services, a package keeps its own rows and knows no transport.
        no-transport:
          files:
            - "**/services/user/internal/**"
            - "**/services/note/internal/**"
            - "!**/internal/rest/**"
            - "!**/internal/rpc/**"
            - "!**/internal/listen/**"
            - "!$test"
          deny:
            - { pkg: noteworks.dev/services/user/internal/rest, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/user/internal/rpc, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/user/internal/listen, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/rest, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/rpc, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/listen, desc: "transports are wired in server" }
        # What the user service publishes goes through the table in change. Only a deleted workspace's last event does not.
        user-one-table:
          files: ["**/services/user/internal/**", "!**/internal/change/**", "!**/internal/workspace/**", "!**/internal/rpc/health.go", "!$test"]
          deny:
            - { pkg: noteworks.dev/services/internal/event, desc: "return a change.Event" }
        # Transports do not know each other.
        transport-rest:
          files: ["**/services/*/internal/rest/**", "!$test"]
          deny:
            - { pkg: noteworks.dev/services/user/internal/rpc, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/user/internal/listen, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/rpc, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/listen, desc: "transports are wired in server" }
        transport-rpc:
          files: ["**/services/*/internal/rpc/**", "!$test"]
          deny:
            - { pkg: noteworks.dev/services/user/internal/rest, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/user/internal/listen, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/rest, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/listen, desc: "transports are wired in server" }
        transport-listen:
          files: ["**/services/*/internal/listen/**", "!$test"]
          deny:
            - { pkg: noteworks.dev/services/user/internal/rest, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/user/internal/rpc, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/rest, desc: "transports are wired in server" }
            - { pkg: noteworks.dev/services/note/internal/rpc, desc: "transports are wired in server" }
        # Services know each other by contract only.
        user:
          files: ["**/services/user/**"]
          deny:
            - { pkg: noteworks.dev/services/note, desc: "services share services/api/gen only" }
            - { pkg: noteworks.dev/services/gateway, desc: "services share services/api/gen only" }
        note:
          files: ["**/services/note/**"]
          deny:
            - { pkg: noteworks.dev/services/user, desc: "services share services/api/gen only" }
            - { pkg: noteworks.dev/services/gateway, desc: "services share services/api/gen only" }
        gateway:
          files: ["**/services/gateway/**"]
          deny:
            - { pkg: noteworks.dev/services/user, desc: "services share services/api/gen only" }
            - { pkg: noteworks.dev/services/note, desc: "services share services/api/gen only" }
        # The kit knows no service.
        kit:
          files: ["**/services/internal/**", "**/services/telemetry/**"]
          deny:
            - { pkg: noteworks.dev/services/user, desc: "the kit knows no service" }
            - { pkg: noteworks.dev/services/note, desc: "the kit knows no service" }
            - { pkg: noteworks.dev/services/gateway, desc: "the kit knows no service" }
            - { pkg: noteworks.dev/services/noteworks, desc: "the kit knows no service" }
            - { pkg: noteworks.dev/services/systemtest, desc: "the kit knows no service" }
        operator:
          files: ["**/operator/**"]
          deny:
            - { pkg: noteworks.dev/services/internal, desc: "the operator uses the generated clients in services/api/gen" }
            - { pkg: noteworks.dev/services/noteworks/importer, desc: "it would add a JavaScript engine to the operator and the plugin" }
            - { pkg: noteworks.dev/services/noteworks/terminal, desc: "it imports the importer" }
            - { pkg: noteworks.dev/services/user, desc: "the operator uses the generated clients in services/api/gen" }
            - { pkg: noteworks.dev/services/note/, desc: "the operator uses the generated clients in services/api/gen" }
            - { pkg: noteworks.dev/services/gateway, desc: "the operator uses the generated clients in services/api/gen" }
        # The charts are data: what reads them knows Helm and Kubernetes. The operator may import them.
        charts:
          list-mode: strict
          files: ["**/charts/**", "!**/tools/charts/**", "!$test"]
          allow:
            - $gostd
            - helm.sh/helm/v4
            - k8s.io
            - sigs.k8s.io
        charts-no-service:
          files: ["**/charts/**"]
          deny:
            - { pkg: noteworks.dev/services, desc: "a chart's tests read what it renders, not what runs" }
            - { pkg: noteworks.dev/operator, desc: "the operator imports the charts" }
        # Kubernetes is for what runs on it; a service runs anywhere.
        kubernetes:
          files: ["**/services/**"]
          deny:
            - { pkg: helm.sh/helm, desc: "services know nothing of Kubernetes" }
            - { pkg: k8s.io, desc: "services know nothing of Kubernetes" }
            - { pkg: sigs.k8s.io, desc: "services know nothing of Kubernetes" }
            - { pkg: noteworks.dev/charts, desc: "services know nothing of Kubernetes" }
        # A composition root is the business of who runs it.
        server:
          files:
            - $all
            - "!**/services/*/main.go"
            - "!**/services/*/server/**"
            - "!**/services/noteworks/**"
            - "!**/services/systemtest/**"
            - "!**/test/released/**"
          deny:
            - { pkg: noteworks.dev/services/user/server, desc: "only main, noteworks and tests of the whole build a service" }
            - { pkg: noteworks.dev/services/note/server, desc: "only main, noteworks and tests of the whole build a service" }
            - { pkg: noteworks.dev/services/gateway/server, desc: "only main, noteworks and tests of the whole build a service" }
        # gin where HTTP routes are. services/api/gen/rest holds the generated gin interfaces; httpserver has one file that
        # gives gin the strict JSON decoder.
        gin:
          files:
            - $all
            - "!**/services/*/internal/rest/**"
            - "!**/services/gateway/**"
            - "!**/services/api/gen/rest/**"
            - "!**/services/internal/httpserver/gin*.go"
            - "!**/services/internal/httpserver/*_test.go"
          deny:
            - { pkg: github.com/gin-gonic/gin, desc: "gin is for rest and the gateway" }
        # gorm where rows are. pg opens the transactions that the others work in; a service's own tests look at its rows.
        gorm:
          files:
            - $all
            - "!**/services/user/internal/**"
            - "!**/services/note/internal/**"
            - "!**/services/internal/outbox/**"
            - "!**/services/internal/inbox/**"
            - "!**/services/internal/job/**"
            - "!**/services/internal/dataid/**"
            - "!**/services/internal/freeze/**"
            - "!**/services/internal/migration/**"
            - "!**/services/internal/pg/**"
            - "!**/services/internal/pgcopy/**"
            - "!**/services/internal/testing/pgtest/**"
            - "!**/services/*/server/*_test.go"
            - "!**/services/internal/admin/*_test.go"
          deny:
            - { pkg: gorm.io, desc: "gorm is for the packages that keep rows" }
        transport-no-rows:
          files: ["**/services/*/internal/rest/**", "**/services/*/internal/rpc/**", "!$test"]
          deny:
            - { pkg: gorm.io, desc: "transports call use cases, which keep the rows" }
        # River behind job.
        river:
          files: [$all, "!**/services/internal/job/**"]
          deny:
            - { pkg: github.com/riverqueue, desc: "background work goes through the job package" }
        # NATS behind event. embeddednats is the server for noteworks and the tests; the outbox's tests put foreign messages into its stream.
        nats:
          files:
            - $all
            - "!**/services/internal/event/**"
            - "!**/services/internal/embeddednats/**"
            - "!**/services/internal/outbox/*_test.go"
            - "!**/services/internal/testing/natstest/**"
            - "!**/services/noteworks/**"
            # Reads the server's configuration as the server does.
            - "!**/charts/*_test.go"
            # Measures the bare server beside the product.
            - "!**/test/load/**"
            # Does to streams what somebody with all rights may do by hand.
            - "!**/test/faults/*.go"
          deny:
            - { pkg: github.com/nats-io, desc: "messages go through the event package" }
        # What only tests may use stays out of programs.
        test-only:
          files:
            - $all
            - "!$test"
            - "!**/services/internal/testing/**"
            - "!**/services/systemtest/**"
            - "!**/operator/internal/apitest/**"
            - "!**/operator/internal/platformtest/**"
            - "!**/test/**"
          deny:
            - { pkg: noteworks.dev/operator/internal/apitest, desc: "test-only" }
            - { pkg: noteworks.dev/operator/internal/platformtest, desc: "test-only" }
            - { pkg: noteworks.dev/services/internal/testing, desc: "test-only" }
            - { pkg: github.com/Shopify/toxiproxy, desc: "test-only" }
            - { pkg: github.com/anishathalye/porcupine, desc: "test-only" }
            - { pkg: testing$, desc: "test-only" }
        # The server's side of OAuth: for /mcp, and for the tests' identity provider.
        zitadel:
          files: [$all, "!$test", "!**/services/user/internal/oauth/**", "!**/services/internal/testing/oidctest/**"]
          deny:
            - { pkg: github.com/zitadel/oidc, desc: "it is for the packages oauth and oidctest" }
        # OpenTelemetry's globals would mix the services of one process; the old packages have better successors.
        superseded:
          deny:
            - { pkg: go.opentelemetry.io/otel$, desc: "use the service's own telemetry.Telemetry, not the globals" }
            - { pkg: log$, desc: "use log/slog" }
            - { pkg: math/rand$, desc: "use math/rand/v2, or crypto/rand for secrets" }
            - { pkg: github.com/pkg/errors, desc: "use errors and fmt.Errorf" }

  exclusions:
    generated: strict
    rules:
      # A test may be a long story, and its world is thrown away.
      - path: _test\.go
        linters: [errcheck, noctx, gocognit, godoclint, bodyclose]
      - path: _test\.go
        linters: [forbidigo]
        text: programs write to the writer
      # Methods whose interface says it all.
      - linters: [godoclint]
        text: \("(Error|Unwrap|Is|String|ServeHTTP)"\)
      # Paths are not anchored at the start: from the shared cache, files come with the path of another clone.
      # A cluster is shared: its stories come one after the other.
      - path: (^|/)test/e2e/[^/]+_test\.go$
        linters: [paralleltest]
      # Binding to an address does not wait: there is nothing to cancel.
      - linters: [noctx]
        text: net\.Listen must not be called
      # Embedded files, which nothing can change.
      - linters: [gochecknoglobals]
        text: ^Migrations is a global
      # Generators and command-line programs of the repository speak on standard output.
      - path: (^|/)test/
        linters: [forbidigo, noctx, bodyclose]

formatters:
  enable: [gofmt]
