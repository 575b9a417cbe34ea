name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests build earlier releases
          persist-credentials: false
      - uses: ./.github/actions/setup
      # The cluster needs root, and brings a container runtime of its own.
      - run: sudo --preserve-env env "PATH=$PATH" make test-all
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: screenshots
          path: web/screenshots
