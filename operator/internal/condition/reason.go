package condition

import "noteworks.dev/operator/internal/stack"

// Reasons of conditions. docs/reference/conditions.md explains what to do about each.
const (
	// Ready: people can use the workspace.
	ReasonReady = "Ready"
	// Suspended: spec.suspended is set. The workspace is closed and its data is kept.
	ReasonSuspended = stack.Suspended

	// SharedStack: the workspace uses the platform's stack.
	ReasonSharedStack = "SharedStack"
	// StackRefused: the API server rejects an object of the stack because of a quota, missing
	// rights or a policy.
	ReasonStackRefused = "StackRefused"
	// StackUnavailable: a part of the dedicated stack is down.
	ReasonStackUnavailable = "StackUnavailable"
	// LiveUpdatesPaused: NATS is down, or events are not published. People can still open and save notes.
	ReasonLiveUpdatesPaused = "LiveUpdatesPaused"

	// Registered: the user service has the workspace with the values of the spec.
	ReasonRegistered = "Registered"
	// WaitingForStack: the stack is not ready yet.
	ReasonWaitingForStack = "WaitingForStack"
	// SlugTaken: another workspace has the slug, or the retained data of one in another namespace.
	ReasonSlugTaken = stack.SlugTaken
	// HostTaken: another workspace has the host.
	ReasonHostTaken = "HostTaken"
	// InvalidSpec: the user service rejects a field; the message names it.
	ReasonInvalidSpec = "InvalidSpec"
	// SecretMissing: the Secret with the identity provider's client secret does not exist, or lacks
	// its key.
	ReasonSecretMissing = stack.SecretMissing
	// OwnerSecretTaken: the Secret <name>-owner exists and was not created for this workspace's
	// owner.
	ReasonOwnerSecretTaken = "OwnerSecretTaken"
	// OwnerSecretRefused: the API server rejects the Secret <name>-owner.
	ReasonOwnerSecretRefused = "OwnerSecretRefused"
	// PlatformUnavailable: a part of the platform is down, or the user service does not respond.
	ReasonPlatformUnavailable = "PlatformUnavailable"
	// PlatformNotFound: the user service's Service does not exist; usually the platform is not
	// installed.
	ReasonPlatformNotFound = "PlatformNotFound"
	// PlatformFailed: the user service responds with an internal error.
	ReasonPlatformFailed = "PlatformFailed"
	// NotPermitted: the user service rejected the operator's credentials.
	ReasonNotPermitted = "NotPermitted"

	// RouteAccepted: the Gateway serves the workspace.
	ReasonRouteAccepted = "RouteAccepted"
	// RouteApplied: the Ingress exists. Ingress controllers do not report whether they use it.
	ReasonRouteApplied = "RouteApplied"
	// RoutedByPlatform: the platform's own route serves all slugs. Its gateway forwards the requests of
	// dedicated workspaces.
	ReasonRoutedByPlatform = "RoutedByPlatform"
	// RouteByHand: the operator is configured to create no routes, and the platform's route does not
	// cover the workspace; the message says what to route where.
	ReasonRouteByHand = "RouteByHand"
	// RoutePending: the Gateway has not accepted or rejected the route yet.
	ReasonRoutePending = "RoutePending"
	// RouteNotAccepted: the Gateway rejects the route; the message has its reason.
	ReasonRouteNotAccepted = "RouteNotAccepted"
	// RouteRefused: the API server rejects the route.
	ReasonRouteRefused = "RouteRefused"
	// WaitingForRegistration: a route is created only after registration, so that nobody can route
	// another workspace's host to their own.
	ReasonWaitingForRegistration = "WaitingForRegistration"

	// Restoring: an archive is being restored, and nobody can enter.
	ReasonRestoring = "Restoring"
	// RestoreFailed: the message names the reason. The operator tries again some minutes later.
	ReasonRestoreFailed = "RestoreFailed"
	// Restored: everything of the archive is there.
	ReasonRestored = "Restored"
	// NotRestored: the workspace had data already, which is kept.
	ReasonNotRestored = "NotRestored"

	// DataMissing: a database lacks the data that the workspace is known to have.
	ReasonDataMissing = "DataMissing"
	// ListingArchives: a new workspace waits until it is known whether the backup storage has it.
	ReasonListingArchives = "ListingArchives"
	// StorageUnreadable: that cannot be found out; the message names the reason.
	ReasonStorageUnreadable = "StorageUnreadable"
	// Recovering: the request in spec.recover runs, or waits.
	ReasonRecovering = "Recovering"
	// RecoveryFailed: the message names the reason. The operator tries again for another request id.
	ReasonRecoveryFailed = "RecoveryFailed"
	// Recovered: the request in spec.recover is done, and never runs again.
	ReasonRecovered = "Recovered"
	// NotRecovered: that request was cancelled or has failed earlier, and never runs again.
	ReasonNotRecovered = "NotRecovered"
	// RecoveryStalled and MoveStalled: a step has waited for long; the message says for what.
	ReasonRecoveryStalled = "RecoveryStalled"
	ReasonMoveStalled     = "MoveStalled"

	// The steps of a move to the other isolation.
	ReasonMovePreparing  = "MovePreparing"
	ReasonMoveChecking   = "MoveChecking"
	ReasonMovePausing    = "MovePausing"
	ReasonMoveCopying    = "MoveCopying"
	ReasonMoveSwitching  = "MoveSwitching"
	ReasonMoveCleaningUp = "MoveCleaningUp"
	ReasonMoveCancelling = "MoveCancelling"
	// MoveFailed: the workspace runs where it ran before; the message names the reason.
	ReasonMoveFailed = "MoveFailed"

	// BackedUp: the last backup is complete.
	ReasonBackedUp = "BackedUp"
	// BackupRunning: there is no backup yet.
	ReasonBackupRunning = "BackupRunning"
	// BackupBlocked: somebody has to solve what the message says.
	ReasonBackupBlocked = "BackupBlocked"
	// BackupFailed: the message names the reason. The operator tries again within an hour.
	ReasonBackupFailed = "BackupFailed"
	// BackupOverdue: the next backup has been due for hours.
	ReasonBackupOverdue = "BackupOverdue"
	// InvalidSchedule: spec.backup.schedule is no time.
	ReasonInvalidSchedule = "InvalidSchedule"
	// LastBackup: there is an archive, and the data may be deleted.
	ReasonLastBackup = "LastBackup"

	// Deleting: the workspace's data and objects are being removed.
	ReasonDeleting = "Deleting"
	// DeletionBlocked: the deletion cannot continue; the message names the reason.
	ReasonDeletionBlocked = "DeletionBlocked"
)

// IsStalled reports whether a problem stays until somebody solves it. A platform that does not
// answer and a volume that is pending are none: they are usual while a cluster is being set up.
func IsStalled(reason string) bool {
	switch reason {
	case stack.Invalid, stack.PodsFailing, ReasonSecretMissing, ReasonStackRefused, ReasonSlugTaken, ReasonHostTaken,
		ReasonInvalidSpec, ReasonOwnerSecretTaken, ReasonOwnerSecretRefused, ReasonNotPermitted, ReasonRestoreFailed,
		ReasonRouteNotAccepted, ReasonRouteRefused, ReasonDeletionBlocked, ReasonMoveFailed,
		ReasonDataMissing, ReasonRecoveryFailed, ReasonStorageUnreadable, ReasonRecoveryStalled, ReasonMoveStalled:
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

// Reasons of events that are no conditions.
const (
	// EventAdopted: the workspace took over the retained data of its slug.
	EventAdopted = "Adopted"
	// EventRegisteredAgain: the user service had other settings than the spec.
	EventRegisteredAgain = "RegisteredAgain"
	// EventRouteRestored: the route had been changed or deleted.
	EventRouteRestored = "RouteRestored"
	// EventStackRestored: objects of the stack had been changed or deleted.
	EventStackRestored = "StackRestored"
	// EventWritesResumed: the target of a move accepts writes; the message says how long they were paused.
	EventWritesResumed = "WritesResumed"
	// EventMoved: a move is complete; the message names its archive.
	EventMoved = "Moved"
	// EventMoveCancelled: a move is undone, because the spec has changed.
	EventMoveCancelled = "MoveCancelled"
	// EventThawed: the workspace was frozen, and no move or recovery was running.
	EventThawed = "Thawed"
	// EventArchiveHeld: a backup had under half of the notes of the one before, which therefore stays.
	EventArchiveHeld = "ArchiveHeld"
	// EventEarlierArchives: the backup storage has only archives of other data with this name.
	EventEarlierArchives = "EarlierArchives"
	// EventDataKept: the object is deleted and its data is kept; the message says how to get it
	// back.
	EventDataKept = "DataKept"
	// EventDataDeleted: the object and all its data are deleted.
	EventDataDeleted = "DataDeleted"
	// EventLeftBehind: the deletion timed out; the message says what is left and how to remove it.
	EventLeftBehind = "LeftBehind"
)
