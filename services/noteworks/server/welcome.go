package server

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/mdp/qrterminal/v3"
	"golang.org/x/term"

	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

// welcome prints the app's address and how to sign in. Programs also read the fields URL, E-mail and
// Password: see test/local.
func (s *Server) welcome(out io.Writer) {
	say(out, "\nNoteworks is running.\n")
	for _, w := range s.applied {
		_, _ = fmt.Fprintf(out, "  URL       %s\n  E-mail    %s\n  %s\n  Sign-up   %s\n\n",
			s.url(w.GetSlug()), w.owner.GetEmail(), s.howToSignIn(w), whoCanJoin(w, isSet(s.lookup, "OIDC_ISSUER")))
	}
	if s.demoHint != "" {
		say(out, s.demoHint+"\n")
	}
	if named := s.options.Owner; named != nil && !strings.EqualFold(named.Address, s.applied[0].owner.GetEmail()) {
		say(out, "--owner changes nothing: this data directory has its owner already.\n")
	}
	if urls := s.door().urls; len(urls) > 0 {
		_, _ = fmt.Fprintf(out, "Others reach it at %s.\n\n", strings.Join(urls, ", "))
		if terminal, is := out.(*os.File); is && term.IsTerminal(int(terminal.Fd())) {
			qrterminal.GenerateHalfBlock(urls[0], qrterminal.L, out) // for phones
		}
	}
	ops := s.operations()
	_, _ = fmt.Fprintf(out, "Metrics (/metrics) and health (/readyz) are at %s (user), %s (note) and %s (gateway).\n", ops["user"], ops["note"], ops["gateway"])
	_, _ = fmt.Fprintf(out, "The owners' first passwords are kept in %s. Ctrl-C stops everything; the data stays in %s.\n",
		filepath.Join(s.options.Data, secretsFile), s.options.Data)
	for _, line := range append(outside(s.options.Data, s.lookup), s.aboutBackups()) {
		say(out, line)
	}
}

// howToSignIn returns the first password only while it works.
func (s *Server) howToSignIn(w applied) string {
	switch {
	case w.owner.GetPasswordWorks():
		return "Password  " + s.secrets.Workspaces[w.GetSlug()].Password
	case !w.owner.GetPasswordSignIn():
		return "Sign-in   with the identity provider"
	}
	command := s.resetCommand(w.GetSlug(), w.owner.GetEmail())
	return "Sign-in   with the owner's own password; if it is forgotten: " + command
}

func (s *Server) resetCommand(slug, email string) string {
	command := fmt.Sprintf("%s reset-password --data %q", os.Args[0], s.options.Data)
	if slug != defaultSlug {
		command += " --workspace " + slug
	}
	return command + " " + email
}

func whoCanJoin(w applied, hasProvider bool) string {
	who := "anybody who reaches it"
	switch policy := w.GetPolicy(); {
	case policy.GetSignUp() == workspacev1.SignUp_SIGN_UP_CLOSED:
		who = "nobody"
	case w.GetSignUpWasOpen():
		who = "by invitation now, because other machines can reach it"
	case policy.GetSignUp() == workspacev1.SignUp_SIGN_UP_INVITATION:
		who = "by invitation, from the page People"
	case len(policy.GetEmailDomains()) > 0:
		who = "verified addresses at " + strings.Join(policy.GetEmailDomains(), ", ")
	}
	if w.GetPolicy().GetProviderAdmits() && hasProvider {
		who += "; the identity provider's people need none"
	}
	if w.GetSignUpFixed() {
		return who + " (set by --sign-up)"
	}
	return who + " (the owner can change this in Settings)"
}
