name: Bug report
description: Something does not work as the manual says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Please report a vulnerability privately, as SECURITY.md describes, and not here.
  - type: textarea
    id: steps
    attributes:
      label: What did you do, and what happened?
      description: Include what you expected, and the trace id if an error showed one.
    validations: {required: true}
  - type: input
    id: version
    attributes:
      label: Version
      description: From `noteworks --version`, `helm list`, or the app's settings.
    validations: {required: true}
  - type: dropdown
    id: installation
    attributes:
      label: Installation
      options: [Single binary or container, Kubernetes with a shared workspace, Kubernetes with a dedicated workspace]
    validations: {required: true}
  - type: input
    id: browser
    attributes:
      label: Browser and device
      description: If the problem is in the app.
  - type: textarea
    id: report
    attributes:
      label: Logs
      description: On Kubernetes, attach the output of `kubectl noteworks report`. It contains no notes or Secrets, but does contain host names.
