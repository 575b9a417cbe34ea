package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"strings"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/event"
	"noteworks.dev/services/internal/migration"
	"noteworks.dev/services/internal/outbox"
	"noteworks.dev/services/internal/pg"
	"noteworks.dev/services/internal/program"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/admission"
	"noteworks.dev/services/user/internal/argon2id"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/postgres"
	"noteworks.dev/services/user/internal/tenant"
	"noteworks.dev/services/user/internal/workspace"
)

// DefaultWorkspace is the id of the workspace at a host without a slug, for installations that do
// not choose ids.
const DefaultWorkspace = "00000000-0000-7000-8000-000000000001"

// applying holds the settings of the command apply-workspaces.
type applying struct {
	Database pg.Config
	// Required by `apply-workspaces`: a JSON list such as `[{"slug":"team","title":"Our
	// team","owner":{"email":"ann@example.org","name":"Ann"}}]`; `signUp` and `emailDomains` are [as in a
	// NoteWorkspace](../operate/workspaces.md#limits). Default: none. Single binary: `--workspace`.
	Workspaces string `env:"WORKSPACES,required" should:"a JSON list such as [{\"slug\":\"team\",\"owner\":{\"email\":\"ann@example.org\"}}]"`
	// Required by `apply-workspaces`: a directory with a file for each slug, which holds the owner's first
	// password. Default: none.
	Passwords string `env:"WORKSPACE_PASSWORDS_DIR,required" should:"the directory of the owners' first passwords, a file for each slug"`
	AuditLog  bool   `env:"AUDIT_LOG" envDefault:"true"`

	wanted []wantedWorkspace
}

type wantedWorkspace struct {
	Slug  string `json:"slug"`
	Title string `json:"title"`
	// SignUp and EmailDomains are as in a NoteWorkspace. Without both, the owner chooses.
	SignUp       string   `json:"signUp"`
	EmailDomains []string `json:"emailDomains"`
	Owner        struct {
		Email string `json:"email"`
		Name  string `json:"name"`
	} `json:"owner"`
}

// Validate parses the list. config.Load calls it.
func (a *applying) Validate() error {
	if a.Workspaces == "" {
		return nil // config.Load reports a missing value
	}
	list := json.NewDecoder(strings.NewReader(a.Workspaces))
	list.DisallowUnknownFields()
	if err := list.Decode(&a.wanted); err != nil {
		return &config.SettingError{
			Name: "WORKSPACES", Problem: "cannot be read (" + err.Error() + ")",
			Should: `a JSON list such as [{"slug":"team","owner":{"email":"ann@example.org"}}]`,
		}
	}
	return nil
}

// applyWorkspaces returns the command that creates or updates the configured workspaces and exits,
// for installations without an operator. It needs only the database, with the service's own role,
// and waits for it and its schema until ctx ends. The relay of a running service publishes the
// events.
func applyWorkspaces() program.Command {
	return program.Command{
		Name:    "apply-workspaces",
		Summary: "create the workspaces of WORKSPACES that are missing, set their titles and sign-up rules, and exit",
		Run:     runApply,
	}
}

func runApply(ctx context.Context, lookup config.LookupFunc, logs io.Writer) (err error) {
	set, err := config.Load[applying](lookup)
	if err != nil {
		return err
	}
	tel, err := telemetry.New(ctx, name, lookup, logs)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, tel.Shutdown(context.WithoutCancel(ctx))) }()
	set.Database.Schema = postgres.Schema()
	db, err := pg.Open(ctx, set.Database, tel)
	if err != nil {
		return err
	}
	defer db.Close()
	if err := migration.Await(ctx, db, program.NewWaiting(tel.Log).For, Migrations()...); err != nil {
		return err
	}
	events := outbox.New(db, nil, outbox.Config{Stream: event.StreamUser, Source: name}, tel)
	hasher := argon2id.New(argon2id.Default(), argon2id.Limits{Parallel: 1, Queue: 1})
	data := &postgres.DB{DB: db, Outbox: events, Now: precise(nil)}
	if set.AuditLog {
		data.AuditLog = tel.Log
	}
	workspaces := &workspace.Workspaces{DB: data, Hasher: hasher}
	for _, w := range set.wanted {
		if err := applyOne(ctx, workspaces, set.Passwords, w, tel); err != nil {
			return fmt.Errorf("workspace %s: %w", w.Slug, err)
		}
	}
	return nil
}

func applyOne(ctx context.Context, workspaces *workspace.Workspaces, passwords string, w wantedWorkspace, tel *telemetry.Telemetry) error {
	slug, err := workspace.ParseSlug(w.Slug) // validated before it becomes part of a file name
	if err != nil {
		return explain(err)
	}
	password, err := config.ReadFile(filepath.Join(passwords, string(slug)))
	if err != nil {
		return fmt.Errorf("the owner's first password: %w", err)
	}
	signUp, known := map[string]admission.SignUp{"": "", "Open": admission.Open, "Invite": admission.Invited, "Closed": admission.Closed}[w.SignUp]
	if !known {
		return fmt.Errorf("signUp: %q should be Open, Invite or Closed", w.SignUp)
	}
	applied, err := workspaces.Apply(ctx, workspace.Spec{
		ID: idOf(slug), Slug: w.Slug, Title: w.Title, Policy: workspace.Policy{Admission: admission.Rules{SignUp: signUp, EmailDomains: w.EmailDomains}},
		Owner: &person.Registration{Email: w.Owner.Email, Name: w.Owner.Name, Password: password.Reveal(), PasswordField: "password"},
	})
	if errors.Is(err, workspace.ErrSlugTaken) { // by a workspace that was created with another id
		tel.Log.WarnContext(ctx, "workspace not changed: another one has its slug", slog.String("slug", w.Slug))
		return nil
	}
	if err != nil {
		return explain(err)
	}
	tel.Log.InfoContext(ctx, "workspace applied", telemetry.WorkspaceID(applied.ID))
	return nil
}

// explain adds the name of the invalid field to the error.
func explain(err error) error {
	if field := errs.As(err).Field; field != "" {
		return fmt.Errorf("%s: %w", field, err)
	}
	return err
}

// idOf derives an id from the slug, so that the command can run repeatedly without stored state.
func idOf(slug workspace.Slug) tenant.ID {
	if slug == workspace.DefaultSlug {
		return DefaultWorkspace
	}
	space := uuid.NewSHA1(uuid.NameSpaceDNS, []byte("noteworks.dev"))
	return tenant.ID(uuid.NewSHA1(space, []byte(slug)).String())
}
