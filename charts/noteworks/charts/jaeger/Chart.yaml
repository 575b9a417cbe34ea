apiVersion: v2
name: jaeger
description: "Jaeger v2 for a Noteworks stack: takes spans by OTLP, keeps them in memory or on a volume, answers queries"
type: application
version: 0.9.0
appVersion: "2.23.0"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
