name: Set up
description: Go, Node.js and micromamba, with the caches of Go, npm, the linter and the built tools
runs:
  using: composite
  steps:
    # go.mod names the oldest Go that works. Later patch releases have security fixes.
    - id: go
      shell: bash
      run: sed -nE 's/^go ([0-9]+\.[0-9]+).*/version=\1.x/p' go.mod >>"$GITHUB_OUTPUT"
    - uses: actions/setup-go@v7
      id: installed
      with:
        go-version: ${{ steps.go.outputs.version }}
        check-latest: true
        cache-dependency-path: "**/go.sum"
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        cache: npm
        cache-dependency-path: "**/package-lock.json"
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - uses: actions/cache@v6
      with:
        path: ~/.cache/noteworks
        key: >-
          tools-${{ github.workflow }}-${{ github.job }}-${{ strategy.job-index }}-${{
          steps.installed.outputs.go-version }}-${{ hashFiles('**/go.sum', '.golangci.yml') }}
