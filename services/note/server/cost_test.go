package server_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"

	"noteworks.dev/services/api/edit"
)

// cost is what one request asks of the database. Statements are counted without begin and commit.
type cost struct{ statements, roundTrips, walBytes int }

// These counts do not depend on the machine. The WAL varies a little, so its limits are a fifth above it.
func TestTheCostOfAWriteDoesNotGrow(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.db.Exec(t, `create extension pg_walinspect`)
	ann, bob := w.person("Ann"), w.person("Bob")
	text := strings.Repeat("Some text. ", 40)
	n := ann.writes("Plan", text)
	ann.types(n, 1, edit.Replace(len(text), 0, 1, "s"), "first").Want(http.StatusOK) // it also makes a revision

	for _, c := range []struct {
		name  string
		limit cost
		send  func()
	}{
		{"a keystroke", cost{5, 2, 3_000}, func() {
			ann.types(n, 2, edit.Replace(len(text), 0, 0, "x"), "second").Want(http.StatusOK)
		}},
		{"a whole text", cost{5, 2, 4_200}, func() {
			ann.do("PATCH", notes+"/"+n.Id, map[string]any{"body": text}, ifMatch(3)).Want(http.StatusOK)
		}},
		{"a share", cost{21, 21, 6_400}, func() { ann.shares(n.Id, bob, "editor") }},
	} {
		got := w.costOf(c.send)
		t.Logf("%s: %+v", c.name, got)
		if got.statements != c.limit.statements || got.roundTrips != c.limit.roundTrips ||
			got.walBytes > c.limit.walBytes || got.walBytes < c.limit.walBytes/2 {
			t.Errorf("%s costs %+v, want %+v", c.name, got, c.limit)
		}
	}
}

func (w *world) costOf(send func()) (c cost) {
	w.t.Helper()
	began := time.Now()
	position := w.db.Count(w.t, `select (pg_current_wal_flush_lsn() - '0/0')::bigint`)
	lastEvent := w.db.Count(w.t, `select max(id) from outbox`)
	send()

	// Page images depend on the time of the last checkpoint, and other tests write to the same server.
	c.walBytes = w.db.Count(w.t, `
select sum(record_length - fpi_length)
from pg_get_wal_records_info('0/0'::pg_lsn + $1::bigint, pg_current_wal_flush_lsn())
where xid = (select xmin from outbox where id > $2 order by id limit 1)`, position, lastEvent)

	request := w.spans.Require(w.t, "the request", func(all []sdktrace.ReadOnlySpan) []sdktrace.ReadOnlySpan {
		for _, s := range all {
			if s.SpanKind() == trace.SpanKindServer && s.StartTime().After(began) {
				return []sdktrace.ReadOnlySpan{s}
			}
		}
		return nil
	})
	for _, roundTrip := range queriesBelow(w.spans.Spans(), request[0]) {
		c.roundTrips++
		for statement := range strings.SplitSeq(roundTrip, ";") {
			if s := strings.TrimSpace(statement); s != "begin" && s != "commit" {
				c.statements++
			}
		}
	}
	return c
}

// queriesBelow returns the SQL of each round trip of a span and its descendants, but not of consumers.
func queriesBelow(all []sdktrace.ReadOnlySpan, parent sdktrace.ReadOnlySpan) (queries []string) {
	attributes := slices.Clone(parent.Attributes())
	for _, e := range parent.Events() {
		attributes = append(attributes, e.Attributes...)
	}
	for _, a := range attributes {
		if a.Key == "db.query.text" {
			queries = append(queries, a.Value.AsString())
		}
	}
	for _, s := range all {
		if s.Parent().SpanID() == parent.SpanContext().SpanID() && s.SpanKind() == trace.SpanKindClient {
			queries = append(queries, queriesBelow(all, s)...)
		}
	}
	return queries
}
