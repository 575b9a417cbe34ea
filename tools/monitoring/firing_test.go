package monitoring

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/promql/promqltest"
	"github.com/prometheus/prometheus/storage"
)

// stack contains the labels that every series has.
const stack = `namespace="team",stack="noteworks"`

// minutes is the duration of each case, with one sample per minute in the notation of Prometheus's
// tests: "0x5 1x25" means six times 0 and then twenty-six times 1.
const minutes = 30

// scene contains collected series: one set that makes the alert fire, and one that does not. S
// stands for the labels in stack.
type scene struct {
	fires, calm string
}

func scenes() map[string]scene {
	const healthy = `
		noteworks_ready{S,job="gateway",pod="g"} 1x30
		noteworks_ready{S,job="note",pod="n"} 1x30
		noteworks_ready{S,job="user",pod="u"} 1x30`
	return map[string]scene{
		"NoteworksServiceAway": {
			fires: `
				noteworks_ready{S,job="gateway",pod="g"} 1x30
				noteworks_ready{S,job="note",pod="n"} 1x20 0x9
				noteworks_ready{S,job="user",pod="u"} 1x30`,
			calm: healthy + `
				noteworks_ready{S,job="note",pod="n2"} 0x30`,
		},
		"NoteworksReplicaNotReady": {fires: `noteworks_ready{S,job="note",pod="n"} 1x20 0x9`, calm: `noteworks_ready{S,job="note",pod="n"} 1x26 0x3`},
		"NoteworksRequestsFail": {
			fires: `
				http_server_request_duration_seconds_count{S,job="note",http_response_status_code="200"} 0+100x30
				http_server_request_duration_seconds_count{S,job="note",http_response_status_code="503"} 0+10x30`,
			calm: `
				http_server_request_duration_seconds_count{S,job="note",http_response_status_code="404"} 0+100x30
				http_server_request_duration_seconds_count{S,job="note",http_response_status_code="503"} 0+1x30`,
		},
		"NoteworksRequestsSlow": {
			fires: buckets("0+90x30", "0+100x30"),
			calm:  buckets("0+100x30", "0+100x30"),
		},
		"NoteworksPageFaults": {
			fires: `noteworks_page_faults_total{S,job="gateway",kind="unsaved"} 0+1x30`,
			calm:  `noteworks_page_faults_total{S,job="gateway",kind="unsaved"} 0x18 5x12`, // one page's burst
		},
		"NoteworksRequestsShed": {
			fires: `
				http_server_request_duration_seconds_count{S,job="gateway",http_response_status_code="200"} 0+100x30
				http_server_request_duration_seconds_count{S,job="gateway",http_response_status_code="503"} 0+2x30`,
			calm: `
				http_server_request_duration_seconds_count{S,job="gateway",http_response_status_code="200"} 0+100x30
				http_server_request_duration_seconds_count{S,job="gateway",http_response_status_code="503"} 0x20 60x9`, // a short peak
		},
		"NoteworksWorkspaceLimited": {
			fires: `noteworks_requests_limited_total{S,job="gateway",pod="g"} 0+120x30`,
			calm:  `noteworks_requests_limited_total{S,job="gateway",pod="g"} 0+20x30`,
		},
		"NoteworksBreakerOpen": {
			fires: `noteworks_breaker_state{S,job="gateway",pod="g",upstream="note"} 0x20 2 1 2 1 2 1 2 1 2 1`,
			calm:  `noteworks_breaker_state{S,job="gateway",pod="g",upstream="note"} 0x20 2 0x8`,
		},
		"NoteworksDatabasePoolExhausted": {
			fires: pool("16x30", "0+60x30"),
			calm:  pool("4x30", "0+60x30"), // disconnected clients are also counted as canceled
		},
		"NoteworksOutboxStuck": {
			fires: `outbox_oldest_unpublished_seconds{S,job="note",pod="n",stream="note"} 0x20 60+60x9`,
			calm:  `outbox_oldest_unpublished_seconds{S,job="note",pod="n",stream="note"} 0x26 20 40 0 0`,
		},
		"NoteworksOutboxWithoutRelay": {
			fires: `relay_leader{S,job="note",pod="n",stream="note"} 1x20 0x9`,
			calm: `
				relay_leader{S,job="note",pod="n",stream="note"} 1x20 0x9
				relay_leader{S,job="note",pod="n2",stream="note"} 0x21 1x8`,
		},
		"NoteworksRelayRestarts": {
			fires: `outbox_relay_failures_total{S,job="note",pod="n",stream="note"} 0+1x30`,
			calm:  `outbox_relay_failures_total{S,job="note",pod="n",stream="note"} 0x20 1x9`,
		},
		"NoteworksStreamRebuilt": {
			fires: `outbox_stream_rebuilt_total{S,job="note",pod="n",stream="note"} 0x25 1x4`,
			calm:  `outbox_stream_rebuilt_total{S,job="note",pod="n",stream="note"} 1x30`,
		},
		"NoteworksEventsParked": {
			fires: `inbox_parked_total{S,job="note",pod="n",consumer="note-search",event_type="note.v1.NoteChanged"} 0x25 1x4`,
			calm:  `inbox_parked_total{S,job="note",pod="n",consumer="note-search",event_type="note.v1.NoteChanged"} 0x30`,
		},
		"NoteworksDeadLettersLeft": {
			fires: `inbox_dead_letters{S,job="note",pod="n",consumer="note-search"} 3x30`,
			calm:  `inbox_dead_letters{S,job="note",pod="n",consumer="note-search"} 0x10 3x19`,
		},
		"NoteworksJobFails": {
			fires: `noteworks_jobs_failing{S,job="note",pod="n",kind="hand-over"} 0x10 1x19`,
			calm:  `noteworks_jobs_failing{S,job="note",pod="n",kind="hand-over"} 0x20 1x9`,
		},
		"NoteworksIndexingFails": {
			fires: `noteworks_search_failing{S,job="note",pod="n"} 0x10 1x19`,
			calm:  `noteworks_search_failing{S,job="note",pod="n"} 0x24 1x5`,
		},
		"NoteworksConsumerLags": {
			fires: `inbox_pending{S,job="note",pod="n",consumer="note-search"} 0x20 2000x9`,
			calm:  `inbox_pending{S,job="note",pod="n",consumer="note-search"} 0x26 2000x3`,
		},
		"NoteworksConsumerStuck": {
			fires: consumer("0x10 5x19", "7x30"),
			calm:  consumer("5x30", "0+7x30"), // there is always a backlog, but it is processed
		},
		"NoteworksWithoutNATS":   {fires: `nats_connected{S,job="note",pod="n",client="note"} 1x20 0x9`, calm: `nats_connected{S,job="note",pod="n",client="note"} 1x26 0 1 1 1`},
		"NoteworksStreamFilling": {fires: streamSize("50x20 75x9"), calm: streamSize("55x27 75 55 55")},
		"NoteworksVolumeFilling": {
			fires: volume("data-noteworks-postgres-0", "50x20 19x9"),
			calm:  volume("data-noteworks-nats-0", "25x30") + volume("data-noteworks-two-postgres-0", "1x30"),
		},
		"NoteworksBackupVolumeFilling": { // each has two backups
			fires: volume("noteworks-noteworks-operator-backups", "50 _x9 19"),
			calm:  volume("noteworks-noteworks-operator-backups", "19 _x9 50"),
		},
		"NoteworksLiveDegraded": {
			fires: `noteworks_live_degraded{S,job="gateway",pod="g"} 0x20 1x9`,
			calm:  `noteworks_live_degraded{S,job="gateway",pod="g"} 0x20 1 0x8`,
		},
		"NoteworksLiveClientsCut": {
			fires: live("0+4x30", "100x30"),
			calm:  live("0+1x30", "1000x30"),
		},
		"NoteworksLiveGaps": {
			fires: `noteworks_live_events_gaps_total{S,job="gateway",pod="g"} 0+1x30`,
			calm:  `noteworks_live_events_gaps_total{S,job="gateway",pod="g"} 0x20 1x9`,
		},
		"NoteworksReconcileFails": {
			fires: `controller_runtime_reconcile_errors_total{S,job="noteworks-operator",pod="o",controller="noteworkspace"} 0+2x30`,
			calm:  `controller_runtime_reconcile_errors_total{S,job="noteworks-operator",pod="o",controller="noteworkspace"} 0x20 5x9`,
		},
		"NoteworksWorkspacesNotReady": {
			fires: gauge("ready", "a", "New", "0x30"),
			calm: gauge("ready", "a", "New", "0 stale") + gauge("ready", "a", "Ready", "_ 1x29") +
				gauge("ready", "b", "HostTaken", "_x20 0x5 stale") + gauge("ready", "c", "Suspended", "0x30"),
		},
		"NoteworksDataMissing": {
			fires: gauge("ready", "a", "DataMissing", "_x25 0x5"),
			calm:  gauge("ready", "a", "Recovering", "_x25 0x5"),
		},
		"NoteworksBackupsMissing": {
			fires: gauge("backed_up", "a", "BackupFailed", "0x30"),
			calm: gauge("backed_up", "a", "BackedUp", "1x30") +
				gauge("backed_up", "b", "BackupFailed", "_x20 0x5 stale"),
		},
		"NoteworksSpansRefused": {
			fires: `otelcol_receiver_refused_spans_total{S,job="jaeger",pod="j",receiver="otlp",transport="http"} 0+50x30`,
			calm:  `otelcol_receiver_refused_spans_total{S,job="jaeger",pod="j",receiver="otlp",transport="http"} 0x25 50x4`,
		},
	}
}

// buckets returns a histogram of the gateway, with the requests that took up to one second, and all
// requests. It also contains a live socket that was open for an hour.
func buckets(within, all string) string {
	const name = `http_server_request_duration_seconds_bucket{S,job="gateway",http_response_status_code="200",le=`
	return name + `"0.1"} 0x30` + "\n" + name + `"1"} ` + within + "\n" + name + `"10"} ` + all + "\n" + name + `"+Inf"} ` + all + `
		http_server_request_duration_seconds_bucket{S,job="gateway",http_response_status_code="101",le="10"} 0x30
		http_server_request_duration_seconds_bucket{S,job="gateway",http_response_status_code="101",le="+Inf"} 0+500x30`
}

// gauge returns one of the operator's series for a workspace.
func gauge(name, workspace, reason, values string) string {
	return fmt.Sprintf("\nnoteworks_operator_workspace_%s{S,job=%q,workspace_namespace=%q,workspace=%q,reason=%q} %s",
		name, "noteworks-operator", "sales", workspace, reason, values)
}

func pool(used, givenUp string) string {
	const of = `{S,job="note",pod="n",db_client_connection_pool_name="notes",db_system_name="postgresql"} `
	return "pgxpool_acquired_connections" + of + used + "\npgxpool_max_connections" + of + "16x30\npgxpool_canceled_acquires_total" + of + givenUp
}

func consumer(pending, processed string) string {
	return `inbox_pending{S,job="note",pod="n",consumer="note-search"} ` + pending + `
		inbox_processed_total{S,job="note",pod="n",consumer="note-search",event_type="note.v1.NoteChanged"} ` + processed + `
		inbox_duplicates_total{S,job="note",pod="n",consumer="note-search",event_type="note.v1.NoteChanged"} 0x30`
}

func streamSize(percent string) string {
	const of = `{S,job="note",pod="n",stream="NOTE"} `
	return "nats_stream_bytes" + of + percent + "\nnats_stream_limit_bytes" + of + "100x30"
}

// volume returns the kubelet's series of a claim, which have no label stack.
func volume(claim, percentFree string) string {
	of := `{namespace="team",job="kubelet",persistentvolumeclaim="` + claim + `"} `
	return "\nkubelet_volume_stats_available_bytes" + of + percentFree +
		"\nkubelet_volume_stats_capacity_bytes" + of + "100x30"
}

func live(cut, sockets string) string {
	return `noteworks_live_cut_total{S,job="gateway",pod="g"} ` + cut + "\nnoteworks_live_sockets{S,job=\"gateway\",pod=\"g\"} " + sockets
}

func TestEachAlertFiresOnlyWhenItShould(t *testing.T) {
	t.Parallel()
	all, cases := alerts(t), scenes()
	for name := range cases {
		if _, ok := all[name]; !ok {
			t.Errorf("there is no alert %s", name)
		}
	}
	for name, rule := range all {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, ok := cases[name]
			if !ok {
				t.Fatal("there is no scene for it")
			}
			if !holds(t, rule.Expr, forOf(rule), s.fires) {
				t.Error("it does not fire when it should")
			}
			if holds(t, rule.Expr, forOf(rule), s.calm) {
				t.Error("it fires when it should not")
			}
			elsewhere := strings.ReplaceAll(s.fires, "S,", `namespace="team",stack="other",`)
			elsewhere = strings.NewReplacer(`claim="data-noteworks-`, `claim="data-other-`,
				`claim="noteworks-`, `claim="other-`).Replace(elsewhere)
			if name != "NoteworksServiceAway" && holds(t, rule.Expr, forOf(rule), elsewhere) { // it fires for missing series
				t.Error("it fires for another stack")
			}
		})
	}
}

func TestAConsumerIsStuckIfSomeEventsKeepFailingWhileOthersPass(t *testing.T) {
	t.Parallel()
	rule := alerts(t)["NoteworksConsumerStuck"]
	for retried, want := range map[string]bool{"0+9x30": true, "0x24 4 5x4": false} {
		samples := consumer("0x30", "0+7x30") + `
			inbox_unacknowledged{S,job="note",pod="n",consumer="note-search"} 5x30
			inbox_retried_total{S,job="note",pod="n",consumer="note-search"} ` + retried
		if fires := holds(t, rule.Expr, forOf(rule), samples); fires != want {
			t.Errorf("with the retries %s it fires: %v", retried, fires)
		}
	}
}

// Without any series of the services, only the alert for missing services fires.
func TestWithoutMetricsOnlyServiceAwayFires(t *testing.T) {
	t.Parallel()
	for name, rule := range alerts(t) {
		if fires := holds(t, rule.Expr, forOf(rule), `up{S} 1x30`); fires != (name == "NoteworksServiceAway") {
			t.Errorf("%s fires: %v", name, fires)
		}
	}
}

// holds reports whether the query has results during the whole last period of the samples.
func holds(t *testing.T, query string, period time.Duration, samples string) bool {
	t.Helper()
	db := promqltest.LoadedStorage(t, "load 1m\n"+lines(samples))
	engine := promqltest.NewTestEngine(t, false, 0, promqltest.DefaultMaxSamplesPerQuery)
	for at := minutes*time.Minute - period; at <= minutes*time.Minute; at += 15 * time.Second {
		if !answers(t, engine, db, query, time.Unix(0, 0).Add(at)) {
			return false
		}
	}
	return true
}

func answers(t *testing.T, engine *promql.Engine, db storage.Queryable, query string, at time.Time) bool {
	t.Helper()
	q, err := engine.NewInstantQuery(context.Background(), db, nil, query, at)
	if err != nil {
		t.Fatal(err)
	}
	defer q.Close()
	vector, err := q.Exec(context.Background()).Vector()
	if err != nil {
		t.Fatal(err)
	}
	return len(vector) > 0
}

func lines(samples string) string {
	var b strings.Builder
	for l := range strings.Lines(samples) {
		if l = strings.TrimSpace(l); l != "" {
			b.WriteString("  " + strings.ReplaceAll(l, "{S", "{"+stack) + "\n")
		}
	}
	return b.String()
}
