package postgres_test

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/archive"
	"noteworks.dev/services/user/internal/mail"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

func proceed() error { return nil }

// archiveOf returns a workspace's entries with other rules, or without any if rules is empty.
func (w *world) archiveOf(t *testing.T, id tenant.ID, rules string) *entries {
	t.Helper()
	all := &entries{}
	of := transfer.Request{Workspace: string(id)}
	if err := (archive.Part{DB: w.data}).Dump(t.Context(), of, proceed, all); err != nil {
		t.Fatal(err)
	}
	i := slices.Index(all.names, transfer.RulesEntry)
	all.contents[i] = bytes.NewBufferString(rules)
	if rules == "" {
		all.names, all.contents = slices.Delete(all.names, i, i+1), slices.Delete(all.contents, i, i+1)
	}
	return all
}

func TestARestoreKeepsTheStricterRuleForJoining(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.workspaces.Local = false
	from, part := w.apply(t, "from"), archive.Part{DB: w.data, Workspaces: w.workspaces}
	at := func(domains ...string) admission.Rules {
		return admission.Rules{SignUp: admission.Open, EmailDomains: domains}
	}
	open, invited := at(), admission.Rules{SignUp: admission.Invited}
	closed := admission.Rules{SignUp: admission.Closed}
	const (
		wasOpen, wasClosed = `{"sign_up":"anybody"}`, `{"sign_up":"closed"}`
		hadNoChoice        = `{"sign_up":"open"}`
		hadDomains         = `{"sign_up":"open","email_domains":["a.org","b.org"]}`
	)
	for slug, c := range map[string]struct {
		archived string
		chosen   admission.Rules // zero in a recovery, whose target has no owner
		enforced workspace.Policy
		want     admission.Rules
	}{
		"both-open":         {archived: wasOpen, chosen: open, want: open},
		"no-choice":         {archived: hadNoChoice, chosen: open, want: admission.Rules{SignUp: admission.Unchosen}},
		"no-choice-domains": {archived: hadNoChoice, chosen: at("c.org"), want: at("c.org")},
		"provider-domains":  {archived: `{"sign_up":"provider"}`, chosen: at("c.org"), want: invited},
		"archive-closed":    {archived: wasClosed, chosen: invited, want: closed},
		"target-closed":     {archived: wasOpen, chosen: closed, want: closed},
		"archive-domains":   {archived: hadDomains, chosen: open, want: at("a.org", "b.org")},
		"target-domains":    {archived: wasOpen, chosen: at("c.org"), want: at("c.org")},
		"common-domains":    {archived: hadDomains, chosen: at("b.org", "c.org"), want: at("b.org")},
		"other-domains":     {archived: hadDomains, chosen: at("c.org"), want: invited},
		"older-archive":     {chosen: open, want: invited},
		"older-into-closed": {chosen: closed, want: closed},
		"recovery":          {archived: wasOpen, want: open},
		"older-recovery":    {want: invited},
		"enforced":          {wasClosed, open, workspace.Policy{Admission: open}, open},
		"ceiling":           {archived: wasOpen, enforced: workspace.Policy{SignUpCeiling: "closed"}, want: closed},
	} {
		spec := specOf(postgres.NewID[tenant.ID](), slug)
		if c.chosen.SignUp == "" {
			spec.NewID, spec.BeginsByInvitation = spec.ID, true
			spec.OwnerRules = &workspacev1.OwnerRules{SignUp: "open"} // as for a workspace whose data is lost
		}
		_, err := w.workspaces.Apply(t.Context(), spec)
		if err == nil && c.chosen.SignUp != "" {
			_, err = w.workspaces.ChooseAdmission(t.Context(), w.ownerOf(t, spec.ID), c.chosen)
		}
		spec.Policy = c.enforced
		if _, failed := w.workspaces.Apply(t.Context(), spec); err != nil || failed != nil {
			t.Fatal(slug, err, failed)
		}
		target := transfer.Target{Workspace: string(spec.ID)}
		err = part.Load(t.Context(), target, w.archiveOf(t, from, c.archived), proceed)
		if err != nil {
			t.Fatal(slug, err)
		}
		got, err := w.workspaces.Get(t.Context(), spec.ID)
		if err != nil || !got.Policy.Admission.Same(c.want) || got.AdmissionFixed != (slug == "enforced") {
			t.Errorf("%s: %+v, fixed %t, %v; want %+v", slug, got.Policy.Admission, got.AdmissionFixed, err, c.want)
		}
		got, err = w.workspaces.Apply(t.Context(), spec)
		if err != nil || !got.Policy.Admission.Same(c.want) {
			t.Errorf("%s, applied again: %+v, %v; want %+v", slug, got.Policy.Admission, err, c.want)
		}
	}
}

func TestARestoreKeepsTheTargetsRulesForFactorsAndApps(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	from, to, part := w.apply(t, "from"), w.apply(t, "to"), archive.Part{DB: w.data, Workspaces: w.workspaces}
	w.db.Exec(t, "update workspaces set second_factor = true, apps_forbidden = true where id = $1", to)
	lax := w.archiveOf(t, from, `{"sign_up":"open"}`)
	if err := part.Load(t.Context(), transfer.Target{Workspace: string(to)}, lax, proceed); err != nil {
		t.Fatal(err)
	}
	if w.db.Count(t, "select count(*) from workspaces where id = $1 and second_factor and apps_forbidden", to) != 1 {
		t.Error("the archive has lifted a rule")
	}
}

func TestARecoveryKeepsRulesThatWereMadeStricterAfterTheBackup(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	from, part := w.apply(t, "from"), archive.Part{DB: w.data, Workspaces: w.workspaces}
	spec := specOf(postgres.NewID[tenant.ID](), "target")
	spec.NewID = spec.ID
	spec.OwnerRules = &workspacev1.OwnerRules{SignUp: "closed", SecondFactor: true, AppsForbidden: true}
	if _, err := w.workspaces.Apply(t.Context(), spec); err != nil {
		t.Fatal(err)
	}
	lax := w.archiveOf(t, from, `{"sign_up":"open"}`)
	if err := part.Load(t.Context(), transfer.Target{Workspace: string(spec.ID)}, lax, proceed); err != nil {
		t.Fatal(err)
	}
	recovered, err := w.workspaces.Get(t.Context(), spec.ID)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := w.workspaces.OwnerRules(t.Context(), recovered); !proto.Equal(got, spec.OwnerRules) {
		t.Errorf("the rules are %v: %v", got, err)
	}
}

func TestAnArchiveHasTheSignUpThatTheAdministratorEnforces(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	spec := specOf(postgres.NewID[tenant.ID](), "enforced")
	spec.Policy.Admission.SignUp = admission.Closed
	if _, err := w.workspaces.Apply(t.Context(), spec); err != nil {
		t.Fatal(err)
	}
	all := &entries{}
	of := transfer.Request{Workspace: string(spec.ID)}
	if err := (archive.Part{DB: w.data}).Dump(t.Context(), of, proceed, all); err != nil {
		t.Fatal(err)
	}
	rules := all.contents[slices.Index(all.names, transfer.RulesEntry)].String()
	if !strings.Contains(rules, `"sign_up":"closed"`) {
		t.Errorf("the rules are %s", rules)
	}
}

func TestAnArchiveWithRulesThatCannotBeReadIsRefused(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	from, to, part := w.apply(t, "from"), w.apply(t, "to"), archive.Part{DB: w.data, Workspaces: w.workspaces}
	for _, rules := range []string{"{", "{}", `{"sign_up":"later"}`, `{"sign_up":"open","guests_forbidden":true}`} {
		err := part.Load(t.Context(), transfer.Target{Workspace: string(to)}, w.archiveOf(t, from, rules), proceed)
		if errs.CodeOf(err) != "invalid-archive" {
			t.Errorf("%s: %v", rules, err)
		}
	}
}

func TestRestoredPeopleGetRemindersBeforeTheySignIn(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.workspaces.Base = "example.org"
	from := w.apply(t, "from")
	olga := w.ownerOf(t, from).ID
	for slug, c := range map[string]struct {
		publicURL, base          string
		isRecovery, forbidsLinks bool
		link                     string
	}{
		"restored":  {link: "https://restored.example.org/inbox"},
		"machine":   {publicURL: "https://example.com/notes", link: "https://example.com/notes/inbox"},
		"recovered": {isRecovery: true, forbidsLinks: true, link: "https://recovered.example.org/inbox"},
		"drill":     {forbidsLinks: true},
		"local":     {base: "localhost", link: "http://local.localhost:9000/inbox"},
	} {
		w.workspaces.Base = cmp.Or(c.base, "example.org")
		spec := specOf(postgres.NewID[tenant.ID](), slug)
		spec.Policy.PublicLinksForbidden = c.forbidsLinks
		if c.isRecovery {
			spec.NewID = spec.ID
		}
		if _, err := w.workspaces.Apply(t.Context(), spec); err != nil {
			t.Fatal(err)
		}
		part := archive.Part{DB: w.data, Workspaces: w.workspaces, PublicURL: c.publicURL, LocalPort: "9000"}
		err := part.Load(t.Context(), transfer.Target{Workspace: string(spec.ID)}, w.archiveOf(t, from, ""), proceed)
		if err != nil {
			t.Fatal(err)
		}
		var texts []string // without a key, the database has them in plain text
		err = w.data.In(t.Context(), spec.ID, func(tx *gorm.DB) error {
			if err := mail.Remind(tx, w.data, spec.ID, olga, 2, mail.Post.Unread); err != nil {
				return err
			}
			return tx.Raw("select encode(body, 'escape') from mail where own(workspace_id)").Scan(&texts).Error
		})
		text := strings.Join(texts, "")
		if err != nil || !strings.Contains(text, c.link) || c.link == "" && text != "" {
			t.Errorf("%s: the e-mails are %q, want the link %q: %v", slug, texts, c.link, err)
		}
	}
}
