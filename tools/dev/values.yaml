# Tilt's values of the chart noteworks-platform, after values-dev.yaml and values-kind.yaml.
global:
  loadedImages: true
noteworks:
  user:
    workspaces:
      - {slug: default, title: Noteworks, owner: {email: owner@noteworks.example, name: Owner}}
    # Pods stop at once, because there is only one of each.
    drain: {delaySeconds: 1}
    settings: &settings {LOG_LEVEL: DEBUG, SHUTDOWN_LINGER: 0s}
  note:
    drain: {delaySeconds: 1}
    settings: *settings
  gateway:
    drain: {delaySeconds: 1, graceSeconds: 5}
    settings: *settings
noteworks-operator:
  stacks:
    # Dedicated stacks run the images that Tilt has built last.
    values: {global: {imageTag: tilt}}
