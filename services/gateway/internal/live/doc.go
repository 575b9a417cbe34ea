// Package live decides which events each open socket of this process receives. It identifies
// people, notes and sessions by id, and does not depend on sockets or NATS: events enter through
// Hub.Publish, and frames leave through each Client's queue.
//
// It promises:
//   - A person receives an event only if they are in its audience, in its workspace, and their
//     session has not been revoked; each socket receives it once.
//   - A member of a group receives only the events that happened while they were one, and none after
//     the hub has heard that they left. If it has missed a change of members, it asks again.
//   - A suspended workspace has no sockets. Its sessions remain valid and work again after it is
//     resumed.
//   - Events of a note that a person has lost (NoteUnshared, NoteTrashed) are no longer sent:
//     neither from a queue nor by a replay.
//   - There is no gap and no duplicate between ready and the first event, because joining and
//     publishing use the same lock.
//   - If a replay would be incomplete, the client is asked to resync instead.
//   - Memory is bounded: the ring by count, bytes and age, a queue by frames and bytes, the list of
//     revocations by count and age.
//   - A client that does not read does not slow down others.
//   - People who have the same note open see each other within a second, also across gateways that
//     exchange presence. Their cursors follow within 50 ms, and less often if they are many.
//
// # States
//
// Each stream has one state. An event is overtaken if later ones were already committed when it was
// published. They may revoke access to it.
//
//	from       by                                       to
//	unlocated  Locate, or an event                      inOrder
//	any        an overtaken event                       overtaken
//	overtaken  an event that is not overtaken           inOrder
//	overtaken  no event for Limits.ReadyWait            inOrder; the floor rises, so clients resync
//
// The hub holds while a stream is overtaken, and while it catches up: from its start or Hold until
// Release. During a hold, events are stored in the ring and revoke sessions, but nothing is sent. At
// its end, each socket receives the backlog as one replay, without notes that were shared and
// unshared in the meantime. A new socket waits for ready during a hold, and while its cursor names
// a stream that is unlocated.
//
// The floor of a stream is the position from which replays are complete. It begins at the first
// known position, and rises when the ring drops an event or events are missing. A client whose
// cursor is below it must resync.
//
// Imports the standard library, errs and audience.
package live
