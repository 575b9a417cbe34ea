package server

import (
	"context"
	"fmt"

	"go.opentelemetry.io/otel/metric"

	"noteworks.dev/services/gateway/internal/live"
	"noteworks.dev/services/telemetry"
)

// gauge is a metric whose value is read at each collection.
type gauge struct {
	name, description string
	counter           bool // the value only grows
	read              func(live.Stats) int64
}

func (s *Server) gauges() []gauge {
	return []gauge{
		{"noteworks.live.sockets", "Open WebSockets of this process.", false, func(live.Stats) int64 { return int64(s.sockets.Sockets()) }},
		{"noteworks.live.dead", "WebSockets closed because the client did not respond.", true, func(live.Stats) int64 { return s.sockets.Dead() }},
		{"noteworks.live.frames.queued", "Event frames queued for WebSockets.", true, func(st live.Stats) int64 { return st.Queued }},
		{"noteworks.live.frames.withdrawn", "Event frames withdrawn before they were sent.", true, func(st live.Stats) int64 { return st.Withdrawn }},
		{"noteworks.live.frames.dropped", "Frames dropped with their WebSockets; clients get them again when they reconnect.", true, func(st live.Stats) int64 { return st.Dropped }},
		{"noteworks.live.cut", "WebSockets closed because the client read too slowly.", true, func(st live.Stats) int64 { return st.Cut }},
		{"noteworks.live.resyncs", "Resync frames, which make clients reload everything.", true, func(st live.Stats) int64 { return st.Resyncs }},
		{"noteworks.live.events.repeated", "Duplicate events that were skipped.", true, func(st live.Stats) int64 { return st.Repeated }},
		{"noteworks.live.events.gaps", "Gaps found in the sequence of events.", true, func(st live.Stats) int64 { return st.Gaps }},
		{"noteworks.live.ring.events", "Events buffered for clients that reconnect.", false, func(st live.Stats) int64 { return int64(st.RingEvents) }},
		{"noteworks.live.ring.bytes", "Size of the events buffered for clients that reconnect.", false, func(st live.Stats) int64 { return int64(st.RingBytes) }},
		{"noteworks.live.endings", "Revoked sessions whose access tokens have not expired yet.", false, func(st live.Stats) int64 { return int64(st.Revocations) }},
		{"noteworks.live.degraded", "1 while live updates are delayed, for example while NATS is down.", false, func(st live.Stats) int64 {
			if st.Holding {
				return 1
			}
			return 0
		}},
		{"noteworks.requests.limited", "Requests rejected because their workspace exceeded its request limit.", true, func(live.Stats) int64 { return s.quota.Refused() }},
	}
}

// observe registers the metrics of the live hub and the request limits. The internal packages
// register those of requests, upstreams and breakers.
func (s *Server) observe() error {
	meter := s.tel.Meters.Meter(telemetry.Scope)
	all := s.gauges()
	instruments := make([]metric.Int64Observable, len(all))
	observables := make([]metric.Observable, len(all))
	for i, g := range all {
		var err error
		if g.counter {
			instruments[i], err = meter.Int64ObservableCounter(g.name, metric.WithDescription(g.description))
		} else {
			instruments[i], err = meter.Int64ObservableGauge(g.name, metric.WithDescription(g.description))
		}
		if err != nil {
			return fmt.Errorf("metric %s: %w", g.name, err)
		}
		observables[i] = instruments[i]
	}
	_, err := meter.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		stats := s.hub.Stats()
		for i, g := range all {
			o.ObserveInt64(instruments[i], g.read(stats))
		}
		return nil
	}, observables...)
	if err != nil {
		return fmt.Errorf("live metrics: %w", err)
	}
	return nil
}
