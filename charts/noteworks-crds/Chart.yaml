apiVersion: v2
name: noteworks-crds
description: "Noteworks' custom resource, NoteWorkspace, as a chart of its own, so that an upgrade upgrades it"
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
