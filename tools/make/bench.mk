# Benchmarks. docs/reference/performance.md has their figures.

# Flags for `make bench`, for example BENCH='-rate 1000'
BENCH ?=
# How many workspaces `make bench-operator` lets rest; 2000 if empty
FLEET ?=

##@ Measure

.PHONY: bench
bench: ready ## Measure a change's way to the other person's screen: BENCH='-rate 1000 -sockets 50', or other things: BENCH=rates
	@go run ./test/load $(BENCH)
	@$(if $(filter typing,$(BENCH)),$(MAKE) bench-screens)

.PHONY: bench-peers
bench-peers: ready test/peers/node_modules ## Compare with ShareDB and Hocuspocus: BENCH=-docs writes the table
	@go run ./test/load $(BENCH) peers

test/peers/node_modules: test/peers/package.json test/peers/package-lock.json
	@$(call quietly,npm ci --prefix test/peers --no-audit --no-fund --loglevel=error)
	@touch $@

.PHONY: bench-trees
bench-trees: $(POSTGRES) ## Measure moving, sharing, restricting and trashing 10,000 notes, and opening 5,000 children
	@go test -run '^$$' -bench Trees -benchtime 3x ./services/note/server

.PHONY: bench-tasks
bench-tasks: $(POSTGRES) ## Measure the list of tasks and the requests of Home, with 100,000 notes and 200,000 tasks
	@go test -run '^$$' -bench 'Tasks|Home' -benchtime 100x ./services/note/server

.PHONY: bench-rows
bench-rows: $(POSTGRES) ## Measure a page of a table and of a board with 10,000 children, and with as many descendants
	@go test -run '^$$' -bench Rows -benchtime 100x ./services/note/server

.PHONY: bench-cleanup
bench-cleanup: $(POSTGRES) ## Measure each step of the hourly clean-up with a million rows that stay
	@go test -run '^$$' -bench Cleanup -benchtime 1x -timeout 30m ./services/note/server

.PHONY: bench-files
bench-files: need-go ## Compare the words of the PDF and office files in FILES=folder with pdftotext and LibreOffice
	@FILES='$(abspath $(FILES))' go test -run '^$$' -bench Files -benchtime 1x ./services/note/internal/search

.PHONY: bench-disk
bench-disk: $(POSTGRES) ## Measure the bytes of an edit and of a note, in the database and the stream, and typing's WAL
	@go test -run '^$$' -bench 'DiskOf|WALOf' -benchtime 1x ./services/note/server

.PHONY: bench-events
bench-events: ## Measure publishing to three NATS servers with 2 ms on every link, in batches and one at a time
	@go test -run '^$$' -bench AcrossZones -benchtime 3s ./services/internal/event

.PHONY: bench-relevance
bench-relevance: $(POSTGRES) test/peers/node_modules ## Compare what the search finds with a BM25 library: COLLECTION=a folder with CISI or Cranfield
	@COLLECTION='$(abspath $(COLLECTION))' go test -v -run '^$$' -bench Relevance -benchtime 1x ./services/note/server

.PHONY: bench-merge
bench-merge: need-go ## Compare the offline merge with git's, on the concurrent edits of Markdown in REPOS='Git folders'
	@REPOS='$(abspath $(REPOS))' go test -v -run '^$$' -bench RealEdits -benchtime 1x ./services/note/internal/merge

.PHONY: bench-screens
bench-screens: need-chromium ready ## Measure a key press to the other person's screen in two real browsers; part of BENCH=typing
	@$(with_browser) npm run --prefix web --silent bench -- typing

.PHONY: bench-all
bench-all: ## Write docs/reference/performance.md, in 35 minutes on a quiet machine: FOLDER=Markdown files
	@$(MAKE) bench-reading DOCS=1 FOLDER='$(or $(FOLDER),docs)'
	@go run ./test/load -docs $(BENCH) peers all

.PHONY: bench-operator
bench-operator: $(API_SERVER) ## Measure the operator on an API server of its own: FLEET=2000 workspaces at rest
	@FLEET='$(FLEET)' go test -run '^$$' -bench SharedWorkspaces -benchtime 1x -timeout 20m ./operator/server

.PHONY: bench-editor
bench-editor: need-chromium ready ## Measure typing in a long note, drawn and as plain Markdown, in a real browser
	@$(with_browser) npm run --prefix web --silent bench -- editor

.PHONY: bench-load
bench-load: need-chromium ready ## Measure the first visit and a reload in a real browser: BEFORE=another web/dist
	@$(with_browser) npm run --prefix web --silent bench -- load

.PHONY: bench-reading
bench-reading: test/peers/node_modules
bench-reading: need-chromium ready ## Measure searching and opening: FOLDER=Markdown files, BEFORE=another checkout
	@$(with_browser) FOLDER='$(abspath $(FOLDER))' BEFORE='$(abspath $(BEFORE))' \
		npm run --prefix web --silent bench -- reading

.PHONY: bench-import
bench-import: need-chromium ready ## Measure time and memory of importing 10,000 notes in a real browser: NOTES=2000 FILES=2000 (1 MB each)
	@$(with_browser) npm run --prefix web --silent bench -- import
