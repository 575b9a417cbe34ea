apiVersion: v2
name: postgres
description: PostgreSQL for Noteworks, one instance with a volume or a CloudNativePG cluster, with two roles for each service
type: application
version: 0.9.0
appVersion: "18.7"
kubeVersion: ">=1.30.0-0"
home: https://noteworks.dev
