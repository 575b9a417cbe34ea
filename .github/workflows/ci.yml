name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests build earlier releases
          persist-credentials: false
      - uses: ./.github/actions/setup
      # The steps of .ci/run, with kind and the official images as the cluster.
      - run: make check
      - run: kind create cluster --config kind-config.yaml --wait 2m
      - run: KUBECONFIG="$HOME/.kube/config" make e2e-short
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: screenshots
          path: web/screenshots
