// Package controller reconciles NoteWorkspaces in steps, which reconcile.go lists in their order.
// Deletion is in remove.go.
//
// It guarantees:
//   - It writes nothing if nothing changed.
//   - Each step may fail or be killed at any call; the next reconcile continues.
//   - Problems that users can solve are conditions. Only problems that a retry can solve are
//     errors.
//   - It never writes the spec, and it reads Secrets by name.
//   - A blocked deletion names what blocks it, and blocks a namespace only until DeletionTimeout.
//
// It imports Kubernetes, controller-runtime, the generated messages, and the packages registry,
// stack and transfer.
package controller
