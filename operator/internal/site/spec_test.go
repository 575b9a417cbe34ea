package site

import (
	"testing"

	"noteworks.dev/operator/api/v1alpha1"
	workspacev1 "noteworks.dev/services/api/gen/workspace/v1"
)

func TestTheDefaultForSignUpIsACeiling(t *testing.T) {
	t.Parallel()
	const (
		open   = workspacev1.SignUp_SIGN_UP_OPEN
		invite = workspacev1.SignUp_SIGN_UP_INVITATION
		closed = workspacev1.SignUp_SIGN_UP_CLOSED
	)
	for name, c := range map[string]struct {
		byDefault, inSpec   v1alpha1.SignUp
		has, hasCeiling     workspacev1.SignUp
		isFixed             bool
		wants, wantsCeiling workspacev1.SignUp
		fits                bool
	}{
		"it is enforced":      {byDefault: "Invite", has: open, wants: invite, wantsCeiling: invite},
		"Open limits nothing": {byDefault: "Open", has: closed, fits: true},
		"the spec goes first": {byDefault: "Invite", inSpec: "Open", has: invite, hasCeiling: invite, wants: open},
		"it can be removed":   {has: invite, hasCeiling: invite},
		"a stricter choice fits": {
			byDefault: "Invite", has: closed, hasCeiling: invite, wants: closed, wantsCeiling: invite, fits: true,
		},
		"it replaces the fixed rule of an earlier operator": {
			byDefault: "Invite", has: invite, isFixed: true, wants: invite, wantsCeiling: invite,
		},
	} {
		have := &workspacev1.Workspace{
			Policy:      &workspacev1.Policy{SignUp: c.has, SignUpCeiling: c.hasCeiling},
			SignUpFixed: &c.isFixed,
		}
		spec := &v1alpha1.NoteWorkspaceSpec{Access: v1alpha1.Access{SignUp: c.inSpec}}
		want := Sites{SignUpCeiling: c.byDefault}.policyOf(spec, have.GetPolicy())
		fits := sameAccess(have, want)
		if want.GetSignUp() != c.wants || want.GetSignUpCeiling() != c.wantsCeiling || fits != c.fits {
			t.Errorf("%s: the policy is %v; it fits: %t", name, want, fits)
		}
	}
}
