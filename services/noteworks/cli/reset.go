package cli

import (
	"cmp"
	"context"
	"net/url"
	"strings"

	"connectrpc.com/connect"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"

	"github.com/spf13/pflag"

	"noteworks.dev/services/noteworks/command"
)

func resetFlags(o *options, f *pflag.FlagSet) {
	workspaceFlag(o, f)
	f.BoolVar(&o.removeFactor, "remove-second-factor", false, "also remove the person's passkeys, apps and recovery codes")
	f.StringVar(&o.url, "url", "", "public URL of the workspace, if the link shows a wrong one")
}

// resetPassword asks the user service, which is the one that knows this call.
func resetPassword(ctx context.Context, s *session) error {
	if len(s.words) != 1 {
		return command.Misused("name one e-mail address: %s reset-password ann@example.org", s.program)
	}
	if u, err := url.Parse(s.url); s.url != "" && (err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "") {
		return command.Misused("--url %q: it should be the address of the workspace, such as https://team.example.org", s.url)
	}
	made, err := askOne(s, func(t target) (*adminv1.PasswordResetLink, error) {
		return message(t.people.AllowPasswordReset(ctx, connect.NewRequest(&adminv1.AllowPasswordResetRequest{
			Workspace: s.workspace, Email: s.words[0], RemoveSecondFactor: s.removeFactor,
		})))
	})
	if err != nil {
		return err
	}
	link := strings.TrimSuffix(cmp.Or(s.url, made.GetPublicUrl(), s.localURLs[s.workspace], usualURL(made.GetHost())), "/") + made.GetPath()
	if s.format == "json" {
		return indented(s.out, map[string]any{"url": link, "expiresAt": made.GetExpiresAt().AsTime(), "factorsRemoved": made.GetFactorsRemoved()})
	}
	if s.removeFactor {
		say(s.out, "Passkeys and apps removed: %d.\n", made.GetFactorsRemoved())
	}
	say(s.out, "With this link, %s can choose a new password once, until %s:\n\n  %s\n", command.Printable(s.words[0]), clock(made.GetExpiresAt()), link)
	return nil
}

// usualURL returns the address of a workspace on a cluster: by https, or by the chart's port-forward.
func usualURL(host string) string {
	if strings.HasSuffix("."+host, ".localhost") {
		return "http://" + host + ":8080"
	}
	return "https://" + host
}
