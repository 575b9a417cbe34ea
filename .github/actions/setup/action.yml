name: Set up
description: Go, Node.js and micromamba, with the caches of Go, npm and the linter
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v6
      with:
        go-version-file: go.mod
        cache-dependency-path: "**/go.sum"
    - uses: actions/setup-node@v6
      with:
        node-version: 22
        cache: npm
        cache-dependency-path: "**/package-lock.json"
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - uses: actions/cache@v4
      with:
        path: ~/.cache/noteworks
        key: lint-${{ hashFiles('go.sum', '.golangci.yml') }}
