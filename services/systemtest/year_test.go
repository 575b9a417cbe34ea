package systemtest

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/services/noteworks/server"
	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

//nolint:gochecknoglobals // flags are parsed before tests run
var (
	yearSeeds = flag.String("year-seeds", "2", "the seeds of the simulated year, separated by blanks")
	yearDays  = flag.Int("year-days", 0, "how many days it lasts, if not one or three months")
)

const (
	day = 24 * time.Hour
	// The hours at which the periodic jobs run, the promises are checked, and people begin to work.
	jobsHour, checkHour, workHour = 3, 5, 8
	// actionInterval is more than an hour, so the history promises a version for each action.
	actionInterval = 65 * time.Minute
	actionsPerDay  = 8
)

// TestATeamKeepsItsWorkspaceForMonths simulates daily work by the services' clock. Its actions are in
// year_action_test.go, and its promises in year_promise_test.go.
// Every 30 days it compares the workspace with its model. A seed repeats the actions, but not the timing of events.
// Even seeds store files in a folder, and odd ones in the database. No action sends mail or connects an app. These go
// by real time, and do not age here: the outbox, the inbox, the streams, the queue of the indexes, the counts of
// failed sign-ins, the rotation of signing keys, the time from which tasks are listed, the time in an archive's
// manifest, and leftover files.
func TestATeamKeepsItsWorkspaceForMonths(t *testing.T) {
	t.Parallel()
	testenv.Long(t, "it simulates months")
	seeds := strings.Fields(*yearSeeds)
	days := cmp.Or(*yearDays, testenv.Size(t, 30, 90))
	if len(seeds) == 0 || days < 1 {
		t.Fatal("the simulation needs a seed, and at least one day")
	}
	for _, word := range seeds {
		seed, err := strconv.ParseUint(word, 10, 64)
		if err != nil {
			t.Fatalf("the seed %q is no number", word)
		}
		t.Run("seed "+word, func(t *testing.T) {
			t.Parallel()
			y := beginYear(t, seed)
			for y.day < days {
				y.work()
				y.passNight()
				if y.day >= y.checked+30 || y.day >= days {
					y.checkPromises()
				}
			}
			if seed == 2 && y.day >= 90 {
				y.requireRareEvents()
			}
			t.Logf("%d days, %d notes at the end: %v", y.day, len(y.pages), y.done)
		})
	}
}

// requireRareEvents keeps the run of `make test-large` from passing because nothing was there to check.
func (y *year) requireRareEvents() {
	rare := []string{
		"restart", "drill", "leave", "the trash expires", "a credential expires", "a version is thinned",
		"type and delete in steps", "a site is taken over", "a hidden note keeps its parent from the trash",
		"verify", "retire",
	}
	for _, service := range []string{"user", "note"} {
		for table, declaration := range tablesOf(service) {
			if isAged(declaration) {
				rare = append(rare, "rows in "+table)
			}
		}
	}
	for _, event := range rare {
		if y.done[event] == 0 {
			y.t.Errorf("%q never happened", event)
		}
	}
}

// year does the same to a workspace and to a model of it, day after day.
type year struct {
	*company
	ops   identified
	clock *servicetest.Clock
	// launch starts the services again.
	launch func(*world) launcher

	day, checked int
	recent       []string       // the last actions
	done         map[string]int // counts actions and rare events by name

	texts    map[*node]*knownText
	content  map[string]string // of each file
	outlived map[string]bool   // files whose first note is deleted
	words    int               // counts the words that were ever written
	expiry   map[*node]time.Time
	leavers  []*leaver
	expiring []expiring
	rules    ownerRules
	archives []yearArchive
	deleted  []string // ids of workspaces
}

func beginYear(t *testing.T, seed uint64) *year {
	y := &year{
		clock: servicetest.NewClock(), done: map[string]int{},
		texts: map[*node]*knownText{}, content: map[string]string{}, outlived: map[string]bool{},
		expiry: map[*node]time.Time{},
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("`make test-year SEED=%d DAYS=%d` fails on day %d, after:\n%s",
				seed, *yearDays, y.day, strings.Join(y.recent, "\n"))
		}
	})
	y.setClock(jobsHour)
	w := y.startStack(t, seed%2 == 0)
	y.company = newCompany(newGarden(w, seed))
	y.linked = y.admin().User().ID
	email, secret := w.firstOwner()
	y.people[len(y.people)-1] = y.signedIn(email, secret)
	for i, c := range y.gardeners() {
		y.people[i] = y.signedIn(c.User().Email, password)
	}
	y.gwen = y.signedIn(y.gwen.User().Email, password)
	y.changeRules(nil, nil)
	for range 3 {
		y.join()
	}
	y.forgetBrowser(y.people[0], nil)
	return y
}

// setClock moves the clock to an hour of the present day. The year lies in the past, because PostgreSQL
// refuses to delete audit entries that are recent by its own clock.
func (y *year) setClock(hour time.Duration) {
	firstMonday := time.Date(2024, time.January, 8, 0, 0, 0, 0, time.UTC)
	y.clock.Move(firstMonday.AddDate(0, 0, y.day).Add(hour * time.Hour).Sub(y.clock.Now()))
}

// startStack returns a workspace that was created as by the operator.
func (y *year) startStack(t *testing.T, filesInAFolder bool) *world {
	given, port := &settings{of: map[string]map[string]string{}}, servicetest.ReservePort(t)
	y.launch = func(w *world) launcher {
		w.now = y.clock.Now
		w.adjust = func(o *server.Options) {
			o.Port, o.JobPollInterval, o.Workspaces = port, servicetest.JobPollInterval, o.Workspaces[:1]
		}
		launch := w.inThisProcess()
		if filesInAFolder {
			launch = w.withFilesInAFolder()
		}
		return given.around(withYearSettings(launch))
	}
	w := startWorld(t, y.launch)
	*w = *w.newWorkspace(t)
	y.ops = identified{operate(w), given}
	for service, known := range periodicJobs() {
		for _, kind := range y.ops.query(service, "select distinct kind from river_job where workspace_id is null") {
			if !slices.Contains(known, kind) {
				t.Fatalf("add %s to periodicJobs", kind)
			}
		}
	}
	return w
}

// periodicJobs returns the kinds of job that each service schedules.
func periodicJobs() map[string][]string {
	return map[string][]string{
		"user": {
			"schedule-encrypt-factors", "schedule-end-overdue", "schedule-delete-old-audit", "schedule-delete-expired",
			"schedule-check-links",
		},
		"note": {
			"schedule-remind", "schedule-notify-followers", "schedule-remind-of-tasks", "schedule-delete-old",
			"schedule-encrypt-webhooks", "schedule-delete-objects", "delete-leftovers", "schedule-remind-of-reviews",
			"schedule-extract-texts",
		},
	}
}

func withYearSettings(launch launcher) launcher {
	return func(ctx context.Context, service string, given map[string]string) (func(context.Context) error, error) {
		maps.Copy(given, map[string]string{
			"OTEL_TRACES_SAMPLER":       "parentbased_always_off",
			"OUTBOUND_PRIVATE_NETWORKS": "127.0.0.1/32", // for the receiver of webhooks
			"AUDIT_RETENTION":           "1440h",
			"NATS_STREAM_MAX_BYTES":     "1048576", // unless it is trimmed, it is full after 75 days
		})
		return launch(ctx, service, given)
	}
}

// work lets people use the workspace, except at the weekend.
func (y *year) work() {
	y.setClock(workHour)
	if y.day%7 >= 5 {
		return
	}
	for range actionsPerDay {
		y.act()
		y.noteTrash()
		y.clock.Move(actionInterval)
	}
	y.countUsedTables()
}

func (y *year) record(what string) {
	y.recent = append(y.recent[max(0, len(y.recent)-19):], fmt.Sprintf("day %d: %s", y.day, what))
}

// happens records and counts an event that is no person's action.
func (y *year) happens(what string) {
	y.record(what)
	y.done[what]++
}

// passNight ends a day, and now and then restarts the services.
func (y *year) passNight() {
	switch chance := y.random.IntN(150); {
	case chance == 0:
		y.happens("off for two weeks")
		y.restartAfter(14)
	case chance < 5:
		y.happens("restart")
		y.restartAfter(1)
	default:
		y.day++
		y.setClock(jobsHour)
	}
	y.runPeriodicJobs()
	y.expire()
	y.checkNewlyExpired()
}

func (y *year) restartAfter(days int) {
	y.must(y.stack.Stop(y.ctx()))
	y.checkLog()
	y.day += days
	y.setClock(jobsHour)
	y.must(y.start(y.launch))
	y.ops.operated = operate(y.world)
}

func (y *year) runPeriodicJobs() {
	for service, kinds := range periodicJobs() {
		y.ops.query(service, `insert into river_job (kind, args, max_attempts)
			select unnest($1::text[]), '{}', 1000`, kinds)
	}
	y.awaitJobs("user")
	y.awaitJobs("note")
}

// settle waits for the jobs, for the events that they and people have caused, and for the jobs of those events.
func (y *year) settle() {
	y.awaitJobs("user")
	y.must(y.ops.awaitEvents())
	y.awaitJobs("note")
}

// selectUnfinished also makes all jobs due, because River waits by PostgreSQL's clock. It has a text for those that
// keep failing.
const selectUnfinished = `with due as (
		update river_job set state = 'available', scheduled_at = now()
		where finalized_at is null and state <> 'running' and scheduled_at > now())
	select case when cardinality(errors) > 2 or state = 'discarded' then concat(kind, ': ', errors[1]) else '' end
	from river_job where finalized_at is null or state = 'discarded'`

func (y *year) awaitJobs(service string) {
	y.waitUntil("the jobs of "+service, func() bool {
		jobs := y.ops.query(service, selectUnfinished)
		if failure := strings.Join(jobs, ""); failure != "" {
			y.t.Fatalf("a job keeps failing: %s", failure)
		}
		return len(jobs) == 0
	})
}

// waitUntil is Eventually with fewer queries, which would otherwise take most of the time.
func (y *year) waitUntil(what string, is func() bool) {
	y.t.Helper()
	pace := time.NewTicker(100 * time.Millisecond)
	defer pace.Stop()
	servicetest.Eventually(y.t, what, func() bool {
		isDone := is()
		if !isDone {
			<-pace.C
		}
		return isDone
	})
}

// signedIn returns a browser that renews its access token when the clock has moved, and signs in again when its
// session has ended.
func (y *year) signedIn(email, secret string) *client.Client {
	r := &renewing{now: y.clock.Now, email: email, password: secret}
	r.browser = client.New(y.url(), r)
	y.must(r.renew(y.ctx()))
	return r.browser
}

type renewing struct {
	browser         *client.Client
	email, password string
	now             func() time.Time
	until           time.Time
}

func (r *renewing) RoundTrip(request *http.Request) (*http.Response, error) {
	if r.now().After(r.until) && !strings.HasPrefix(request.URL.Path, "/api/v1/auth/") {
		if err := r.renew(request.Context()); err != nil {
			return nil, err
		}
		request = request.Clone(request.Context())
		request.Header.Set("Authorization", "Bearer "+r.browser.Token())
	}
	return loopback.RoundTrip(request)
}

func (r *renewing) renew(ctx context.Context) error {
	r.until = r.now().Add(5 * time.Minute)
	err := r.browser.Refresh(ctx)
	if client.StatusOf(err) == http.StatusUnauthorized {
		return r.browser.Login(ctx, r.email, r.password)
	}
	return err
}

// all returns the notes of the model, also the sealed ones.
func (y *year) all() []*node { return slices.Concat(y.pages, y.sealed) }

// where returns the notes for which is returns true.
func (y *year) where(is func(*node) bool) []*node {
	return slices.DeleteFunc(y.all(), func(p *node) bool { return !is(p) })
}
