name: Release
on:
  push:
    tags: ["v*"]
permissions: {}
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions: {contents: write, packages: write, id-token: write, attestations: write}
    outputs:
      pushed: ${{ steps.release.outputs.pushed }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: The tag is the version
        run: test "$GITHUB_REF_NAME" = "v$(cat VERSION)"
      - uses: ./.github/actions/setup
      - uses: docker/login-action@v4 # Helm reads these credentials, too
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Publish the images and charts in this repository's registry
        id: release
        shell: bash # with pipefail
        run: |
          export DOWNLOADS="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME"
          export SOURCES="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME"
          make release PUSH="ghcr.io/${GITHUB_REPOSITORY,,}" | tee "$RUNNER_TEMP/log"
          pushed=$(jq -Rnc '[inputs | capture("^pushed (?<name>.+):[^:]+@(?<digest>.+)$")]' "$RUNNER_TEMP/log")
          echo "pushed=$pushed" >>"$GITHUB_OUTPUT"
      - uses: actions/attest@v4
        if: github.event.repository.visibility == 'public' # others need GitHub Enterprise Cloud for attestations
        with:
          subject-checksums: dist/release/SHA256SUMS
      - name: Draft the release, with its section of the changelog
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          echo "The chart is \`oci://ghcr.io/${GITHUB_REPOSITORY,,}/charts/noteworks-platform:$(cat VERSION)\`." >dist/notes.md
          awk -v version="$(cat VERSION)" '/^## / { inside = $2 == version; next } inside' CHANGELOG.md >>dist/notes.md
          gh release create "$GITHUB_REF_NAME" --draft --notes-file dist/notes.md dist/release/*
  provenance:
    needs: release
    if: github.event.repository.visibility == 'public'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions: {id-token: write, attestations: write, packages: write}
    strategy:
      matrix:
        include: ${{ fromJSON(needs.release.outputs.pushed) }}
    steps:
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - uses: actions/attest@v4
        with:
          push-to-registry: true
          create-storage-record: false # only organisations have them
          subject-name: ${{ matrix.name }}
          subject-digest: ${{ matrix.digest }}
