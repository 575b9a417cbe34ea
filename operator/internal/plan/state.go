package plan

import (
	"noteworks.dev/operator/api/v1alpha1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// State says whether a stack has the workspace's data.
type State string

// Values of State. Those of missing data are parts of messages.
const (
	// Unreachable: the user service has not responded.
	Unreachable State = "unreachable"
	// New: there is no data, and there never was any.
	New State = "new"
	// Unlisted: there is no data, and only the backup storage can say whether there ever was any.
	Unlisted State = "unlisted"
	// Unconfirmed: the user service has the data, and the note service has not responded.
	Unconfirmed State = "unconfirmed"
	// Unidentified: an earlier release created the data after the migration, so it has no identity yet.
	Unidentified State = "unidentified"
	// Present: both databases have the data.
	Present State = "present"

	NoPeople  State = "the database users does not have the workspace's data"
	NoNotes   State = "the database notes does not have the workspace's data"
	OtherData State = "the databases have other data than the workspace had"
	Archived  State = "the workspace has no data, but its backup storage has archives"
	// Unrecorded: the request in spec.recover may have run long ago, and its archive may be outdated.
	Unrecorded State = "the workspace has no data, and spec.recover shows that it once had some " +
		"(for a new workspace, remove that field)"
)

// IsMissing reports whether the data is known to be absent.
func (s State) IsMissing() bool {
	return s == NoPeople || s == NoNotes || s == OtherData || s == Archived || s == Unrecorded
}

// Compare returns the state of a workspace that should exist with the identity dataID, or with any if that is
// empty. have is nil if the user service has no workspace.
func Compare(have *workspacev1.Workspace, dataID string) State {
	inUsers, inNotes := have.GetUserData().GetIdentity().GetId(), have.GetNoteData().GetIdentity().GetId()
	switch {
	case have.GetOwnerId() == "":
		return NoPeople
	case have.GetUserData() == nil: // an earlier release can say no more
		return Present
	case dataID != "" && inUsers != dataID:
		return OtherData
	case have.GetUsage().GetAsOf() == nil:
		return Unconfirmed
	case have.GetNoteData() == nil: // likewise
		return Present
	case inUsers == "":
		return Unidentified
	case inNotes != inUsers:
		return NoNotes
	}
	return Present
}

// Locate returns where a workspace is that has neither a record nor a status. inPlatform is the platform's
// workspace with its slug and namespace, or nil.
//
// If both places have one, the platform's copy decides: a move marks it as moving whenever the other copy may
// have accepted a write.
func Locate(wanted v1alpha1.Isolation, inPlatform *workspacev1.Workspace, stackExists bool) v1alpha1.Isolation {
	switch {
	case inPlatform.GetPolicy().GetMoving() && stackExists:
		return v1alpha1.IsolationDedicated
	case inPlatform.GetReleasedAt() != nil && stackExists: // two unrelated ones, as earlier releases left them
		return wanted
	case inPlatform != nil:
		return v1alpha1.IsolationShared
	case stackExists:
		return v1alpha1.IsolationDedicated
	}
	return wanted
}
