name: Feature request
description: Something that you want to do, and cannot.
labels: [enhancement]
body:
  - type: textarea
    id: problem
    attributes:
      label: What do you want to do?
      description: Describe the situation, and how you work around it today.
    validations: {required: true}
  - type: textarea
    id: proposal
    attributes:
      label: How could it work?
      description: If another product does it well, name it.
