package server_test

import (
	"io"
	"strings"
	"testing"

	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/noteworks/server"
)

func TestOptionsThatCannotWorkAreRefusedWithTheirName(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		args, want string
	}{
		"a port out of range":       {"--port 70000", "--port 70000"},
		"an address without a port": {"--listen 192.168.1.5", "--listen"},
		"a URL with a query":        {"--url https://example.com/notes?a=b", "--url"},
		"a path of our own":         {"--url https://example.com/api", "/api"},
		"a URL for two workspaces":  {"--url https://notes.example.com --workspace sales", "--url"},
		"a certificate without key": {"--url https://notes.example.com --cert x", "--key"},
		"a certificate without URL": {"--cert x --key y", "--url"},
		"ACME without URL":          {"--acme letsencrypt", "--url"},
		"ACME and a certificate":    {"--url https://notes.example.com --cert x --key y --acme letsencrypt", "--cert"},
		"a key id without its key":  {"--url https://notes.example.com --acme letsencrypt --acme-key-id x", "NOTEWORKS_ACME_HMAC_KEY"},
		"a contact without ACME":    {"--acme-contact admin@example.org", "need --acme"},
		"a contact that is none":    {"--url https://notes.example.com --acme letsencrypt --acme-contact admin", "--acme-contact"},
		"an unknown ACME service":   {"--url https://notes.example.com --acme x", "--acme"},
		"a workspace without slug":  {"--workspace =Sales", "slug"},
		"an owner without address":  {"--owner Ann", "--owner"},
		"an unknown way to join":    {"--sign-up friends", "--sign-up"},
		"backups at a web address":  {"--backups https://example.org", "--backups"},
		"a word":                    {"start", `"start"`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			serve := server.Command(config.Map(nil))
			serve.SetArgs(append(strings.Fields(c.args), "--data", t.TempDir()))
			serve.SetOut(io.Discard)
			serve.SetErr(io.Discard)
			if err := serve.ExecuteContext(t.Context()); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("the error is %v", err)
			}
		})
	}
}
