name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: make vulnerabilities
  test:
    name: make test-all PARTS=${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # PARTS in the Makefile
        part: [limits, stress, browsers, systems, inputs, faults, alerts, upgrades, drills, cluster]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # tests build earlier releases
          persist-credentials: false
      - uses: ./.github/actions/setup
      # Some drills must reach pods from this machine, so they need our own cluster, and root.
      - name: Stop Docker, whose firewall drops the traffic between pods
        run: |
          sudo systemctl stop docker.socket docker containerd
          sudo iptables --policy FORWARD ACCEPT
      - run: sudo --preserve-env env "PATH=$PATH" make test-all PARTS=${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: screenshots-${{ matrix.part }}
          if-no-files-found: ignore
          path: web/screenshots
