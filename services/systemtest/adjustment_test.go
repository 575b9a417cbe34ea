package systemtest

import (
	"bytes"
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

// recoverFrom replaces the workspace's data as the operator does, and opens it.
func (w identified) recoverFrom(path string) {
	w.t.Helper()
	w.becomesTarget()
	w.fillAndOpen(path)
}

// recoverAsNew is recoverFrom in a cluster that does not have the workspace.
func (w identified) recoverAsNew(path string) {
	w.t.Helper()
	w.createTarget()
	w.fillAndOpen(path)
}

func (w identified) fillAndOpen(path string) {
	w.t.Helper()
	w.command("copy", path, "--workspace", w.slug, "--to-id", w.id, "--data-id", "first")
	w.must(w.freeze(false, 2))
	w.applyWith(&workspacev1.ApplyWorkspaceRequest{})
}

// signInWhenOpen waits until the workspace has opened.
func (w *world) signInWhenOpen(email, secret string) *client.Client {
	w.t.Helper()
	c := client.New(w.url(), nil)
	servicetest.Eventually(w.t, email+" signs in", func() bool { return c.Login(w.ctx(), email, secret) == nil })
	return c
}

// isTrue returns the result of a condition in a service's database.
func (w identified) isTrue(service, condition string) bool {
	w.t.Helper()
	return w.query(service, "select ("+condition+")::text")[0] == "true"
}

// runJob runs a periodic job now, also if it was postponed, and waits for its end.
func (w identified) runJob(service, kind, queue string) {
	w.t.Helper()
	unfinished := "own(workspace_id) and finalized_at is null and kind = '" + kind + "'"
	w.exec(service, `delete from river_job where state = 'scheduled' and `+unfinished+`;
delete from river_job where state = 'available' and `+unfinished+`;
insert into river_job (kind, queue, args, max_attempts, metadata)
values ('`+kind+`', '`+queue+`', '{}', 1, '{"workspace": "`+w.id+`"}')`)
	servicetest.Eventually(w.t, kind+" has run", func() bool {
		return w.isTrue(service, "not exists (select from river_job where "+unfinished+")")
	})
}

// rowOf returns the line of an archive's table that begins with this id.
func (w *world) rowOf(path, table, id string) string {
	w.t.Helper()
	from, err := archive.Open(path)
	w.must(err)
	defer func() { _ = from.Close() }()
	var content bytes.Buffer
	w.must(from.Read(from.Below("data/" + table + ".jsonl")[0], &content))
	for line := range strings.Lines(content.String()) {
		if strings.HasPrefix(line, `{"id":"`+id) {
			return line
		}
	}
	w.t.Fatalf("%s has no row %s", table, id)
	return ""
}

func TestARecoveryGivesLeaversAndTheTrashAWeekAndAMoveExtendsNothing(t *testing.T) {
	t.Parallel()
	w := startIdentified(t)
	ann, bob := w.owner(), w.signUp("bob")
	w.page(bob, "Diary", "")
	w.tell(ann, http.MethodDelete, userAt(bob, "?successor=", ann.User().ID), nil)
	w.tell(ann, http.MethodDelete, noteAt(w.page(ann, "Thrown away", "")), nil)
	gwen := w.guest(ann, "gwen@example.com", nil)
	w.apiToken(gwen, "read")
	w.invite(ann, "eve@example.com")
	w.must(w.freeze(true, 1)) // which waits for all events
	w.must(w.freeze(false, 2))
	w.backup("default")
	w.exec("user", `update people set sealed_until = now() - interval '1 year' where sealed_until is not null;
update people set guest_until = now() - interval '1 year' where guest;
update invitations set expires_at = now() - interval '1 year'`)
	w.exec("note", `update notes set trashed_at = trashed_at - interval '1 year'`)
	trash := w.text(ann, "/api/v1/notes?view=trash")
	path, _ := w.backup("default")

	w.recoverFrom(path)
	err := client.New(w.url(), nil).Login(w.ctx(), "gwen@example.com", password)
	if err == nil {
		t.Error("an expired guest signs in")
	}
	w.runJob("user", "end-overdue", "default")
	w.runJob("user", "delete-expired", "default")
	requireSaid(w.world, w.command("restore", path, "--if-new", "--compare"), "of "+path)
	w.runJob("note", "delete-old", "slow")
	ann = w.signInWhenOpen(w.firstOwner())
	if got := w.text(ann, "/api/v1/notes?view=trash"); got != trash {
		t.Errorf("the trash was %s and is %s", trash, got)
	}
	requireSaid(w.world, w.text(ann, "/api/v1/users?email=bob@example.com"), `"leaving":"sealed"`)

	w.exec("user", `update people set sealed_until = sealed_until - interval '6 days'`)
	w.exec("note", `update notes set kept_until = kept_until - interval '6 days'`)
	to := startIdentified(t)
	to.becomesTarget()
	w.must(w.freeze(true, 3))
	if complaint := w.copyTo(to.operated, filepath.Join(t.TempDir(), "move.zip")); complaint != "" {
		t.Fatal(complaint)
	}
	const tomorrow = ` between now() + interval '23 hours' and now() + interval '1 day'`
	if !to.isTrue("user", `exists (select from people where sealed_until`+tomorrow+`)`) {
		t.Error("the move has changed how long notes are sealed")
	}
	if !to.isTrue("note", `exists (select from notes where kept_until`+tomorrow+`)`) {
		t.Error("the move has changed how long the trash is kept")
	}

	to.must(to.freeze(false, 2))
	to.exec("note", `update notes set kept_until = kept_until - interval '1 day'`)
	to.runJob("note", "delete-old", "slow")
	if to.isTrue("note", `exists (select from notes where trashed_at is not null)`) {
		t.Error("the trash stays after its week")
	}
}

func TestTheComparisonAllowsNoOtherChangeOfALeaver(t *testing.T) {
	t.Parallel()
	w, to := newWorkspace(t), newRestoreTarget(t)
	ann, bob := w.owner(), w.signUp("bob")
	w.tell(ann, http.MethodDelete, userAt(bob, "?successor=", ann.User().ID), nil)
	path, _ := w.backup(w.slug)
	w.command("restore", path, "--workspace", to.slug)
	row := w.rowOf(path, "people", bob.User().ID)
	var sealed struct {
		Until string `json:"sealed_until"`
	}
	w.must(json.Unmarshal([]byte(row), &sealed))
	until := func(days int) string {
		return strings.Replace(row, sealed.Until, time.Now().AddDate(0, 0, days).Format(time.RFC3339), 1)
	}

	for name, c := range map[string]struct {
		archived string
		isEqual  bool
	}{
		"the time was extended":  {until(1), true},
		"the time was shortened": {until(60), false},
		"the name differs, too":  {strings.Replace(until(1), `"bob"`, `"rob"`, 1), false},
	} {
		other := w.rewritten(path, "data/people.jsonl", row, c.archived)
		said := w.command("restore", other, "--workspace", to.slug, "--if-new", "--compare")
		if strings.Contains(said, "is not empty") == c.isEqual {
			t.Errorf("%s: %s", name, said)
		}
	}
}

func TestNoCleanUpComesBetweenARestoreAndItsComparison(t *testing.T) {
	t.Parallel()
	w := startIdentified(t)
	path, _ := w.backup("other")
	w.backup("default")
	w.command("restore", path)
	// The schedule adds no job beside one that is not finished.
	if !w.isTrue("note", `exists (select from river_job where own(workspace_id) and kind = 'delete-old' and args = '{}'
		and finalized_at is null and scheduled_at > now() + interval '50 minutes')`) {
		t.Error("the next clean-up is not postponed")
	}
}

func TestAFileThatHasOutlivedItsNoteStaysWithItsHeir(t *testing.T) {
	t.Parallel()
	w := startIdentified(t)
	ann := w.owner()
	older, first, newer := w.page(ann, "Older", ""), w.page(ann, "First", ""), w.page(ann, "Newer", "")
	file := w.upload(ann, first, "a.txt", "text")
	w.exec("note", `update note_files set created_at = created_at - interval '1 hour'`)
	_, err := ann.Change(w.ctx(), newer, 1, "[a](/files/"+file+")")
	w.must(err)
	w.tell(ann, http.MethodDelete, noteAt(first), nil)
	w.tell(ann, http.MethodDelete, noteAt(first, "?permanently=true"), nil)
	_, err = ann.Change(w.ctx(), older, 1, "[a](/files/"+file+")")
	w.must(err)
	path, m := w.backup("default")

	w.backup("other")
	w.command("restore", path, "--workspace", "other", "--compare", "--compare-for", "0")
	w.requireSame("other", m)
}

func TestNotesOfAPersonWhoWasDeletedDuringTheBackupGoToTheOwner(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t)
	ann, bob, cleo := w.owner(), w.signUp("bob"), w.signUp("cleo")
	diary, handbook, plan := w.page(bob, "Diary", ""), w.page(bob, "Handbook", ""), w.page(cleo, "Plan", "")
	w.page(bob, "Monday", diary)
	w.must(bob.Share(w.ctx(), handbook, ann.User().ID, "viewer"))
	w.must(bob.Share(w.ctx(), handbook, cleo.User().ID, "editor"))
	w.must(cleo.Share(w.ctx(), plan, bob.User().ID, "editor"))
	w.tell(bob, http.MethodPut, noteAt(plan, "/pin"), nil)
	path, _ := w.backup(w.slug)
	path = w.rewritten(path, "data/people.jsonl", w.rowOf(path, "people", bob.User().ID), "")
	leave := `{"kind":"leave","args":{"person":"` + bob.User().ID + `","successor":"` + cleo.User().ID + `","private":`

	for name, archived := range map[string]string{
		"no job waits":                    path,
		"a job would delete their notes":  w.rewritten(path, "data/jobs.jsonl", "", leave+`"delete"}}`+"\n"),
		"a job would give them to others": w.rewritten(path, "data/jobs.jsonl", "", leave+`"hand-over"}}`+"\n"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			to := newRestoreTarget(t)
			to.command("restore", archived, "--workspace", to.slug)
			to.comesToHave(to.signInWhenOpen(w.firstOwner()), "mine", "Diary, Handbook, Monday")
			cleo := to.signInWhenOpen("cleo@example.com", password)
			to.comesToHave(cleo, "all", "Handbook, Plan")
			to.backup(to.slug)
			if shares := to.text(cleo, noteAt(plan, "/shares")); strings.Contains(shares, bob.User().ID) {
				t.Errorf("the deleted person still has a share: %s", shares)
			}
			requireSaid(to, to.command("restore", archived, "--workspace", to.slug, "--if-new", "--compare"), archived)
		})
	}
}

func TestAnArchiveHasWhatTheNoteServiceHadNotHeardOf(t *testing.T) {
	t.Parallel()
	w := startIdentified(t)
	ann, bob, cleo, dan := w.owner(), w.signUp("bob"), w.signUp("cleo"), w.signUp("dan")
	handbook, plan := w.page(bob, "Handbook", ""), w.page(ann, "Plan", "")
	w.page(bob, "Diary", "")
	w.page(dan, "Accounts", "")
	w.must(bob.Share(w.ctx(), handbook, ann.User().ID, "viewer"))
	w.tell(ann, http.MethodDelete, userAt(dan, "?successor=", ann.User().ID), nil)
	w.backup("default") // which waits until no job is left

	w.query("note", "begin")
	w.query("note", "lock inbox in exclusive mode") // no event is processed from here on
	w.query("note", "set idle_in_transaction_session_timeout = 0")
	w.tell(ann, http.MethodDelete, userAt(bob, "?successor=", cleo.User().ID), nil)
	w.tell(ann, http.MethodPost, userAt(dan, "/hand-over"), fields{"userId": cleo.User().ID})
	w.guest(ann, "gwen@example.com", fields{"noteId": plan, "role": "viewer"})
	path := filepath.Join(t.TempDir(), "late.zip")
	w.command("backup", path)
	w.query("note", "rollback")

	to := newRestoreTarget(t)
	to.command("restore", path, "--workspace", to.slug, "--compare")
	to.comesToHave(to.signInWhenOpen("cleo@example.com", password), "mine", "Accounts, Handbook")
	to.comesToHave(to.signInWhenOpen("gwen@example.com", password), "all", "Plan")
}

func TestAMoveKeepsTheQuotesOfNotifications(t *testing.T) {
	t.Parallel()
	from, to := operate(startWorld(t, nil)), operate(startWorld(t, nil))
	ann, bob := from.owner(), from.signUp("bob")
	id := from.page(ann, "Plan", "")
	from.must(ann.Share(from.ctx(), id, bob.User().ID, "viewer"))
	mention := "[@bob](/people/" + bob.User().ID + ")"
	_, err := ann.Change(from.ctx(), id, 1, "Herons for "+mention+"\n\nStorks for "+mention)
	from.must(err)
	inbox := from.text(bob, "/api/v1/notifications")
	requireSaid(from.world, inbox, "Herons for")

	to.becomesTarget()
	from.must(from.freeze(true, 1))
	if complaint := from.copyTo(to, filepath.Join(t.TempDir(), "move.zip")); complaint != "" {
		t.Fatal(complaint)
	}
	to.must(to.freeze(false, 2))
	to.must(to.apply("", false))
	if got := to.text(to.signInWhenOpen("bob@example.com", password), "/api/v1/notifications"); got != inbox {
		t.Errorf("the inbox was %s and is %s", inbox, got)
	}
}
