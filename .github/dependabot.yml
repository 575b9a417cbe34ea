version: 2
updates:
  - package-ecosystem: gomod
    directories: ["/", "/tools/*"]
    schedule: {interval: weekly}
    groups:
      # These modules only compile at matching versions.
      kubernetes:
        patterns: ["k8s.io/*", "sigs.k8s.io/*", "helm.sh/*"]
      opentelemetry:
        patterns: ["go.opentelemetry.io/*"]
      go:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directories: ["/web", "/test/peers", "/tools/*"]
    schedule: {interval: weekly}
    groups:
      editor:
        patterns: ["@codemirror/*", "@lezer/*"]
      npm:
        update-types: [minor, patch]
  - package-ecosystem: docker
    directory: /tools/upstream
    schedule: {interval: weekly}
    ignore:
      # A new major version needs an upgrade of the data.
      - dependency-name: postgres
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directories: ["/", "/.github/actions/*"]
    schedule: {interval: monthly}
    groups:
      actions:
        patterns: ["*"]
