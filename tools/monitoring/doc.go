// Package monitoring tests the charts' alerts and dashboard with Prometheus's own parser and
// engine, and with the list of metrics in docs/reference/metrics.md. A test of the services checks this list
// against the running programs. It is a separate module, because Prometheus has many dependencies.
package monitoring
