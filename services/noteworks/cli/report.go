package cli

import (
	"context"
	"fmt"
	"strings"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/noteworks/command"
)

// report says what works after a restore, and what does not. It names no person, because the
// operator puts it into an event.
type report struct {
	Lines []string `json:"report,omitempty"`
	// UnusableFactors counts the authenticator apps and passkeys that do not work here.
	UnusableFactors int32 `json:"unusableFactors,omitempty"`
}

// restoredSummary returns the summary of an archive that is now in the workspace.
func (s *session) restoredSummary(ctx context.Context, from *archive.Reader, user service) (summary, error) {
	_, now, err := user.archives.Describe(ctx, s.workspace, "")
	if err != nil {
		return summary{}, fmt.Errorf("the archive is restored, but its report is missing: %w", user.explain(err))
	}
	m := summaryOf(from)
	m.report = reportOf(now.Access, from)
	return m, nil
}

func (s *session) printReport(r report) {
	for _, line := range r.Lines {
		say(s.out, "%s\n", line)
	}
	if r.UnusableFactors > 0 {
		say(s.out, "If somebody cannot sign in, remove their factors:\n\n")
		say(s.out, "  %s reset-password EMAIL --remove-second-factor --workspace %s%s\n",
			s.program, s.workspace, s.dataFlag())
	}
}

// dataFlag repeats --data for a printed command, unless it has its default.
func (s *session) dataFlag() string {
	if s.data == "" || s.data == defaultData {
		return ""
	}
	return " --data '" + strings.ReplaceAll(s.data, "'", `'\''`) + "'"
}

func reportOf(a *archivev1.Access, from *archive.Reader) report {
	if a == nil {
		return report{Lines: []string{
			"The services are too old to say what works again. Check who can sign up, and the links and tokens.",
		}}
	}
	lines := []string{workingLine(a), lostLine(a, from.Manifest.Workspace.NotArchived), rulesLine(a)}
	if len(from.Below(transfer.RulesEntry)) == 0 {
		lines = append(lines, `The archive is older and counts as "by invitation". `+
			"Its rules for second factors and apps are unknown: the owner should check them.")
	}
	return report{Lines: lines, UnusableFactors: a.GetUnusableAuthenticators() + a.GetUnusablePasskeys()}
}

func workingLine(a *archivev1.Access) string {
	return "These work again, even if they were revoked after the backup: " + strings.Join([]string{
		counted(a.GetAccounts(), "account"), counted(a.GetSites(), "site"), counted(a.GetLinks(), "public link"),
		counted(a.GetApiTokens(), "API token"), counted(a.GetInvitations(), "invitation"),
	}, ", ") + "."
}

func lostLine(a *archivev1.Access, had *archive.NotArchived) string {
	scim := "SCIM"
	if n := a.GetPeopleWithoutScim(); n > 0 {
		scim += " (" + counted(n, "account") + ")"
	}
	lost := []string{"webhooks", "connected apps", scim}
	if had != nil {
		lost = []string{counted(had.Webhooks, "webhook"), counted(had.ConnectedApps, "connected app"), scim}
	}
	if n := a.GetUnusableAuthenticators(); n > 0 {
		lost = append(lost, counted(n, "authenticator app")+" (of another SIGNING_KEYS_SECRET)")
	}
	if n := a.GetUnusablePasskeys(); n > 0 {
		lost = append(lost, counted(n, "passkey")+" (of another host name)")
	}
	return "These do not work until they are set up again, if you used them: " + strings.Join(lost, ", ") + "."
}

func rulesLine(a *archivev1.Access) string {
	line := "Sign-up is " + command.Printable(a.GetSignUp()) + "."
	switch {
	case a.GetSignUp() == "provider":
		line = "Sign-up is by invitation, or through an identity provider."
	case a.GetSignUp() == "invitation":
		line = "Sign-up is by invitation."
	case a.GetSignUp() == "open" && a.GetHasEmailDomains():
		line = "Sign-up is open to some domains."
	}
	if a.GetSecondFactorRequired() {
		line += " A second factor is required."
	}
	var forbidden []string
	if a.GetAppsForbidden() {
		forbidden = append(forbidden, "connected apps")
	}
	if a.GetApiTokensForbidden() {
		forbidden = append(forbidden, "API tokens")
	}
	if a.GetPublicLinksForbidden() {
		forbidden = append(forbidden, "sites", "public links")
	}
	if len(forbidden) > 0 {
		line += " Forbidden: " + strings.Join(forbidden, ", ") + "."
	}
	return line
}

// counted returns a number with a noun whose plural ends in s.
func counted(n int32, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
