package server_test

import (
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect"
	"github.com/jackc/pgx/v5"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/testing/pgtest"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/server"
)

// issuer is the person whose status changes, in a world with a note that they may share.
type issuer struct {
	*browser
	owner, bob *browser
	office     *postOffice
	// other is their second session. reset and confirm are the codes of their links.
	other          *browser
	reset, confirm string
}

// credentialColumn is a column of the table in docs/administer/people.md.
type credentialColumn struct {
	// stored names the tables, or the columns with a hash, that hold the credential.
	stored []string
	issue  func(i *issuer)
	// left counts what is left of it. $1 is the issuer's id.
	left string
}

func credentialColumns() map[string]credentialColumn {
	const other = "agent = 'other'"
	return map[string]credentialColumn{
		"sessions": {[]string{"sessions"}, func(*issuer) {}, "sessions where person_id = $1 and " + other},
		"push subscriptions": {[]string{"push_subscriptions"}, func(i *issuer) {
			i.other.do(http.MethodPut, pushPath, startDevice(i.w.t).subscription()).Want(http.StatusNoContent)
		}, "push_subscriptions"},
		"API tokens": {[]string{"api_tokens"}, func(i *issuer) { i.createToken("read") }, "api_tokens where person_id = $1 and name = 'Backup'"},
		"apps": {[]string{"connected_apps", "app_secrets"}, func(i *issuer) {
			helper := i.w.app()
			issuedIn(helper.renews(issuedIn(helper.redeems(helper.allowedBy(i.browser, "read"))).Refresh))
		}, "(select from connected_apps union all select from app_secrets) a"},
		"public links": {[]string{"links"}, func(i *issuer) { i.createLink(nil) }, "links where person_id = $1"},
		"invitations":  {[]string{"invitations"}, func(i *issuer) { i.invite("home@example.org") }, "invitations where email <> ''"},
		"join link":    {nil, func(i *issuer) { i.joinLink(1) }, "invitations where email = ''"},
		"webhooks":     {nil, func(*issuer) {}, ""}, // in the note service
		"own password link": {[]string{"people.reset_hash"}, func(i *issuer) { i.reset = i.owner.allowed(i.browser) },
			"people where id = $1 and reset_hash <> ''"},
		"address link": {[]string{"people.next_email_hash"}, func(i *issuer) {
			i.post("/api/v1/me/email", fields{"email": "new@example.org", "currentPassword": password}).Want(http.StatusAccepted)
			for i.confirm == "" { // an invitation may come first
				_, i.confirm, _ = strings.Cut(link.FindString(i.office.next().text), "#email=")
			}
		}, "people where id = $1 and next_email_hash <> ''"},
		"password links for others": {nil, func(i *issuer) { i.allowed(i.bob) }, "people where id <> $1 and reset_hash <> ''"},
		"SCIM token":                {[]string{"workspaces.scim_hash"}, func(i *issuer) { i.w.provisioner(i.browser) }, "workspaces where scim_hash is not null"},
	}
}

// statusChange is a row of the table. of is "owner", "admin" or "guest".
type statusChange struct {
	of string
	do func(i *issuer)
}

func statusChanges() map[string]statusChange {
	at := func(i *issuer) string { return "/api/v1/users/" + i.user.ID }
	return map[string]statusChange{
		"is deactivated": {"admin", func(i *issuer) { i.owner.post(at(i)+"/deactivate", nil).Want(http.StatusNoContent) }},
		"leaves": {"admin", func(i *issuer) {
			i.owner.do(http.MethodDelete, at(i)+"?successor="+i.bob.user.ID, nil).Want(http.StatusNoContent)
		}},
		"is deleted": {"admin", func(i *issuer) { i.owner.do(http.MethodDelete, at(i), nil).Want(http.StatusNoContent) }},
		"is deactivated by SCIM": {"admin", func(i *issuer) {
			i.w.provisioner(i.owner).change(scimUsers+"/"+i.user.ID, `{"op":"replace","value":{"active":false}}`, http.StatusOK)
		}},
		"is deleted by SCIM": {"admin", func(i *issuer) {
			i.w.provisioner(i.owner).send(http.MethodDelete, scimUsers+"/"+i.user.ID, "", http.StatusNoContent)
		}},
		"expires as a guest": {"guest", func(i *issuer) {
			i.w.clock.Move(day)
			i.w.runJob("end-overdue", i.owner.workspaceID())
		}},
		"is dismissed as an administrator": {"admin", func(i *issuer) { i.owner.patch(at(i), fields{"admin": false}).Want(http.StatusOK) }},
		"hands the workspace over": {"owner", func(i *issuer) {
			i.do(http.MethodPut, "/api/v1/workspace/owner", fields{"userId": i.bob.user.ID}).Want(http.StatusNoContent)
		}},
		"is replaced by `make-owner`": {"owner", func(i *issuer) {
			url := "http://" + i.w.server.RPCAddr()
			client, options := rpc.NewClient(rpc.Config{URL: url, Token: adminToken, Timeout: timeout}, telemetry.Discard())
			defer client.CloseIdleConnections()
			request := connect.NewRequest(&adminv1.MakeOwnerRequest{Workspace: "default", Email: i.bob.user.Email})
			if _, err := adminv1connect.NewPersonServiceClient(client, url, options...).MakeOwner(i.w.t.Context(), request); err != nil {
				i.w.t.Fatal(err)
			}
		}},
		"changes their address": {"owner", func(i *issuer) {
			i.do(http.MethodPut, "/api/v1/me/email", fields{"code": i.confirm}).Want(http.StatusOK)
		}},
		"signs out elsewhere": {"owner", func(i *issuer) { i.do(http.MethodDelete, "/api/v1/me/sessions", nil).Want(http.StatusNoContent) }},
		"changes their password": {"owner", func(i *issuer) {
			i.patch("/api/v1/me", fields{"currentPassword": password, "newPassword": newPassword}).Want(http.StatusOK)
		}},
		"reclaims their account": {"owner", func(i *issuer) {
			i.post("/api/v1/auth/reset-password", fields{"code": i.reset, "password": newPassword, "endTokensAndLinks": true}).Want(http.StatusOK)
		}},
	}
}

func startIssuer(t *testing.T, role string) *issuer {
	t.Helper()
	i := &issuer{office: startPostOffice(t, "127.0.0.1:0")}
	w, notes, ann := startWithNote(t, i.office.settings, func(c *server.Config) { c.PushServices = []string{"127.0.0.1"} })
	i.owner, i.bob, i.other = w.owner("default"), w.signUp("Bob"), w.browser("default")
	switch role {
	case "owner":
		i.browser = i.owner
	case "admin":
		i.browser = i.owner.appoints(ann)
	case "guest":
		i.browser = i.owner.guest("gwen@example.org", 1)
	}
	notes.set(i.user.ID, true)
	i.other.signedIn(i.other.do(http.MethodPost, "/api/v1/auth/login", fields{"email": i.user.Email, "password": password},
		func(r *http.Request) { r.Header.Set("User-Agent", "other") })).Want(http.StatusOK)
	return i
}

// documentedRevocations returns the cells of the table in docs/administer/people.md by row and column.
func documentedRevocations(t *testing.T) map[string]map[string]string {
	t.Helper()
	docs, err := os.ReadFile("../../../docs/administer/people.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(docs), "| when a person ")
	table, _, _ = strings.Cut(table, "\n\n")
	lines := strings.Split(table, "\n")
	columns, cells := strings.Split(strings.Trim(lines[0], "| "), " | "), map[string]map[string]string{}
	for _, line := range lines[2:] {
		values := strings.Split(line, "|")[1:]
		row := map[string]string{}
		for at, column := range columns {
			row[column] = strings.TrimSpace(values[at+1])
		}
		cells[strings.TrimSpace(values[0])] = row
	}
	if len(cells) != len(statusChanges()) || len(columns) != len(credentialColumns()) {
		t.Fatalf("the docs have %d rows and %d columns, the test has %d and %d", len(cells), len(columns), len(statusChanges()), len(credentialColumns()))
	}
	return cells
}

// revokesWebhooks reports whether the note service revokes a person's webhooks on this event.
func revokesWebhooks(e published) bool {
	return e.Type == "user.v1.UserDeactivated" || e.Type == "user.v1.UserDeleted" || e.Type == "user.v1.SessionsRevoked" && e.Data["takenBack"] == true
}

func TestEachChangeOfStatusRevokesWhatTheTableSays(t *testing.T) {
	t.Parallel()
	table := documentedRevocations(t)
	for name, row := range statusChanges() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i, columns := startIssuer(t, row.of), credentialColumns()
			maps.DeleteFunc(columns, func(column string, _ credentialColumn) bool { return table[name][column] == "–" })
			gone := func(c credentialColumn) bool {
				return i.w.db.Count(t, "with issuer as (select $1::uuid) select count(*) from "+c.left, i.user.ID) == 0
			}
			for column, c := range columns {
				if c.issue(i); c.left != "" && gone(c) {
					t.Fatalf("%s: none was issued", column)
				}
			}
			events := i.w.since(func() { row.do(i) })
			for column, c := range columns {
				revoked := slices.ContainsFunc(events, revokesWebhooks)
				if c.left != "" {
					revoked = gone(c)
				}
				if cell, documented := table[name][column]; !documented || revoked != (cell == "✓") {
					t.Errorf("%s: revoked is %v, and the docs say %q", column, revoked, cell)
				}
			}
		})
	}
}

// A credential is in a table that leads to a person by foreign keys, or in a column with a hash.
func TestEveryCredentialHasAColumnInTheTable(t *testing.T) {
	t.Parallel()
	known := []string{
		"factors", "factor_attempts", "identities", "people.password_hash", // they prove who a person is, and work only for an active one
		"group_members", // no secret
	}
	for _, c := range credentialColumns() {
		known = append(known, c.stored...)
	}
	rows, err := pgtest.New(t, server.Migrations()...).Superuser.Query(t.Context(), `
with recursive personal (t) as (
	select conrelid from pg_constraint where confrelid = 'people'::regclass
	union select conrelid from pg_constraint join personal on confrelid = t
)
select t::regclass::text from personal
union select table_name || '.' || column_name from information_schema.columns
where table_schema = 'public' and column_name like '%hash' and table_name not in (select t::regclass::text from personal)`)
	if err != nil {
		t.Fatal(err)
	}
	found, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if slices.Sort(found); err != nil || !slices.Equal(found, slices.Sorted(slices.Values(known))) {
		t.Errorf("the schema has %v, but the table in package change and docs/administer/people.md knows %v: %v", found, known, err)
	}
}
