// Package controller reconciles NoteWorkspaces. A reconcile observes, lets package plan decide, acts, and reports.
//
// It guarantees:
//   - A workspace that has existed is never created again: missing data is an outage.
//   - The record is saved before the status, which is only a report.
//   - It writes nothing if nothing changed.
//   - It may fail or be killed at any call; the next reconcile continues.
//   - Problems that users can solve are conditions. Only problems that a retry can solve are
//     errors.
//   - It never writes the spec, and it reads Secrets by name.
//   - A blocked deletion names what blocks it, and blocks a namespace only until DeletionTimeout.
package controller
