package server

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/mail"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/crypto/acme"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/noteworks/command"
	"noteworks.dev/services/noteworks/terminal"
)

// Options say where the stack lives and what is in it.
type Options struct {
	// Port of the web app on loopback; 0 takes a free one. Listen replaces it.
	Port int
	// Listen is the address of the web app, such as ":8080"; empty for the port on loopback.
	Listen string
	// URL is the address at which people reach the workspace, such as https://example.org/notes; empty
	// for that of this machine.
	URL string
	// Certificate and Key are the files of a certificate for URL; without them a proxy has to add https.
	Certificate, Key string
	// ACME is the service that issues a certificate for URL: letsencrypt, or the URL of its directory.
	ACME string
	// ACMEContact is the e-mail address of the account there; may be empty.
	ACMEContact string
	// ACMEBinding ties that account to the company's; nil if the service asks for none.
	ACMEBinding *acme.ExternalAccountBinding
	// ACMEClient connects to it; nil for the default.
	ACMEClient *http.Client
	// Data is the directory that keeps everything; made if missing.
	Data string
	// Backups is the folder or s3:// URL for the daily archives. If it is empty, there are none, and no dump before an
	// upgrade.
	Backups string
	// BackupTicks replaces the clock of the daily backup, which looks for work at each tick. Only tests set it.
	BackupTicks <-chan time.Time
	// Web is the built web app.
	Web string
	// Workspaces are applied at start; `default` always is.
	Workspaces []Workspace
	// Owner is the first owner of the default workspace; nil for owner@noteworks.example.
	Owner *mail.Address
	// Title names the default workspace, also at later starts.
	Title string
	// SignUp says who can join each workspace; nil leaves the choice to its owner.
	SignUp *workspacev1.Policy
	// SearchLanguages are those of each workspace; none for the default.
	SearchLanguages []string
	// Demo fills the default workspace with samples, if it is new.
	Demo bool
	// Now is the clock of the services in this process; nil means time.Now. Only tests set it.
	Now func() time.Time
	// JobPollInterval is how often the services in this process read idle job queues. Only tests set it.
	JobPollInterval time.Duration
	// NATSPort is the port of the embedded NATS server; 0 takes a free one. Only tests set it.
	NATSPort int
	// CheapPasswords makes the user service in this process hash fast and worthlessly. Only tests set it.
	CheapPasswords bool
	// Launch starts one service with its settings and returns how to stop it; nil starts it in this process.
	// Tests start the service's own program instead.
	Launch func(ctx context.Context, service string, settings map[string]string) (func(context.Context) error, error)
}

// Workspace is one to apply at start.
type Workspace struct {
	Slug, Title string
}

// Command returns the command serve. lookup provides the environment.
func Command(lookup config.LookupFunc) *cobra.Command {
	c := &cobra.Command{Use: "serve", Short: "start the server, until Ctrl-C", GroupID: command.ForAdministrators, Args: cobra.NoArgs}
	options := addFlags(c.Flags(), lookup)
	c.RunE = func(c *cobra.Command, _ []string) error {
		o, err := options()
		if err != nil {
			return command.Misused("%w", err)
		}
		return run(c.Context(), o, lookup, c.OutOrStdout(), c.ErrOrStderr())
	}
	return c
}

// addFlags defines the options in f. The result returns them, checked, after f has been parsed.
func addFlags(f *pflag.FlagSet, lookup config.LookupFunc) func() (Options, error) {
	o := Options{Workspaces: []Workspace{{Slug: defaultSlug, Title: "Noteworks"}}}
	f.IntVar(&o.Port, "port", 8080, "port of the web app; 0 takes a free one")
	setting := func(name string) string { v, _ := lookup(name); return v }
	f.StringVar(&o.Listen, "listen", setting("NOTEWORKS_LISTEN"), "address to listen on, such as :8080 or 192.168.1.5:8080; by default only this machine can connect (NOTEWORKS_LISTEN)")
	f.StringVar(&o.URL, "url", setting("NOTEWORKS_URL"), "public URL, such as https://notes.example.org or https://example.org/notes (NOTEWORKS_URL)")
	f.StringVar(&o.Certificate, "cert", setting("NOTEWORKS_CERT"), "file with the certificate for --url, to serve https without a proxy; it is read again when it changes (NOTEWORKS_CERT)")
	f.StringVar(&o.Key, "key", setting("NOTEWORKS_KEY"), "file with the certificate's key (NOTEWORKS_KEY)")
	f.StringVar(&o.ACME, "acme", setting("NOTEWORKS_ACME"), "get and renew the certificate for --url from letsencrypt, whose terms you accept, or from the ACME service with this directory, such as https://ca.example.org/acme/directory (NOTEWORKS_ACME)")
	f.StringVar(&o.ACMEContact, "acme-contact", setting("NOTEWORKS_ACME_CONTACT"), "e-mail address for the account at the ACME service (NOTEWORKS_ACME_CONTACT)")
	keyID := f.String("acme-key-id", setting("NOTEWORKS_ACME_KEY_ID"), "key id for an ACME service that requires an external account binding; its HMAC key goes into NOTEWORKS_ACME_HMAC_KEY (NOTEWORKS_ACME_KEY_ID)")
	owner := f.String("owner", setting("NOTEWORKS_OWNER"), "the first owner, as ann@example.org or 'Ann Lee <ann@example.org>'; only for a new data directory (NOTEWORKS_OWNER)")
	f.StringVar(&o.Title, "title", setting("NOTEWORKS_TITLE"), "name of the workspace (NOTEWORKS_TITLE)")
	signUp := f.String("sign-up", setting("NOTEWORKS_SIGN_UP"), "who can join: open, invitation, closed, or domains such as example.org,example.com; without it the owner chooses, and a new data directory with --listen or --url begins with invitation (NOTEWORKS_SIGN_UP)")
	languages := f.String("search-languages", setting("NOTEWORKS_SEARCH_LANGUAGES"), "up to three languages whose word forms the search finds, such as fr,en; without it en,de (NOTEWORKS_SEARCH_LANGUAGES)")
	f.BoolVar(&o.Demo, "demo", false, "fill a new workspace with sample notes and a second account")
	f.StringVar(&o.Data, "data", "data", "data directory")
	backups := f.String("backups", setting("NOTEWORKS_BACKUPS"),
		"folder or s3:// URL for the daily backups, or off; by default in the data directory (NOTEWORKS_BACKUPS)")
	f.StringVar(&o.Web, "web", terminal.WebDir(), "directory of the built web app")
	f.Func("workspace", "one more workspace, as `SLUG` or SLUG=TITLE; its address is http://SLUG.localhost:PORT (may be repeated)", func(s string) error {
		slug, title, _ := strings.Cut(s, "=")
		if slug == "" {
			return errors.New("the slug is missing")
		}
		if slug == defaultSlug {
			o.Title = title
			return nil
		}
		o.Workspaces = append(o.Workspaces, Workspace{Slug: slug, Title: title})
		return nil
	})
	return func() (_ Options, err error) {
		o.URL = strings.TrimSuffix(o.URL, "/")
		if *owner != "" {
			if o.Owner, err = mail.ParseAddress(*owner); err != nil {
				return o, fmt.Errorf("--owner %q: it should be an e-mail address such as ann@example.org", *owner)
			}
		}
		o.SearchLanguages = strings.Fields(strings.ToLower(strings.ReplaceAll(*languages, ",", " ")))
		if o.SignUp, err = parseSignUp(*signUp); err != nil {
			return o, err
		}
		if o.Backups, err = parseBackups(*backups, o.Data); err != nil {
			return o, err
		}
		if o.ACMEBinding, err = parseBinding(*keyID, setting("NOTEWORKS_ACME_HMAC_KEY")); err != nil {
			return o, err
		}
		return o, o.check()
	}
}

// parseSignUp also takes the spellings of a NoteWorkspace. The user service checks domains.
func parseSignUp(value string) (*workspacev1.Policy, error) {
	switch value = strings.ToLower(strings.TrimSpace(value)); {
	case value == "":
		return nil, nil
	case value == "open":
		return &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_OPEN}, nil
	case value == "invitation", value == "invite":
		return &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_INVITATION}, nil
	case value == "closed":
		return &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_CLOSED}, nil
	case strings.Contains(value, "."):
		domains := strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == ' ' })
		return &workspacev1.Policy{SignUp: workspacev1.SignUp_SIGN_UP_OPEN, EmailDomains: domains}, nil
	}
	return nil, fmt.Errorf("--sign-up %q: it should be open, invitation, closed, or domains such as example.org,example.com", value)
}

// public reports whether other machines are meant to reach the program.
func (o *Options) public() bool { return o.Listen != "" || o.URL != "" }

// check returns an error that names the option that cannot work.
func (o *Options) check() error {
	if _, _, err := net.SplitHostPort(o.Listen); o.Listen != "" && err != nil {
		return fmt.Errorf("--listen %q: it should be an address such as :8080 or 192.168.1.5:8080", o.Listen)
	}
	if _, _, reached := httpserver.SplitAddress(o.URL); o.URL != "" && !reached {
		return fmt.Errorf("--url %q: it should be an address such as https://notes.example.org or https://example.org/notes; the path cannot begin with /api, /assets or /p", o.URL)
	}
	if (o.Certificate == "") != (o.Key == "") || o.Certificate != "" && !strings.HasPrefix(o.URL, "https://") {
		return errors.New("--cert needs --key, and the certificate's address as --url https://…")
	}
	if err := o.checkACME(); err != nil {
		return err
	}
	if o.URL != "" && len(o.Workspaces) > 1 {
		return errors.New("--url is for a single workspace: with --workspace, each is at its own name below localhost")
	}
	if o.Port < 0 || o.Port > 65535 {
		return fmt.Errorf("--port %d: a port is a number from 0 to 65535", o.Port)
	}
	return nil
}

func (o *Options) checkACME() error {
	if o.ACME != "" && (o.Certificate != "" || !strings.HasPrefix(o.URL, "https://") || o.ACME != letsEncrypt && !strings.HasPrefix(o.ACME, "https://")) {
		return fmt.Errorf("--acme %q: it should be letsencrypt or a URL, with the certificate's address as --url https://… and without --cert", o.ACME)
	}
	if o.ACME == "" && (o.ACMEContact != "" || o.ACMEBinding != nil) {
		return errors.New("--acme-contact and --acme-key-id need --acme")
	}
	if address, err := mail.ParseAddress(o.ACMEContact); o.ACMEContact != "" && (err != nil || address.Address != o.ACMEContact) {
		return fmt.Errorf("--acme-contact %q: it should be an e-mail address such as admin@example.org", o.ACMEContact)
	}
	return nil
}
