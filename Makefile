# Everything is made from here; `make help-all` lists it. A second run does only what has changed.
# The flags are part of SHELL, because the make 3.81 of macOS ignores .SHELLFLAGS.
SHELL := bash -eu -o pipefail
.DELETE_ON_ERROR:
.DEFAULT_GOAL := help
MAKEFLAGS += --no-builtin-rules --no-print-directory

PORT ?= 8080
DATA ?= data
# More for the program itself: make up ARGS='--workspace team=Team'
ARGS ?=
# make up JAEGER=1 also starts Jaeger
JAEGER ?=
# make up DEMO=1 fills a new workspace with sample notes and a second account
DEMO ?=
# Flags for `make faults`, for example FAULTS='-only NATS'
FAULTS ?=
# The folder in which `make faults-alerts` records metrics. The alerts are checked against all recordings in it.
RECORDINGS ?= .data-alerts
# For `make images`: VERSION goes into programs and labels, TAG (one or several) only into the name, IMAGES='user note' chooses,
# ARCH=amd64,arm64 writes both archives, PUSH=registry.example.org/team pushes both platforms instead.
VERSION ?= $(shell cat VERSION)
TAG ?=
IMAGES ?=
ARCH ?=
PUSH ?=
# The systems for which `make release` builds the plugin
PLUGINS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64
# For `make deploy`: the namespace, and files with values
NAMESPACE ?= noteworks
VALUES ?=
# How `make images-load` hands an archive to the cluster. kind calls the context of a cluster kind-NAME.
IMAGE_LOAD ?= kind load image-archive --name "$$(kubectl config current-context | sed 's/^kind-//')"
# How long `make fuzz` looks at each parser
FUZZTIME ?= 60s
# The packages that `make check` runs with the race detector: those that share memory between goroutines. The detector makes
# tests several times slower, so the services' own tests get it only in `make test-all`.
RACE ?= $(addprefix ./services/internal/,auth background balance/... event fairqueue httpserver inbox job) \
	$(addprefix ./services/internal/,outbox pg rpc) ./services/telemetry \
	./services/gateway/... ./services/note/internal/groupcommit ./services/note/internal/typing $(addprefix ./services/user/internal/,argon2id keyring ratelimit)
# The packages and flags of `make test-go`. The slowest come first, so that no processor is idle at the end.
PKG ?= ./services/systemtest ./services/note/server ./services/user/server ./...
GOTEST ?=
# The arguments of `make test-web`, such as a file
VITEST ?=
# More stages for `make check`, such as e2e-short
ALSO ?=
# How many percent of the processors `make test-stress` gets
STRESS ?= 33
# Which files of web/e2e `make test-e2e` runs: the main stories, or all with STORIES=
STORIES ?= day sharing opening link site nothing-lost late tabs conflict imitation editor search

# Programs are static and know no path of this machine. With the same flags everywhere, tests, tools and images share what
# the compiler has made. `make lint` runs vet. The tag nomsgpack leaves a large codec out of gin; a -tags on the command line
# replaces it, so write $(TAGS),other.
TAGS := nomsgpack
export CGO_ENABLED := 0
export GOFLAGS := -trimpath -buildvcs=false -vet=off -tags=$(TAGS)
# Otherwise each package waits a second at its end.
export GORACE := atexit_sleep_ms=0

# Tools go into this folder, and tools/go-tool keeps those that it builds in the user's cache.
# Targets are relative, so that the path of the checkout may have links and spaces.
TOOLS := .tools/bin
export PATH := $(CURDIR)/$(TOOLS):$(PATH)
comma := ,
# Where tests leave their results and times, for `make times`
export REPORTS := $(CURDIR)/dist/reports
stages = MAKE='$(MAKE)' tools/stages
# Unlike `go tool`, `go run` honours GOFLAGS, and so does not compile the standard library once more.
gotestsum := go run gotest.tools/gotestsum
# go_test REPORT,ARGUMENTS: the race detector needs C. Many tests mostly wait, so more of them than processors run at once.
# With GOGC=400, linking the test programs takes a quarter less time.
go_test = mkdir -p '$(REPORTS)' && $(gotestsum) --format-hide-empty-pkg --hide-summary=skipped --jsonfile '$(REPORTS)/$(1).json' --raw-command -- \
	env GOGC=400 CGO_ENABLED=$(if $(findstring -race,$(2)),1,0) go test -json -timeout 30m -parallel $(PARALLEL) $(2) || \
	{ node tools/report.mjs failures $(1); exit 1; }
PARALLEL ?= $$((2 * $$(getconf _NPROCESSORS_ONLN)))
with_browser = CHROMIUM="$$(tools/chromium)"
say = printf '\033[1m==> %s\033[0m\n'
# quietly COMMAND: shows its output only if it fails.
quietly = said=$$($(1) 2>&1) || { echo "$$said" >&2; exit 1; }
check_alerts = $(say) 'alerts'; cd tools/monitoring && go test -count=1 -v -run AlertsOfAFault . -recordings '$(abspath $(RECORDINGS))'

##@ Use

.PHONY: up
up: ready ### Build and start everything: http://localhost:PORT, data in DATA, samples with DEMO=1, traces with JAEGER=1; Ctrl-C stops it
	@exec $(if $(filter-out 0,$(JAEGER)),tools/jaeger/with) bin/noteworks --port $(PORT) --data '$(DATA)' $(if $(filter-out 0,$(DEMO)),--demo) $(ARGS)

.PHONY: build
build: ready ## Build all programs into bin/, and the web app
	@$(say) 'building user, note, gateway and operator'
	@for service in user note gateway; do go build -o bin/$$service ./services/$$service; done
	@go build -o bin/operator ./operator

.PHONY: plugin
plugin: need-go ### Build `kubectl noteworks` as bin/kubectl-noteworks; copy it to a folder on your PATH
	@$(say) 'building bin/kubectl-noteworks'
	@go build -ldflags='-s -w -X noteworks.dev/services/internal/version.released=$(VERSION)' -o bin/kubectl-noteworks ./operator/kubectl-noteworks

# Two at a time: one waits for the network while the other computes.
.PHONY: ready
ready: need-go need-npm
	@$(MAKE) --silent --jobs=2 bin/noteworks web/dist/index.html $(POSTGRES)

.PHONY: bin/noteworks
bin/noteworks: # always asked for: Go knows best what has changed
	@$(say) 'building Noteworks (the first time takes a few minutes)'
	@tools/go-build $@ ./services/noteworks

POSTGRES := .tools/postgres/version
$(POSTGRES): $(wildcard tools/postgres/*)
	@$(say) 'fetching PostgreSQL'
	@$(call quietly,tools/postgres/fetch $(@D))
	@touch $@

# What the operator is tested with
API_SERVER := $(TOOLS)/kube-apiserver $(TOOLS)/etcd

# Servers that tests put in front of ours
FRONTS := .tools/pgbouncer/pgbouncer .tools/nginx/nginx
$(FRONTS) .tools/docker-registry/docker-registry: tools/debian/fetch
	@$(say) 'fetching $(@F), for tests'
	@tools/debian/fetch $(@F) $(@D)

# ... and where they store files
S3_SERVER := .tools/s3/s3
$(S3_SERVER): tools/s3/go.sum tools/s3/main.go
	@tools/go-tool $@ tools/s3 .

PROXIES := .tools/caddy/caddy .tools/traefik/traefik .tools/apache2/apache2
TILT := .tools/tilt/tilt
$(TILT) .tools/actionlint/actionlint .tools/geckodriver/geckodriver .tools/mailpit/mailpit $(filter-out %apache2,$(PROXIES)): tools/conda/fetch
	@$(say) 'fetching $(@F)'
	@tools/conda/fetch $(@F) $(@D)

.tools/apache2/apache2: tools/debian/fetch
	@$(say) 'fetching $(@F), for tests'
	@tools/debian/fetch $(@F) $(@D) apache2-bin

MCP_REMOTE := tools/mcp-remote/node_modules/.package-lock.json
$(MCP_REMOTE): tools/mcp-remote/package-lock.json
	@$(say) 'fetching mcp-remote, for tests'
	@npm ci --prefix tools/mcp-remote --ignore-scripts --no-audit --no-fund --loglevel=error
	@touch $@

WEB_MODULES := web/node_modules/.package-lock.json
$(WEB_MODULES): web/package.json web/package-lock.json | need-npm
	@$(say) 'fetching what the web app is built with'
	@$(call quietly,npm ci --prefix web --no-audit --no-fund --loglevel=error)
	@touch $@

WEB_SOURCES := $(shell find web/src web/public web/scripts web/index.html web/link.html web/site.html web/vite.*.ts web/tsconfig.json -type f -not -path '*/testdata/*' 2>/dev/null)
web/dist/index.html: $(WEB_MODULES) $(WEB_SOURCES) VERSION
	@$(say) 'building the web app'
	@$(call quietly,npm run --prefix web --silent build)
	@touch $@

##@ Check

# One after the other: each step uses all processors.
.PHONY: test
test: need-go need-npm ### The features of the services, the operator and the web app, on real PostgreSQL and NATS
	@rm -f '$(REPORTS)'/{short,web}.json $(if $(filter 0,$(MAKELEVEL)),'$(REPORTS)/times')
	@$(MAKE) --silent --jobs=2 $(WEB_MODULES) $(POSTGRES)
	@status=0; $(stages) test-short test-web || status=1; node tools/report.mjs count; exit $$status
	@echo '`make check` adds linters, faults, the race detector, browsers, and the long tests with a real API server.'

# The cheapest comes first. Each runs alone in a fresh clone, and is a job in .github/workflows/ci.yml.
STAGES := test-generated lint test-faults test-race test-e2e test-full
# The parts of `make test-all`. Each runs alone in a fresh clone, and is a job in .github/workflows/nightly.yml.
PARTS := limits stress browsers systems inputs faults alerts upgrades drills cluster
ALL_PARTS = $(sort $(patsubst PART_%,%,$(filter PART_%,$(.VARIABLES))))
PART_limits := test-full test-race test-large test-limits
PART_stress := test-stress 'test-race RACE="./services/note/... ./services/user/..."'
PART_browsers := 'test-e2e STORIES= TIME_LIMITS=1'
PART_systems := test-portable test-workflows test-monitoring test-images test-upgrade test-oldest-postgres test-proxies
PART_inputs := test-saving test-year fuzz
PART_faults := faults
PART_alerts := faults-alerts faults-operator
PART_upgrades := e2e-tilt e2e-upgrade
PART_drills := 'e2e E2E="-run ^Test[A-S]"'
PART_cluster := 'e2e E2E="-skip ^Test[A-S]"'

.PHONY: check
check: need-go need-npm ### All that a change must pass, in stages: linters, faults, the race detector, Chromium, all tests
	@rm -rf '$(REPORTS)'
	@$(stages) $(STAGES) $(ALSO) || { node tools/report.mjs stories; exit 1; }
	@$(say) 'all these stages passed'

.PHONY: test-all
test-all: ### `make check`, and all that is slow and rarely fails: hours, or one of PARTS; needs root and micromamba
	@$(stages) $(if $(filter file,$(origin PARTS)),$(filter-out $(PART_limits),$(STAGES))) \
		$(addprefix test-all-,$(or $(PARTS),$(error PARTS is empty)))

test-all-%: need-go need-npm
	@$(stages) $(or $(PART_$*),$(error there is no part $*; choose from: $(ALL_PARTS)))

.PHONY: test-portable
test-portable: $(POSTGRES) ## The code for other systems than Linux: its tests, and all that is compiled for macOS
	@$(say) 'the code for other systems'
	@$(call go_test,portable,-tags $(TAGS)$(comma)portable -count=1 ./services/internal/embeddedpg ./services/internal/pg)
	@$(say) 'compiling for darwin/arm64'
	@GOOS=darwin GOARCH=arm64 go test -exec true ./... >/dev/null

.PHONY: test-full
test-full: ## `make test`, and then the long tests
	@$(stages) test test-long

# One test at a time, with nothing beside it. The reports of `make check` say which tests have a limit.
.PHONY: test-limits
test-limits: export TIME_LIMITS := 1
test-limits: PARALLEL := 1
test-limits: $(WEB_MODULES) ## The times that the product promises, after `make check` and on an idle machine
	@$(say) 'time limits'
	@tests=$$(node tools/report.mjs tests timed); packages=$$(node tools/report.mjs packages timed); \
		$(call go_test,limits,-count=1 -p 1 -run "$$tests" $$packages)
	@npm run --prefix web --silent test:limits

.PHONY: test-stress
test-stress: ## `make test`, uncached and shuffled, with a third of the processors: STRESS=20 for less; needs root
	@tools/throttle $(STRESS) $(MAKE) test GOTEST='-count=1 -shuffle=on -timeout 90m' VITEST=--sequence.shuffle \
		REPORTS='$(REPORTS)/stress'

.PHONY: times
times: ## How long each step of the last `make test` or `make check` took, and the slowest Go packages
	@node tools/report.mjs times

.PHONY: test-short
test-short: $(POSTGRES) ## The Go part of `make test`
	@$(say) 'Go tests (the first time, compiling takes minutes)'
	@$(call go_test,short,-short $(GOTEST) $(PKG))

# test-race has the long tests of its packages. Many build and start a program, and Go's cache of results would not see
# that it has changed.
.PHONY: test-long
test-long test-race: export SAMPLED := 1
test-long: tools ## The tests that `make test` skips
	@[ -f '$(REPORTS)/short.json' ] || $(MAKE) test-short
	@$(say) 'long Go tests'
	@tests=$$(node tools/report.mjs tests long); \
		packages=$$(node tools/report.mjs packages long | grep -vxF "$$(go list $(RACE))"); \
		$(call go_test,long,-count=1 -run "$$tests" $$packages)

.PHONY: test-large
test-large: tools $(WEB_MODULES) ## All cases and seeds of the tests that `make check` samples, after `make check`
	@$(say) 'large Go tests'
	@tests=$$(node tools/report.mjs tests large); packages=$$(node tools/report.mjs packages large); \
		$(call go_test,large,-count=1 -timeout 60m -run "$$tests" $$packages)
	@$(say) 'large web tests'
	@npm run --prefix web --silent test:large

# A test fetches or builds the programs that it needs.
.PHONY: test-go
test-go: need-go ### Go tests, also long ones: PKG=./services/note/... GOTEST='-short -run X'
	@$(say) 'Go tests'
	@$(call go_test,go,-count=1 $(GOTEST) $(PKG))

.PHONY: test-race
test-race: need-cc ## ... with the race detector, where memory is shared: RACE=./... for all of them
	@$(say) 'Go tests, with the race detector'
	@$(call go_test,race,-race $(GOTEST) $(RACE))

.tools/postgres-%/version: tools/postgres/fetch
	@$(say) 'fetching an earlier PostgreSQL, for tests'
	@tools/postgres/fetch $(@D) $*

.PHONY: test-upgrade
test-upgrade: $(POSTGRES) .tools/postgres-17/version ## Data of an earlier major version of PostgreSQL; needs micromamba
	@$(say) 'PostgreSQL of an earlier version'
	@$(call go_test,upgrade,-tags $(TAGS)$(comma)upgrade -count=1 -run Earlier\|AMoveThat $(GOTEST) ./services/internal/embeddedpg)

# Three tests that are left out need version 15 for their set-up. The fourth finds that 14 lets every role create tables,
# and the last that it prints functions differently.
.PHONY: test-oldest-postgres
test-oldest-postgres: export NOTEWORKS_TEST_POSTGRES_DIR := $(CURDIR)/.tools/postgres-14
test-oldest-postgres: .tools/postgres-14/version ## The database tests on the oldest PostgreSQL, and pg_dump; needs micromamba
	@$(say) 'the oldest PostgreSQL'
	@$(call go_test,dump,-tags $(TAGS)$(comma)upgrade -count=1 -run TooOld\|TheManuals ./services/internal/pg ./services/systemtest)
	@$(call go_test,oldest,-short -count=1 \
		-skip ASortOrder\|AClientThatLeaves\|TheCostOfAWrite\|TheServicesRoleMayUse\|TheSchemaFile \
		$(addprefix ./services/,note/server user/server $(addprefix internal/,pg migration outbox inbox job pgcopy)))

.PHONY: test-proxies
test-proxies: $(POSTGRES) $(PROXIES) ## The configurations of docs/operate/proxies.md for Caddy, Traefik and Apache
	@$(say) 'other proxies'
	@$(call go_test,proxies,-tags $(TAGS)$(comma)proxies -run OtherProxies -count=1 $(GOTEST) ./services/systemtest)

.PHONY: test-charts
test-charts: need-go ## The charts, rendered with each value: RUN=Each/each/user/replicas
	@$(say) 'chart tests'
	@go test $(if $(RUN),-v -run '$(RUN)') ./charts

# Alone, since each fault has a time within which it has to heal.
.PHONY: test-faults
test-faults: ready ## A short round of `make faults`
	@$(say) 'faults, a short round'
	@go run ./test/faults -quick -seed 1

.PHONY: test-images
test-images: need-go ## How images are made: built twice and compared, pushed to a registry of the test's own
	@$(say) 'image tests'
	@cd tools/images && go test -count=1 ./...
	@cd tools/cluster && go test -count=1 ./images

.PHONY: test-monitoring
test-monitoring: $(TOOLS)/helm ## Alerts and dashboard: their metrics exist, and each alert fires when it should
	@$(say) 'alerts and dashboard'
	@cd tools/monitoring && go test -count=1 ./...

.PHONY: test-workflows
test-workflows: .tools/actionlint/actionlint ## The GitHub workflows, by actionlint
	@$(say) 'workflows'
	@.tools/actionlint/actionlint

.PHONY: test-web
test-web: $(WEB_MODULES) ### Unit tests of the web app: VITEST=src/data/saving
	@$(say) 'web tests'
	@npm run --prefix web --silent test -- --reporter=dot --reporter=json --outputFile='$(REPORTS)/web.json' $(VITEST)

.PHONY: test-saving
test-saving: $(WEB_MODULES) ## The model of saving in the browser, with 1,000 seeds: SEED=7 repeats one
	@$(say) 'the model of saving'
	@SAVING_SEEDS=1000 npm run --prefix web --silent test -- --reporter=dot saving/model -t 'seed $(if $(SEED),$(SEED)$$)'

.PHONY: test-year
test-year: $(POSTGRES) ## A simulated year with a new seed: SEED=7 repeats one, SEED='1 2' runs two, DAYS=60 is shorter
	@$(say) 'a simulated year'
	@export TMPDIR=$$(mktemp -d); trap 'rm -rf "$$TMPDIR"' EXIT; chmod 755 "$$TMPDIR"; \
		go test -count=1 -timeout 0 -v -run ATeamKeepsItsWorkspace ./services/systemtest \
		-year-seeds "$(or $(SEED),$$RANDOM)" -year-days $(or $(DAYS),365)

.PHONY: test-e2e
test-e2e: $(if $(filter programs,$(or $(STORIES),programs)),.tools/mailpit/mailpit $(MCP_REMOTE))
test-e2e: need-chromium ready .tools/nginx/nginx $(if $(filter browsers,$(or $(STORIES),browsers)),need-browsers) ### The main stories in Chromium; writes screenshots: STORIES=looks, STORIES= for all
	@$(say) 'web tests in Chromium'
	@$(with_browser) npm run --prefix web --silent e2e -- $(STORIES:%=e2e/%.test.ts) \
		--reporter=default --reporter=json --outputFile='$(REPORTS)/stories.json'

.PHONY: test-generated
test-generated: ## Fail when generated code differs from what its sources make
	@$(say) 'generated code'
	@tools/contract/unchanged $(GENERATED) -- $(MAKE) generate

.PHONY: lint
lint: need-go need-npm ### All linters, types, and the size of the web app
	@$(MAKE) --jobs=2 --keep-going $(if $(filter output-sync,$(.FEATURES)),--output-sync) lint-web lint-go lint-api lint-charts lint-columns lint-size # the first uses one processor

.PHONY: lint-go
lint-go: $(TOOLS)/golangci-lint ## ... only Go
	@$(say) 'lint: Go'
	@tools/lint/run run
	@cd tools/images && ../lint/run run

# Lines of 0.4.0 may stay longer.
.PHONY: lint-columns
lint-columns: ## ... only the length of new lines
	@$(say) 'lint: columns'
	@node tools/lint/columns.mjs fb75aaf0

.PHONY: lint-api
lint-api: $(TOOLS)/buf $(TOOLS)/oasdiff ## ... only the contracts, against the latest release
	@$(say) 'lint: contracts'
	@buf lint services/api
	@tools/contract/breaking

SCRIPTS := tools/report.mjs tools/lint/columns.mjs
.PHONY: lint-web
lint-web: $(WEB_MODULES) ## ... only ESLint, Prettier and types
	@$(say) 'lint: web'
	@npm run --prefix web --silent lint
	@web/node_modules/.bin/eslint --config web/eslint.config.js --rule "no-console: off" test/peers $(SCRIPTS)
	@web/node_modules/.bin/tsc --allowJs --noEmit --strict --skipLibCheck --module nodenext --typeRoots web/node_modules/@types --types node $(SCRIPTS)

.PHONY: lint-size
lint-size: web/dist/index.html ## ... only the size of the web app
	@$(say) 'lint: size of the web app'
	@node web/scripts/check-size.mjs

.PHONY: lint-charts
lint-charts: $(TOOLS)/helm ## ... only the charts
	@$(say) 'lint: charts'
	@helm lint --quiet --strict charts/noteworks charts/noteworks/charts/* charts/noteworks-operator charts/noteworks-crds
	@helm lint --quiet --strict charts/noteworks-platform --set global.loadedImages=true

.PHONY: vulnerabilities
vulnerabilities: need-go ## Known vulnerabilities that the programs can reach; asks Go's database of them
	@go run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./services/... ./operator/...

.PHONY: fuzz-growth
fuzz-growth: need-go $(WEB_MODULES) ## Ten times the text may cost twenty times the CPU, in each function that reads notes: FUZZTIME=60s
	@$(say) 'cost by the size of a text'
	@FUZZTIME=$(FUZZTIME) go test -p 1 -run '^$$' -bench Growth -benchtime 1x $(addprefix ./,$(dir $(shell git ls-files '*/growth_test.go')))
	@FUZZTIME=$(FUZZTIME) npm run --prefix web --silent fuzz

.PHONY: fuzz
fuzz: need-go fuzz-growth ## Fuzz every parser of untrusted input, each for FUZZTIME=60s
	@$(say) 'fuzzing'
	@tools/fuzz $(FUZZTIME)

.PHONY: faults
faults: ready ## Break every part of the stack in every way, under load, and count what was lost: FAULTS='-only NATS -seed 7', -list lists them
	@go run ./test/faults $(FAULTS)

.PHONY: faults-alerts
faults-alerts: ready $(TOOLS)/helm $(TOOLS)/jaeger ## Cause the faults that have alerts, and check that exactly those alerts fire and clear: FAULTS='-only NATS'
	@go run ./test/faults -alerts $(RECORDINGS) -jaeger $(TOOLS)/jaeger $(FAULTS)
	@$(check_alerts)

.PHONY: faults-operator
faults-operator: need-go $(API_SERVER) $(TOOLS)/helm ## The same for the operator's alerts, on a real API server: 20 minutes
	@mkdir -p $(RECORDINGS)
	@RECORDINGS='$(abspath $(RECORDINGS))' go test -tags $(TAGS),alerts -count=1 -timeout 30m -run FaultIsRecorded ./operator/server
	@$(check_alerts)

##@ Ship

.PHONY: package
package: ready ### All of it as one folder that needs neither Go nor Node: dist/noteworks_VERSION_OS_ARCH.tar.gz
	@$(say) 'packing Noteworks'
	@tools/package '$(VERSION)'

.PHONY: package-image
package-image: package ## The same as one container image, without Docker: dist/images/noteworks-VERSION.tar
	@$(say) 'making the image noteworks'
	@tools/package-image '$(VERSION)'

.PHONY: release
release: package package-image images $(TOOLS)/helm ## A release in dist/release; PUSH=… publishes images and charts
	@tools/release '$(VERSION)' '$(PUSH)' $(PLUGINS)

.PHONY: deploy
deploy: $(TOOLS)/helm ### Build, push, and install or upgrade in kubectl's cluster: PUSH=registry/team VALUES=values.yaml
	@MAKE='$(MAKE)' tools/deploy '$(VERSION)' '$(PUSH)' '$(NAMESPACE)' $(VALUES)

.PHONY: helm-package
helm-package: $(TOOLS)/helm ## The charts as archives into dist/charts
	@mkdir -p dist/charts
	@helm package --destination dist/charts charts/noteworks*

.PHONY: images
images: need-go need-npm web/dist/index.html ## Container images, without Docker, into dist/images: TAG=x IMAGES='user note' ARCH=arm64 PUSH=registry/team
	@$(say) 'building images'
	@cd tools/images && go run . -root ../.. -version '$(VERSION)' -tag '$(TAG)' -images '$(IMAGES)' -arch '$(ARCH)' -push '$(PUSH)' \
		$(if $(SOURCES),-source '$(SOURCES)')

.PHONY: images-load
images-load: images ## ... and load them into kind, or by another command: IMAGE_LOAD='ctr -n k8s.io images import'
	@for image in $(or $(subst $(comma), ,$(IMAGES)),user note gateway operator); do for tag in $(or $(subst $(comma), ,$(TAG)),$(VERSION)); do \
		$(say) "loading $$image:$$tag"; $(IMAGE_LOAD) dist/images/$$image-$$tag.tar; done; done

include tools/make/cluster.mk tools/make/bench.mk

##@ Change

GENERATED := services/api/gen web/src/api/gen operator/api charts config docs/reference services/user/schema.sql services/note/schema.sql

.PHONY: generate
generate: generate-proto generate-openapi generate-web generate-crd generate-charts generate-schema
generate: generate-reference ### Generate code, the charts' shared files and docs/reference from their sources

.PHONY: generate-proto
generate-proto: $(TOOLS)/buf $(TOOLS)/protoc-gen-go $(TOOLS)/protoc-gen-connect-go
	@cd services/api && buf generate

.PHONY: generate-openapi
generate-openapi: $(TOOLS)/oapi-codegen
	@cd services/api/openapi && for config in *.gen.yaml; do \
		name=$${config%.gen.yaml}; mkdir -p ../gen/rest/$${name}rest; oapi-codegen -config $$config $$name.yaml; done

# The custom resources' schemas and the operator's role are generated from its Go types and RBAC markers.
# Longer descriptions are Kubernetes' own; their first sentence is enough.
.PHONY: generate-crd
generate-crd: $(TOOLS)/controller-gen
	@controller-gen object crd:maxDescLen=110 paths=./operator/api/... output:crd:dir=config/crd
	@controller-gen rbac:roleName=noteworks-operator paths=./operator/internal/controller/... output:rbac:dir=config/rbac

.PHONY: generate-charts
generate-charts: need-go
	@go run ./tools/charts

.PHONY: generate-reference
generate-reference: need-go
	@go run ./tools/reference

.PHONY: generate-schema
generate-schema: $(POSTGRES)
	@$(call quietly,UPDATE=1 go test -count=1 -run TheSchemaFile ./services/user/server ./services/note/server)

.PHONY: generate-web
generate-web: $(WEB_MODULES)
	@npm run --prefix web --silent generate

.PHONY: metrics
metrics: $(POSTGRES) ## Regenerate docs/reference/metrics.md from the running programs
	@UPDATE=1 go test -count=1 -run TestTheInventoryOfMetrics ./services/systemtest

.PHONY: pictures-app
pictures-app: need-chromium ready ## Regenerate the pictures of the app in docs/pictures
	@$(with_browser) KIND=pictures npm run --prefix web --silent e2e

.PHONY: fmt
fmt: $(TOOLS)/golangci-lint $(TOOLS)/buf $(WEB_MODULES) ### Format Go, protobuf and web files
	@npm run --prefix web --silent prettier -- --write --log-level warn
	@golangci-lint fmt
	@buf format -w services/api

.PHONY: tools
tools: $(TOOLS)/buf $(TOOLS)/oasdiff $(TOOLS)/oapi-codegen $(TOOLS)/protoc-gen-go $(TOOLS)/protoc-gen-connect-go $(TOOLS)/golangci-lint $(TOOLS)/helm $(TOOLS)/controller-gen $(API_SERVER) $(POSTGRES) $(FRONTS) $(S3_SERVER) web/dist/index.html ## Build and fetch all tools into ignored folders
	@cd tools/kubescore && go tool -n kube-score >/dev/null # the chart tests run it from Go's cache

$(TOOLS)/buf: tools/buf/package-lock.json
	@$(say) 'fetching buf'
	@npm ci --prefix tools/buf --ignore-scripts --no-audit --no-fund --loglevel=error
	@mkdir -p $(@D) && ln -sf "$$PWD"/tools/buf/node_modules/@bufbuild/buf-*/bin/buf $@ && touch $@

$(TOOLS)/oasdiff: tools/gen/go.sum
	@tools/go-tool $@ tools/gen github.com/oasdiff/oasdiff

$(TOOLS)/oapi-codegen: tools/gen/go.sum
	@tools/go-tool $@ tools/gen github.com/oapi-codegen/oapi-codegen/v2/cmd/oapi-codegen

$(TOOLS)/golangci-lint: tools/lint/fetch tools/lint/go.sum
	@$(say) 'fetching golangci-lint'
	@tools/lint/fetch $@

$(TOOLS)/kube-apiserver: tools/cluster/fetch tools/cluster/go.sum
	@$(say) 'fetching Kubernetes'
	@tools/cluster/fetch $(@D)

$(TOOLS)/etcd: tools/cluster/go.sum
	@tools/go-tool $@ tools/cluster go.etcd.io/etcd/server/v3

# These come with libraries that the programs use: the same version by construction.
.PHONY: helm
helm: $(TOOLS)/helm

$(TOOLS)/helm: go.sum
	@tools/go-tool $@ . helm.sh/helm/v4/cmd/helm

$(TOOLS)/controller-gen: go.sum
	@tools/go-tool $@ . sigs.k8s.io/controller-tools/cmd/controller-gen

$(TOOLS)/protoc-gen-go: go.sum
	@tools/go-tool $@ . google.golang.org/protobuf/cmd/protoc-gen-go

$(TOOLS)/protoc-gen-connect-go: go.sum
	@tools/go-tool $@ . connectrpc.com/connect/cmd/protoc-gen-connect-go

.PHONY: clean
clean: ### Remove what was built and fetched; data stays
	@rm -rf bin dist .tools web/dist web/node_modules web/screenshots web/test-results

##@ Help

# list MARK: the targets whose description follows the mark. The main ones have three number signs, and the others two.
list = awk -F ':.* \043\043+ ' '/^\043\043@ / { group = "\n" substr($$0, 5) "\n" } \
	/^[a-z0-9-]+:.*$(1) / { printf "%s  %-20s %s\n", group, $$1, $$2; group = "" }' $(MAKEFILE_LIST)

.PHONY: help
help: ## The main targets
	@$(call list,###)

.PHONY: help-all
help-all: ### All targets
	@$(call list,##)

.PHONY: need-go
need-go:
	@command -v go >/dev/null || { echo 'Go is missing: https://go.dev/dl (go.mod names the version)' >&2; exit 1; }

.PHONY: need-npm
need-npm:
	@command -v npm >/dev/null || { echo 'Node.js with npm is missing: https://nodejs.org' >&2; exit 1; }
	@IFS=v. read -r _ major _ < <(node --version); ((major >= 26)) || { \
		echo "Node.js $$(node --version) is too old. Install 26 or later: https://nodejs.org" >&2; exit 1; }

.PHONY: need-browsers
need-browsers: .tools/geckodriver/geckodriver
	@command -v firefox >/dev/null && command -v WebKitWebDriver >/dev/null && command -v xvfb-run >/dev/null || { \
		$(say) 'installing Firefox and WebKit'; \
		firefox=$$(command -v firefox >/dev/null || echo firefox-esr); \
		apt-get update -qq && \
		apt-get install -y -qq --no-install-recommends $$firefox webkit2gtk-driver xvfb xauth >/dev/null; \
	} || { echo 'Firefox, WebKitWebDriver or xvfb-run is missing: install firefox-esr, webkit2gtk-driver and xvfb' >&2; exit 1; }
	@[ -n "$$(fc-list 'Liberation Sans')$$(fc-list Arial)" ] || apt-get install -y -qq fonts-liberation >/dev/null || { \
		echo 'The tests of layout need Arial or a font with its widths: install fonts-liberation' >&2; exit 1; }

.PHONY: need-cc
need-cc:
	@command -v "$$(go env CC)" >/dev/null || { echo "The race detector needs a C compiler, and $$(go env CC) is missing (Debian: apt install gcc)" >&2; exit 1; }

.PHONY: need-chromium
need-chromium:
	@tools/chromium >/dev/null
