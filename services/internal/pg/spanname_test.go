package pg

import "testing"

func TestAUseCaseIsNamedWithoutItsReceiverAndClosures(t *testing.T) {
	t.Parallel()
	for _, full := range []string{"noteworks.dev/a/share.Put", "noteworks.dev/a/share.(*Service).Put.func1.2", "noteworks.dev/a/share.Service.Put-fm", "noteworks.dev/a/share.Put[...].func3"} {
		if pkg, function := splitFunction(full); pkg != "share" || function != "Put" {
			t.Errorf("%s is called %s.%s", full, pkg, function)
		}
	}
}

func TestASpanNameSaysWhatTheStatementDoes(t *testing.T) {
	t.Parallel()
	for sql, want := range map[string]string{
		`SELECT * FROM "notes" WHERE id = $1`:                     "SELECT notes",
		`INSERT INTO "outbox" ("id") VALUES ($1)`:                 "INSERT outbox",
		"insert into outbox(id) values ($1)":                      "INSERT outbox",
		`UPDATE "public"."notes" SET "title"=$1`:                  "UPDATE notes",
		"delete from shares where note_id = $1;":                  "DELETE shares",
		"select pg_advisory_xact_lock($1, $2)":                    "SELECT pg_advisory_xact_lock",
		"begin; select set_config('noteworks.workspace_id', '…')": "BEGIN",
		"select (select count(*) from shares) from notes":         "SELECT notes",
		"-- LOCK notes\nselect from notes for update":             "LOCK notes",
		"commit":                            "COMMIT",
		"":                                  "",
		"\n\tselect n\n\tfrom (select 1) x": "SELECT",
		"select * from (select id from notes) n for update":                                              "SELECT notes",
		"select * from unnest($1) i, lateral (select * from edits) e":                                    "SELECT edits",
		"select * from outbox_add($1)":                                                                   "SELECT outbox_add",
		"with mine as (select * from shares) select * from mine":                                         "SELECT shares",
		"with n as (update notes set v = 1) insert into shares select 1 on conflict do update set r = 1": "INSERT shares",
		"with gone as (delete from notes returning id) select count(*) from gone":                        "DELETE notes",
	} {
		if got := spanName(sql); got != want {
			t.Errorf("%q is called %q, want %q", sql, got, want)
		}
	}
}
