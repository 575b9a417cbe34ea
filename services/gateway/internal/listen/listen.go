// Package listen passes events to the live hub: it follows the streams of the user and the note
// service, translates each event for the hub, and records a span for each event that reached a
// socket. It also exchanges with other gateways which people have which note open, and how many
// requests of each workspace have passed.
//
// The hub gets the events of each stream in order. An unreadable event does not block others. While
// a stream is behind, the hub sends nothing. Imports internal/event, the generated messages,
// OpenTelemetry, live and quota.
package listen

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/api/audience"
	notev1 "noteworks.dev/services/api/gen/note/v1"
	userv1 "noteworks.dev/services/api/gen/user/v1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/gateway/internal/quota"
	"noteworks.dev/services/internal/background"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/telemetry"
)

// Since is how far back the streams are read at the start. It covers what returning clients may
// have missed, and the lifetime of a token, so that every revoked session is known.
const Since = 10 * time.Minute

// Workspaces caches workspaces and must be notified of changes.
type Workspaces interface {
	// Changed means that the workspace was created, changed or deleted. names are its slug and its own host.
	Changed(id string, names ...string)
}

// Listener follows the streams for one hub, from Start to Stop.
type Listener struct {
	*background.Work
	// OnApplied, if set before Start, gets the pages' confirmations of recorded events. ctx has the span of the push.
	OnApplied func(ctx context.Context, who live.Identity, eventType string, queued time.Time)

	bus        *event.Bus
	hub        *live.Hub
	quota      *quota.Quota
	workspaces Workspaces
	tracer     trace.Tracer
	tel        *telemetry.Telemetry
	log        *slog.Logger

	id      string          // this gateway's id in presence messages
	current map[string]bool // by stream; the tail calls one function at a time
}

// New returns a listener that has not started.
func New(bus *event.Bus, hub *live.Hub, requests *quota.Quota, workspaces Workspaces, tel *telemetry.Telemetry) *Listener {
	l := &Listener{
		bus: bus, hub: hub, quota: requests, workspaces: workspaces, tel: tel,
		tracer:  tel.Tracer(),
		log:     tel.Log.With(telemetry.Component("listen")),
		id:      uuid.NewString(),
		current: make(map[string]bool),
	}
	l.Work = background.New(l.run)
	return l
}

// run follows the streams until ctx ends. The hub sends nothing until the streams have been read
// once, so NATS may be down.
func (l *Listener) run(ctx context.Context) {
	unhear, err := l.bus.OnBroadcast(l.receive)
	if err != nil {
		l.log.ErrorContext(ctx, "cannot receive messages from other gateways", telemetry.Err(err))
		return
	}
	defer unhear()
	var exchanging sync.WaitGroup
	defer exchanging.Wait()
	exchanging.Go(func() { l.exchange(ctx) })
	err = l.bus.Tail(ctx, event.TailConfig{
		Streams:    []string{event.StreamUser, event.StreamNote},
		Since:      Since,
		Following:  l.following,
		OnPosition: l.locate,
		OnGap:      l.gap,
	}, l.take)
	if !errors.Is(err, context.Canceled) {
		l.log.ErrorContext(ctx, "stopped following the streams", telemetry.Err(err))
	}
}

func (l *Listener) following(stream string, caughtUp bool) {
	l.current[stream] = caughtUp
	if l.current[event.StreamUser] && l.current[event.StreamNote] {
		l.hub.Release()
		return
	}
	l.hub.Hold()
}

func (l *Listener) locate(stream string, at event.Cursor) {
	l.hub.Locate(streamOf(stream), live.Position(at))
}

func (l *Listener) gap(stream string) {
	l.hub.MarkGap(streamOf(stream))
}

func streamOf(name string) live.Stream {
	if name == event.StreamUser {
		return live.UserStream
	}
	return live.NoteStream
}

// take passes e to the hub and, if it reached a socket, records a span in its trace.
func (l *Listener) take(e event.Event) {
	begin := time.Now()
	if strings.HasPrefix(e.Type, "workspace.v1.") {
		// Before sockets are closed, because clients may reconnect immediately.
		l.workspaces.Changed(e.WorkspaceID, namesIn(e)...)
	}
	known, err := translate(e)
	if err != nil {
		l.log.Warn("cannot read an event", telemetry.EventID(e.ID), telemetry.EventType(e.Type), telemetry.Err(err))
		if known != nil { // still record its position: otherwise the next event of another lane would seem to follow a gap
			l.hub.Publish(&live.Event{Stream: known.Stream, Lane: known.Lane, Position: known.Position, Outbox: known.Outbox})
		}
		return
	}
	known.Traced = l.OnApplied != nil && e.Sampled()
	if sockets := l.hub.Publish(known); sockets > 0 && e.Recorded() {
		l.askToConfirm(l.pushed(e, sockets, begin), known)
	}
}

// translate converts e for the hub.
func translate(e event.Event) (*live.Event, error) {
	outbox, err := event.ParseCursor(e.Cursor)
	if err != nil {
		return nil, err
	}
	known := &live.Event{
		Lane: e.Lane, Position: e.Position, Outbox: live.Position(outbox),
		ID: e.ID, Type: e.Type, Workspace: e.WorkspaceID, Time: e.Time, Data: e.Data, Overtaken: e.Overtaken,
	}
	if strings.HasPrefix(e.Type, "note.v1.") {
		known.Stream = live.NoteStream
		return known, ofNote(e, known)
	}
	known.Stream = live.UserStream
	known.Everyone = e.Type == typeOf(&userv1.UserRenamed{})
	if known.Revoked, err = revocation(e); err != nil {
		return known, err
	}
	if known.Everyone {
		return known, checkData(e)
	}
	if e.Type == typeOf(&workspacev1.WorkspaceApplied{}) {
		m, err := event.Decode[*workspacev1.WorkspaceApplied](e)
		known.Suspended, known.APITokensForbidden = new(m.GetPolicy().GetSuspended()), m.GetPolicy().GetApiTokensForbidden()
		known.Moving = m.GetPolicy().GetMoving()
		known.Unavailable = m.GetPolicy().GetUnavailable()
		return known, err
	}
	return known, nil
}

// namesIn returns the slug and the host of an applied workspace, and nothing for other events.
func namesIn(e event.Event) []string {
	m, err := event.Decode[*workspacev1.WorkspaceApplied](e)
	if err != nil {
		return nil
	}
	return []string{m.GetSlug(), m.GetHost()}
}

// checkData makes sure that the event's data, which is copied into a frame, is valid JSON.
func checkData(e event.Event) error {
	if !json.Valid(e.Data) {
		return fmt.Errorf("%w: data of %s is no JSON", event.ErrMalformed, e.Type)
	}
	return nil
}

func ofNote(e event.Event, known *live.Event) error {
	known.Note = e.Key
	known.Audience = e.Audience
	if _, err := audience.Parse(e.Audience); err != nil {
		return fmt.Errorf("%w: %w", event.ErrMalformed, err)
	}
	switch e.Type {
	case typeOf(&notev1.NoteUnshared{}):
		m, err := event.Decode[*notev1.NoteUnshared](e)
		if err != nil {
			return err
		}
		known.Note, known.Withdrawn.Audience = m.GetNoteId(), m.GetPersonId() == ""
		if m.GetPersonId() != "" {
			known.Withdrawn.From = []string{m.GetPersonId()}
		}
	case typeOf(&notev1.NoteTrashed{}):
		m, err := event.Decode[*notev1.NoteTrashed](e)
		if err != nil {
			return err
		}
		known.Note, known.Withdrawn.AllBut = m.GetNoteId(), m.GetActorId()
	case typeOf(&notev1.MembersChanged{}):
		m, err := event.Decode[*notev1.MembersChanged](e)
		if err != nil {
			return err
		}
		known.Note, known.Members = "", &live.MembersChange{Group: m.GetGroupId(), Revision: m.GetRevision(), Joined: m.GetJoinedIds(), Left: m.GetLeftIds()}
	case typeOf(&notev1.AccessChanged{}):
		known.Note, known.Reload = "", true
	case typeOf(&notev1.NotificationsChanged{}):
		known.Note = "" // its key may be a note, but it says nothing of it, and comes with every new share
		return checkData(e)
	case typeOf(&notev1.NoteShared{}):
		m, err := event.Decode[*notev1.NoteShared](e)
		if err != nil {
			return err
		}
		known.SharedWith = m.GetPersonId()
	case typeOf(&notev1.NoteChanged{}):
		// In a JSON text, these quotes would be escaped.
		known.Typed = bytes.Contains(e.Data, []byte(`"bodyOmitted":true`)) && bytes.Contains(e.Data, []byte(`"edits":[`))
		return checkData(e)
	default:
		return checkData(e)
	}
	return nil
}

// revocation returns the sessions that e revokes, or nil.
func revocation(e event.Event) (*live.Revocation, error) {
	switch e.Type {
	case typeOf(&userv1.SessionsRevoked{}):
		m, err := event.Decode[*userv1.SessionsRevoked](e)
		return &live.Revocation{
			Person: m.GetUserId(), Sessions: m.GetSessionIds(), Keep: m.GetKeepSessionId(),
			KeepTokens: m.GetReason() == "signed-out" || m.GetReason() == "password-changed",
		}, needPerson(err, m.GetUserId())
	case typeOf(&userv1.UserDeactivated{}):
		m, err := event.Decode[*userv1.UserDeactivated](e)
		return &live.Revocation{Person: m.GetUserId()}, needPerson(err, m.GetUserId())
	case typeOf(&userv1.UserDeleted{}):
		m, err := event.Decode[*userv1.UserDeleted](e)
		return &live.Revocation{Person: m.GetUserId()}, needPerson(err, m.GetUserId())
	case typeOf(&workspacev1.WorkspaceDeleted{}):
		return &live.Revocation{}, nil
	}
	return nil, nil //nolint:nilnil // most events end nothing
}

// needPerson rejects an event without a person: it would otherwise revoke every session of the
// workspace.
func needPerson(err error, id string) error {
	if err == nil && id == "" {
		return fmt.Errorf("%w: no person in it", event.ErrMalformed)
	}
	return err
}
