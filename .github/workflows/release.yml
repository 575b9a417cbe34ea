name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: The tag is the version
        run: test "$GITHUB_REF_NAME" = "v$(cat VERSION)"
      - uses: ./.github/actions/setup
      - run: make release
      - name: Draft the release, with its section of the changelog
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk -v version="$(cat VERSION)" '/^## / { inside = $2 == version; next } inside' CHANGELOG.md >dist/notes.md
          gh release create "$GITHUB_REF_NAME" --draft --notes-file dist/notes.md dist/release/*
