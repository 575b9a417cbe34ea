package listen

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/gateway/internal/quota"
	"noteworks.dev/services/telemetry"
)

const (
	// presenceEvery is the interval at which gateways exchange presence changes.
	presenceEvery = time.Second
	// presentAtOnce keeps a message below NATS's limit of 1 MB: each entry names at most a hundred
	// people.
	presentAtOnce = 200
)

// message is what gateways tell each other.
type message struct {
	Gateway string                 `json:"gateway"`
	Present []live.Presence        `json:"present"`
	Used    map[string]quota.Usage `json:"used,omitempty"`
	// Selected are cursors that have moved.
	Selected []live.NoteSelections `json:"selected,omitempty"`
}

// exchange sends changes of presence, moved cursors, and the requests that passed to the other
// gateways until ctx ends. It uses a plain NATS subject and no events, because nobody needs them later.
func (l *Listener) exchange(ctx context.Context) {
	presence := time.NewTicker(presenceEvery)
	defer presence.Stop()
	for {
		select {
		case <-presence.C:
			for some := range slices.Chunk(l.hub.Present(), presentAtOnce) {
				l.send(ctx, message{Gateway: l.id, Present: some})
			}
		case <-l.hub.SelectionsDue():
			for some := range slices.Chunk(l.hub.SendSelections(), presentAtOnce) {
				l.send(ctx, message{Gateway: l.id, Selected: some})
			}
		case <-l.quota.Due():
			if used := l.quota.Used(); len(used) > 0 {
				l.send(ctx, message{Gateway: l.id, Used: used})
			}
		case <-ctx.Done():
			return
		}
	}
}

func (l *Listener) send(ctx context.Context, m message) {
	text, err := json.Marshal(m)
	if err == nil {
		err = l.bus.Broadcast(text)
	}
	if err != nil {
		l.log.WarnContext(ctx, "message not sent to other gateways", telemetry.Err(err))
	}
}

// receive handles a message from another gateway.
func (l *Listener) receive(text []byte) {
	var m message
	if err := json.Unmarshal(text, &m); err != nil {
		l.log.Warn("cannot read a message from another gateway", telemetry.Err(err))
		return
	}
	if m.Gateway == l.id {
		return
	}
	l.hub.PresentElsewhere(m.Gateway, m.Present)
	l.hub.SelectElsewhere(m.Selected)
	l.quota.Count(m.Used)
}
