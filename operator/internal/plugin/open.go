package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"

	"noteworks.dev/operator/api/v1alpha1"
)

func (p *plugin) open() *cobra.Command {
	return p.command("open NAME", "Print a workspace's URL and how to sign in", cobra.ExactArgs(1), func(ctx context.Context, args []string) error {
		ws, err := p.workspace(ctx, args[0])
		switch {
		case absent(err):
			return errors.New(explain(err) + "\nFor a workspace of the chart's values, `helm get notes RELEASE` says how to open it.")
		case err != nil:
			return err
		case !meta.IsStatusConditionTrue(ws.Status.Conditions, v1alpha1.ConditionReady):
			return fmt.Errorf("the workspace %s is not ready: see `%s status %[1]s`", ws.Name, program)
		}
		say(p.out, "%s\n\n", ws.Status.URL)
		p.printForward(ctx, ws)
		p.printSignIn(ws)
		return nil
	})
}

// printForward prints the port-forward for an address on the caller's own machine.
func (p *plugin) printForward(ctx context.Context, ws *v1alpha1.NoteWorkspace) {
	u, err := url.Parse(ws.Status.URL)
	if err != nil || !strings.HasSuffix(u.Hostname(), ".localhost") {
		return
	}
	s, err := p.stackOf(ctx, ws)
	if err != nil || s.running("gateway") == nil {
		say(p.out, "The address needs a port-forward to the gateway.\n")
		return
	}
	say(p.out, "The cluster of kind-config.yaml with Tilt serves this address. On another one, it needs:\n  kubectl port-forward --namespace %s pod/%s %s:http\n",
		s.namespace, s.running("gateway").Name, cmp.Or(u.Port(), "80"))
}

func (p *plugin) printSignIn(ws *v1alpha1.NoteWorkspace) {
	owner := cmp.Or(ws.Status.OwnerEmail, ws.Spec.Owner.Email)
	if oidc := ws.Spec.SignIn.OIDC; oidc != nil {
		say(p.out, "People sign in with %s.\n", oidc.Issuer)
	}
	if ws.Spec.SignIn.Password == v1alpha1.PasswordDisabled {
		say(p.out, "Passwords are disabled. The owner is %s at the identity provider.\n", owner)
		return
	}
	if ws.Status.OwnerSecret == "" {
		say(p.out, "The owner signs in as %s, with the password that they had before.\n", owner)
	} else {
		say(p.out, "The owner signs in as %s. The first password of the first owner:\n"+
			"  kubectl get secret --namespace %s %s -o jsonpath='{.data.password}' | base64 -d\n",
			owner, ws.Namespace, ws.Status.OwnerSecret)
	}
	say(p.out, "For a forgotten password:\n  %s reset-password %s --namespace %s --workspace %s\n", program, owner, ws.Namespace, ws.Name)
}
