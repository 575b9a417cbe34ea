# A cluster on this machine, the tests that run on it, and what Tilt calls.

# Flags of go test for `make e2e`, for example E2E='-run TwoPeople'
E2E ?=

##@ Check on a cluster

# Without a cluster, it gets one of its own for as long as it runs.
E2E_IMAGES ?= images package-image TAG='$(VERSION) $(VERSION)-next'
E2E_TAGS ?= e2e
.PHONY: e2e
e2e: need-go helm-package $(if $(findstring $(comma),$(E2E_TAGS)),,need-chromium $(WEB_MODULES) .tools/traefik/traefik) ## The end-to-end suite, on the cluster that KUBECONFIG names or on one made for it: E2E='-run TwoPeople'
ifdef KUBECONFIG
	@$(say) 'end-to-end tests'
	@$(if $(findstring $(comma),$(E2E_TAGS)),,$(with_browser)) $(gotestsum) --format standard-verbose -- ./test/e2e -tags $(TAGS),$(E2E_TAGS) -count=1 -timeout 180m $(E2E)
else
	@$(MAKE) cluster-images
	@$(if $(E2E_IMAGES),$(MAKE) $(E2E_IMAGES))
	@tools/cluster/with $(MAKE) e2e
endif

.PHONY: e2e-tilt
e2e-tilt: need-chromium $(TILT) $(WEB_MODULES) ## The real Tilt in the same way: the tutorial, saved files under tilt up, tilt down
	@$(with_browser) $(MAKE) e2e E2E="-run '^$(or $(RUN),TestTilt)'" E2E_TAGS=e2e,tilt E2E_IMAGES=

.PHONY: e2e-upgrade
e2e-upgrade: need-chromium $(WEB_MODULES) ## The latest release is upgraded while people type
	@$(with_browser) $(MAKE) e2e E2E='-run AReleaseIsUpgraded' E2E_TAGS=e2e,upgrade E2E_IMAGES=images

.PHONY: e2e-short
e2e-short: ## The short run on a cluster: the tutorial, in real browsers
	@$(MAKE) e2e-tilt RUN=TestTiltTutorial

.PHONY: pictures
pictures: pictures-app e2e-short ## Regenerate all pictures of the manual; that of a trace comes from the short run on a cluster
	@cp web/screenshots/trace.png docs/pictures/trace.png

##@ A cluster on this machine

.PHONY: cluster
cluster: cluster-images images $(if $(shell command -v tilt micromamba),$(TILT)) ## A real Kubernetes on this Linux machine, without Docker, with all images loaded; needs root
	@select=$$(tools/cluster/up) && tools/cluster/load && echo "It runs. To use it with kubectl, helm and tilt in this shell: $$select"

.PHONY: cluster-down
cluster-down: ## Stop it and remove its state; what was built stays
	@tools/cluster/down

# What the cluster is made of, and the images that the charts use besides our own, under their official names.
CLUSTER := dist/cluster
CLUSTER_PARTS := $(TOOLS)/coredns $(TOOLS)/storage $(TOOLS)/firewall
chart_image = $(1):$(shell sed -n 's/^appVersion: "\(.*\)"/\1/p' charts/noteworks/charts/$(notdir $(1))/Chart.yaml)
# They also stand in for the images of the release from which a test upgrades.
RELEASED_POSTGRES := docker.io/library/postgres:18.4
RELEASED_NATS := docker.io/library/nats:2.15.2
RELEASED_JAEGER := docker.io/jaegertracing/jaeger:2.20.0

.PHONY: cluster-images
cluster-images: $(API_SERVER) $(CLUSTER_PARTS) $(TOOLS)/helm $(addprefix $(CLUSTER)/,pause.tar postgres.tar nats.tar jaeger.tar)

$(CLUSTER_PARTS): tools/cluster/go.sum $(wildcard $(addprefix tools/cluster/,coredns/* storage/* firewall/*))
	@tools/go-tool $@ tools/cluster ./$(@F)

# Version 2.13: later ones have no version as a Go module.
$(TOOLS)/jaeger: tools/jaeger/go.sum
	@$(say) 'Jaeger (the first time takes minutes)'
	@tools/go-tool $@ tools/jaeger github.com/jaegertracing/jaeger/cmd/jaeger

$(CLUSTER)/pause.tar: tools/cluster/pause/main.go
	@mkdir -p $(CLUSTER)
	@cd tools/cluster && go build -ldflags='-s -w' -o ../../$(CLUSTER)/pause ./pause
	@go run ./tools/archive -ref localhost/pause:1 -out $@ -entrypoint /pause $(CLUSTER)/pause:/pause

$(CLUSTER)/postgres.tar: $(POSTGRES) $(wildcard tools/cluster/images/postgres*) charts/noteworks/charts/postgres/Chart.yaml
	@$(say) 'making the image of PostgreSQL'
	@mkdir -p $(CLUSTER)
	@tools/cluster/images/postgres '$(call chart_image,docker.io/library/postgres) $(RELEASED_POSTGRES)' $@

$(CLUSTER)/nats.tar: go.sum charts/noteworks/charts/nats/Chart.yaml
	@$(say) 'making the image of NATS'
	@mkdir -p $(CLUSTER)
	@go build -ldflags='-s -w' -o $(CLUSTER)/nats-server github.com/nats-io/nats-server/v2
	@go run ./tools/archive -ref '$(call chart_image,docker.io/library/nats) $(RELEASED_NATS)' -out $@ -user 0:0 \
		-entrypoint /nats-server $(CLUSTER)/nats-server:/nats-server

# Jaeger's module has no UI. Without micromamba, this image has only the receivers and the query API.
JAEGER_PAGES := $(if $(shell command -v micromamba),.tools/jaeger-pages)
.tools/jaeger-pages: tools/jaeger/pages
	@$(say) "fetching Jaeger's UI"
	@tools/jaeger/pages $@

$(CLUSTER)/jaeger.tar: $(TOOLS)/jaeger $(JAEGER_PAGES) charts/noteworks/charts/jaeger/Chart.yaml
	@mkdir -p $(CLUSTER)
	@go run ./tools/archive -ref '$(call chart_image,docker.io/jaegertracing/jaeger) $(RELEASED_JAEGER)' -out $@ -user 10001 -volumes /tmp -env JAEGER_LISTEN_HOST=0.0.0.0 \
		-entrypoint '/cmd/jaeger/jaeger-linux $(if $(JAEGER_PAGES),--set=extensions.jaeger_query.ui.assets_path=/ui)' \
		$(TOOLS)/jaeger:/cmd/jaeger/jaeger-linux $(JAEGER_PAGES:%=%:/ui)

# A drill of `make e2e` asks for it.
.PHONY: load-cloudnativepg
load-cloudnativepg: $(CLUSTER)/cloudnativepg.yaml
	@for image in $(CLUSTER)/cloudnativepg-*.tar; do $(IMAGE_LOAD) "$$image"; done

$(CLUSTER)/cloudnativepg.yaml: $(wildcard tools/cloudnativepg/*) $(S3_SERVER)
	@$(say) 'making the images of CloudNativePG'
	@mkdir -p $(CLUSTER)
	@tools/cloudnativepg/build $(S3_SERVER) $(CLUSTER)

# A test upgrades from the latest release: make load-release RELEASE=c08f8bf1
.PHONY: load-release
load-release: dist/released/$(RELEASE)
	@for image in $</dist/images/*.tar; do $(IMAGE_LOAD) "$$image"; done

dist/released/%:
	@rm -rf $@.part && mkdir -p $@.part && git archive $* | tar -x -C $@.part
	@env -u MAKEFLAGS -u VERSION $(MAKE) -C $@.part images
	@mv $@.part $@

##@ Develop on Kubernetes (what Tilt calls)

DEV := dist/dev

# The file is left alone when nothing has changed, since Tilt copies it into the pod when it has.
.PHONY: dev-program
dev-program: need-go ## A service, or the operator, as a program for the cluster: SERVICE=note
	@mkdir -p $(DEV)
	@GOOS=linux go build -ldflags='-s -w' -o $(DEV)/$(SERVICE).new $(if $(filter operator,$(SERVICE)),./operator,./services/$(SERVICE))
	@cmp --silent $(DEV)/$(SERVICE).new $(DEV)/$(SERVICE) || mv $(DEV)/$(SERVICE).new $(DEV)/$(SERVICE)

.PHONY: dev-web
dev-web: need-npm $(WEB_MODULES) ## The web app, as one file for the gateway's pod
	@cd web && $(call quietly,npx vite build --logLevel warn --emptyOutDir --outDir ../$(DEV)/web)
	@tar -C $(DEV)/web -cf $(DEV)/web.new . && mv $(DEV)/web.new $(DEV)/web.tar

# Its second name is the one that dedicated stacks use under Tilt.
.PHONY: dev-image
dev-image: need-go ## ... in an image that takes newer ones while it runs, loaded into kind: SERVICE=note REF=noteworks/note:dev
	@GOOS=linux go build -ldflags='-s -w' -o $(DEV)/live-$(SERVICE) ./tools/dev/live
	@go run ./tools/archive -ref '$(REF) noteworks/$(SERVICE):tilt' -out $(DEV)/$(SERVICE).tar -entrypoint '/bin/live /$(SERVICE)' \
		$(DEV)/$(SERVICE):/$(SERVICE) $(foreach name,live tar rm,$(DEV)/live-$(SERVICE):/bin/$(name)) tools/dev/image:/ \
		$(if $(filter gateway,$(SERVICE)),$(DEV)/web.tar:/web.tar)
	@$(IMAGE_LOAD) $(DEV)/$(SERVICE).tar
