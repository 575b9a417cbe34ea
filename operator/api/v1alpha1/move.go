package v1alpha1

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Move is the state of a move to the other isolation. It stays after a failure, until the spec changes.
type Move struct {
	// The isolation of the target.
	To Isolation `json:"to"`
	// Preparing, Checking, Pausing, Copying, Switching and CleaningUp; or Cancelling and Failed.
	Step MoveStep `json:"step"`
	// When the move began.
	StartedAt metav1.Time `json:"startedAt"`
	// When the step began.
	StepStartedAt metav1.MicroTime `json:"stepStartedAt"`
	// When the operator began to stop writes.
	// +optional
	PausedAt *metav1.Time `json:"pausedAt,omitempty"`
	// The workspace's id in the target.
	WorkspaceID string `json:"workspaceID"`
	// Why the move is being undone.
	// +optional
	Failure string `json:"failure,omitempty"`
	// The generation of the spec with which it failed.
	// +optional
	FailedGeneration int64 `json:"failedGeneration,omitempty"`
	// The trace of the whole move, as in W3C Trace Context.
	// +optional
	TraceParent string `json:"traceParent,omitempty"`
}

// MoveStep is a step of a move.
type MoveStep string

// Values of MoveStep.
const (
	MovePreparing  MoveStep = "Preparing"
	MoveChecking   MoveStep = "Checking"
	MovePausing    MoveStep = "Pausing"
	MoveCopying    MoveStep = "Copying"
	MoveSwitching  MoveStep = "Switching"
	MoveCleaningUp MoveStep = "CleaningUp"
	MoveCancelling MoveStep = "Cancelling"
	MoveFailed     MoveStep = "Failed"
)

// IsRunning reports whether there is a move, and it has not ended.
func (m *Move) IsRunning() bool { return m != nil && m.Step != MoveFailed }

// RunsIn returns where the workspace runs now. During a move, that differs from the spec.
func (w *NoteWorkspace) RunsIn() Isolation { return cmp.Or(w.Status.Isolation, w.Spec.Isolation) }
