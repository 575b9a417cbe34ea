name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  check:
    name: make ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        # The stages of .ci/run
        stage: [test-generated, lint, test-faults, test-race, test-e2e, test-full, e2e-short]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # tests build earlier releases
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Start kind, which runs the official images
        if: matrix.stage == 'e2e-short'
        run: |
          kind create cluster --config kind-config.yaml --wait 2m
          echo "KUBECONFIG=$HOME/.kube/config" >>"$GITHUB_ENV"
      - run: make ${{ matrix.stage }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: screenshots-${{ matrix.stage }}
          if-no-files-found: ignore
          path: web/screenshots
  macos:
    name: make test on macOS
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: make test
