// Package event defines events and their wire format, and is the only access to JetStream. Event
// types are the full names of protobuf messages; attributes are CloudEvents' in NATS headers; each
// event carries its trace context.
//
// It promises:
//   - Bus reconnects forever, also after rejected credentials, and can start while NATS is down.
//   - Writer publishes a chain of events that either continues the stream without a gap or is
//     rejected. A relay that another one replaced cannot duplicate, reorder or skip events (see
//     Chain).
//   - A stream that names another installation is neither read nor changed.
//   - Reader and Tail detect that their stream was deleted, truncated or refilled, and start again,
//     so that they do not miss the new messages.
//
// JetStream is the transport, and Postgres is the source of truth: this package does not rely on an
// acknowledged message to survive a crash. Only this package and the ones that run a server import
// nats.go.
package event
