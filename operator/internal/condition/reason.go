package condition

import "noteworks.dev/operator/internal/stack"

// Reasons of conditions. make generate copies their comments to docs/reference/conditions.md, and the
// plugin prints them. "(Reconciling)" marks those of Ready that should pass by themselves.
const (
	// Both databases have the data, and people can write at `status.url`.
	ReasonReady = "Ready"
	// `spec.suspended` is set: the workspace is closed and keeps its data. `Ready` is false, `Registered` stays
	// true.
	ReasonSuspended = stack.Suspended

	// The operator is [confined](../operate/workspaces.md#confine-the-operator) to other namespaces. Add this
	// one to its chart's value `namespaces`, and run `helm upgrade`.
	ReasonNamespaceNotAllowed = stack.NamespaceNotAllowed
	// The dedicated stack is [paused](../operate/workspaces.md#work-on-a-stack-by-hand). Remove the annotation
	// `noteworks.dev/paused` to resume.
	ReasonPaused = "Paused"

	// The workspace uses the platform's stack.
	ReasonSharedStack = "SharedStack"
	// The API server refuses an object. Check quotas, policies and the operator's RBAC permissions.
	ReasonStackRefused = "StackRefused"
	// A part of the dedicated stack is down. The message names it, and what to do. (Reconciling)
	ReasonStackUnavailable = "StackUnavailable"
	// NATS is down, or events have waited for half a minute to be published; the message says why. People can
	// open and save notes, but do not see the changes of others, and search falls behind.
	ReasonLiveUpdatesPaused = "LiveUpdatesPaused"

	// The user service has the workspace as the spec says.
	ReasonRegistered = "Registered"
	// Registration follows when `StackReady` is true. (Reconciling)
	ReasonWaitingForStack = "WaitingForStack"
	// Another workspace has this slug, or its retained data does. Choose another `spec.slug`, or have the other
	// one deleted with `deletionPolicy: Delete`.
	ReasonSlugTaken = stack.SlugTaken
	// Another workspace has this `spec.host`.
	ReasonHostTaken = "HostTaken"
	// The user service refuses the field in the message.
	ReasonInvalidSpec = "InvalidSpec"
	// Create the named Secret or key in the object's namespace.
	ReasonSecretMissing = stack.SecretMissing
	// The Secret `<name>-owner` has no password for this owner. Rename or delete it, and the operator creates
	// one.
	ReasonOwnerSecretTaken = "OwnerSecretTaken"
	// The API server refuses the Secret. Check quotas and policies.
	ReasonOwnerSecretRefused = "OwnerSecretRefused"
	// A part of the platform is down, or its user service does not respond. The message names the part, and
	// what to do. (Reconciling)
	ReasonPlatformUnavailable = "PlatformUnavailable"
	// The Service of the platform's user service does not exist. Check that the platform is installed, and
	// `platform.release` and `platform.namespace` of the operator's chart. (Reconciling)
	ReasonPlatformNotFound = "PlatformNotFound"
	// The user service responds with an internal error; read its log. Or it refuses a second workspace without
	// [row-level security](../operate/postgresql.md#row-level-security), and the message has the cure.
	// (Reconciling)
	ReasonPlatformFailed = "PlatformFailed"
	// The user service rejected the operator's credentials. Set `user.rpc.callers.operator` of the platform to
	// the operator's `<namespace>/<service account>`.
	ReasonNotPermitted = "NotPermitted"

	// The Gateway serves the workspace.
	ReasonRouteAccepted = "RouteAccepted"
	// The Ingress exists. Ingress controllers do not report whether they use it.
	ReasonRouteApplied = "RouteApplied"
	// The platform's own route serves all slugs, and its gateway forwards to dedicated stacks.
	ReasonRoutedByPlatform = "RoutedByPlatform"
	// The platform's route does not cover `spec.host`, or the platform cannot forward to a dedicated stack.
	// Route the hosts in the message to the Service in the message.
	ReasonRouteByHand = "RouteByHand"
	// The Gateway has not responded. Check `route.parentRefs` and that a controller runs. (Reconciling)
	ReasonRoutePending = "RoutePending"
	// The Gateway refuses the route; the message has its reason.
	ReasonRouteNotAccepted = "RouteNotAccepted"
	// The API server refuses the route. Check that the Gateway API's definitions are installed.
	ReasonRouteRefused = "RouteRefused"
	// The route follows when `Registered` is true. (Reconciling)
	//
	// The order keeps anybody from routing another workspace's host to their own.
	ReasonWaitingForRegistration = "WaitingForRegistration"

	// The archive is being restored. Nobody can enter yet. (Reconciling)
	ReasonRestoring = "Restoring"
	// The message has the reason. If a Job has failed, the operator tries again after ten minutes.
	ReasonRestoreFailed = "RestoreFailed"
	// Everything of the archive is there.
	ReasonRestored = "Restored"
	// The workspace had data already, which is kept.
	ReasonNotRestored = "NotRestored"

	// A database does not have the workspace's data. Bring it back, or [recover](../operate/recovery.md) the
	// workspace.
	ReasonDataMissing = "DataMissing"
	// In a [new cluster](../operate/recovery.md#a-new-cluster), a Job checks whether the backup storage has
	// this workspace. (Reconciling)
	ReasonListingArchives = "ListingArchives"
	// That check has failed. Solve what the message says, or go on without it as the message explains.
	ReasonStorageUnreadable = "StorageUnreadable"
	// The request in `spec.recover` runs; the message names its step. (Reconciling)
	ReasonRecovering = "Recovering"
	// The workspace has the data that it had, and accepts writes. Solve what the message says and recover
	// again, or remove `spec.recover`.
	ReasonRecoveryFailed = "RecoveryFailed"
	// The request in `spec.recover` is done, and does not run again.
	ReasonRecovered = "Recovered"
	// The request in `spec.recover` was cancelled or has failed earlier. To run it, give it a new id.
	ReasonNotRecovered = "NotRecovered"
	// A step has waited for over ten minutes. Solve what the message says, or remove `spec.recover`.
	ReasonRecoveryStalled = "RecoveryStalled"
	// A step has waited for over ten minutes. Solve what the message says, or set `spec.isolation` back.
	ReasonMoveStalled = "MoveStalled"

	// A step of a [move](../operate/move.md) runs; the message says what it waits for. (Reconciling)
	ReasonMovePreparing = "MovePreparing"
	// A step of a [move](../operate/move.md) runs; the message says what it waits for. (Reconciling)
	ReasonMoveChecking = "MoveChecking"
	// A step of a [move](../operate/move.md) runs; the message says what it waits for. (Reconciling)
	ReasonMovePausing = "MovePausing"
	// A step of a [move](../operate/move.md) runs; the message says what it waits for. (Reconciling)
	ReasonMoveCopying = "MoveCopying"
	// A step of a [move](../operate/move.md) runs; the message says what it waits for. (Reconciling)
	ReasonMoveSwitching = "MoveSwitching"
	// A step of a [move](../operate/move.md) runs; the message says what it waits for. (Reconciling)
	ReasonMoveCleaningUp = "MoveCleaningUp"
	// A move is being undone. (Reconciling)
	ReasonMoveCancelling = "MoveCancelling"
	// The workspace runs where it did, and accepts writes. Solve what the message says, set `spec.isolation`
	// back, and change it again.
	ReasonMoveFailed = "MoveFailed"

	// The last backup is complete.
	ReasonBackedUp = "BackedUp"
	// The schedule has written no backup yet.
	ReasonBackupRunning = "BackupRunning"
	// Solve what the message says: for example, the platform has no place for backups, or a Secret is missing.
	ReasonBackupBlocked = "BackupBlocked"
	// The message has the reason. The operator tries again within an hour.
	ReasonBackupFailed = "BackupFailed"
	// A backup was due six hours ago and is not complete. If it has begun, the message names its Job; otherwise
	// the condition `Ready` says what is wrong. A suspended workspace needs none.
	ReasonBackupOverdue = "BackupOverdue"
	// Correct `spec.backup.schedule`.
	ReasonInvalidSchedule = "InvalidSchedule"
	// There is an archive, and the data is being deleted.
	ReasonLastBackup = "LastBackup"

	// The message names what the deletion waits for. (Reconciling)
	ReasonDeleting = "Deleting"
	// The message names what blocks the deletion.
	ReasonDeletionBlocked = "DeletionBlocked"
)

// IsStalled reports whether a problem stays until somebody solves it. A platform that does not
// answer and a volume that is pending are none: they are usual while a cluster is being set up.
func IsStalled(reason string) bool {
	switch reason {
	case stack.Invalid, stack.PodsFailing, ReasonSecretMissing, ReasonStackRefused, ReasonSlugTaken, ReasonHostTaken,
		ReasonInvalidSpec, ReasonOwnerSecretTaken, ReasonOwnerSecretRefused, ReasonNotPermitted, ReasonRestoreFailed,
		ReasonRouteNotAccepted, ReasonRouteRefused, ReasonDeletionBlocked, ReasonMoveFailed,
		ReasonDataMissing, ReasonRecoveryFailed, ReasonStorageUnreadable, ReasonRecoveryStalled, ReasonMoveStalled,
		ReasonNamespaceNotAllowed:
		return true
	}
	return false
}

// IsExpected reports whether a reason of Ready is a part of ordinary work, and needs no warning.
func IsExpected(reason string) bool {
	switch reason {
	case ReasonReady, ReasonSuspended, ReasonDeleting, ReasonWaitingForStack, ReasonRestoring, ReasonRecovering,
		ReasonRoutePending, ReasonMovePreparing, ReasonMoveChecking, ReasonMovePausing, ReasonMoveCopying,
		ReasonMoveSwitching, ReasonMoveCleaningUp, ReasonListingArchives,
		stack.Progressing, stack.Suspending, stack.Upgrading, stack.UpgradeQueued:
		return true
	}
	return false
}

// Events that are no conditions. Their comments are in docs/reference/conditions.md, too.
const (
	// The workspace took over the retained data of its slug.
	EventAdopted = "Adopted"
	// The user service had other settings than the spec, for example after a restored backup.
	EventRegisteredAgain = "RegisteredAgain"
	// The route had been changed or deleted by hand, which was reverted.
	EventRouteRestored = "RouteRestored"
	// Objects of the stack had been changed or deleted by hand, which was reverted.
	EventStackRestored = "StackRestored"
	// The target of a move accepts writes; the message says how long they were paused.
	EventWritesResumed = "WritesResumed"
	// A move is complete; the message names its archive.
	EventMoved = "Moved"
	// A move is undone, because the spec has changed.
	EventMoveCancelled = "MoveCancelled"
	// The workspace was frozen, and no move or recovery was running.
	EventThawed = "Thawed"
	// A backup had under half of the notes of the one before, which therefore [stays](../operate/recovery.md).
	EventArchiveHeld = "ArchiveHeld"
	// The backup storage has only [archives of other data](../operate/recovery.md) with this name.
	EventEarlierArchives = "EarlierArchives"
	// The object is deleted and its data is kept; the message says how to get it
	// back.
	EventDataKept = "DataKept"
	// The object and all its data are deleted.
	EventDataDeleted = "DataDeleted"
	// The deletion timed out; the message says what is left and how to remove it.
	EventLeftBehind = "LeftBehind"
)
