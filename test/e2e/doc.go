// Package e2e is the end-to-end suite. It installs the charts into a cluster with the helm command,
// uses the application as people do, and causes faults. The tests need the build tag e2e and a
// cluster, which KUBECONFIG selects. `make e2e` runs them.
//
// Those of Tilt also need the tag tilt, and a cluster without an operator: `make e2e-tilt`.
//
// Tests that leave the installation unchanged share one; the others have their own. They run one at
// a time, because the cluster may be small and they measure times and memory.
//
// Every test fails if a pod is replaced or restarts without a cause; podWatch.expect names the pods that a test
// breaks. The tests of a move need Chromium, and one of them runs Traefik on this machine, which must reach the
// addresses of pods. The test of a release runs a registry on the loopback interface, from which the node must pull.
// The tests of CloudNativePG build its images, which needs root and micromamba.
//
// These variables configure the suite:
//   - E2E_VALUES: files with global values, such as a registry, separated by commas.
//   - E2E_NEXT_TAG: the tag to upgrade to, by default <version>-next.
//   - IMAGE_LOAD: the command that loads an image into the cluster.
//   - E2E_KEEP: if it is set, the namespaces are kept.
package e2e
