# Benchmarks. docs/reference/performance.md has their figures.

# Flags for `make bench`, for example BENCH='-rate 1000'
BENCH ?=

##@ Measure

.PHONY: bench-waits
bench-waits: need-chromium ready $(API_SERVER) ## Time each feature through each interface: FOLDER=Markdown files, BEFORE=another checkout
	@$(with_browser) FOLDER='$(abspath $(FOLDER))' BEFORE='$(abspath $(BEFORE))' OWN_STACKS=1 \
		npm run --prefix web --silent bench -- waits

.PHONY: bench
bench: ready ## Measure a change's way to the other person's screen: BENCH='-rate 1000 -sockets 50', or other things: BENCH=rates
	@go run ./test/load $(BENCH)

.PHONY: bench-peers
bench-peers: ready test/peers/node_modules ## Compare with ShareDB and Hocuspocus: BENCH=-docs writes the table
	@go run ./test/load $(BENCH) peers

test/peers/node_modules: test/peers/package.json test/peers/package-lock.json
	@$(call quietly,npm ci --prefix test/peers --no-audit --no-fund --loglevel=error)
	@touch $@

.PHONY: bench-all
bench-all: ## Write docs/reference/performance.md, in 50 minutes on a quiet machine: FOLDER=Markdown files
	@$(MAKE) bench-waits DOCS=1
	@$(MAKE) bench-peers BENCH='-docs $(BENCH) all'

.PHONY: bench-go
bench-go: PKG = ./services/note/server
bench-go: $(POSTGRES) ## Run Go benchmarks at the limits: RUN=Trees, Tasks, Home, Rows, Cleanup or DiskOf; TIMES=100x
	@go test -run '^$$' -bench '$(RUN)' -benchtime $(or $(TIMES),1x) -timeout 30m $(PKG)

.PHONY: bench-files
bench-files: need-go ## Compare the words of the PDF and office files in FILES=folder with pdftotext and LibreOffice
	@FILES='$(abspath $(FILES))' go test -run '^$$' -bench Files -benchtime 1x ./services/note/internal/search

.PHONY: bench-relevance
bench-relevance: $(POSTGRES) test/peers/node_modules ## Compare what the search finds with a BM25 library: COLLECTION=a folder with CISI or Cranfield
	@COLLECTION='$(abspath $(COLLECTION))' go test -v -run '^$$' -bench Relevance -benchtime 1x ./services/note/server

.PHONY: bench-merge
bench-merge: need-go ## Compare the offline merge with git's, on the concurrent edits of Markdown in REPOS='Git folders'
	@REPOS='$(abspath $(REPOS))' go test -v -run '^$$' -bench RealEdits -benchtime 1x ./services/note/internal/merge

.PHONY: bench-import
bench-import: need-chromium ready ## Measure time and memory of importing 10,000 notes in a real browser: NOTES=2000 FILES=2000 (1 MB each)
	@$(with_browser) npm run --prefix web --silent bench -- import
