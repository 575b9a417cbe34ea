//go:build e2e

package e2e

import "testing"

// Tests that mostly wait for pods run last and side by side, each on another installation.
func TestNothingIsLostWhenEverythingIsDeleted(t *testing.T) {
	t.Parallel()
	t.Run("the machine before Kubernetes", moveFromOneMachine)
	t.Run("the release", uninstall)
}

func TestTheManualRecoversALostCluster(t *testing.T) {
	t.Run("from archives", loseAClusterWithArchives)
	t.Run("with a single server", loseACluster)
	t.Run("with CloudNativePG", loseAClusterWithCloudNativePG)
}

func TestServicesWaitAtTheStart(t *testing.T) {
	t.Run("for NATS", startWithoutNATS)
	t.Run("for a secret", startWithoutASecret)
	t.Run("for the database", startWithoutTheDatabase)
}

func TestOfTwoPodsOneMayStop(t *testing.T) {
	t.Run("by a drain", drainTheServices)
	t.Run("by a lack of memory", runOutOfMemory)
}
