package plugin

import (
	"io"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"noteworks.dev/operator/api/v1alpha1"
	dedicated "noteworks.dev/operator/internal/stack"
)

// risk is a setting that works, and that few administrators want.
type risk struct {
	applies    func(*v1alpha1.NoteWorkspace) bool
	what, todo string
}

func risks(stacks []*stack) []risk {
	return []risk{
		{
			isOpenToStrangers, "anybody who finds the address can sign up",
			"set spec.access.signUp, or the operator's value defaults.signUp, to Invite",
		},
		{
			isPaused, "the stack is paused, so it is not repaired or upgraded",
			"when your work on it is done: kubectl annotate nw NAME " + v1alpha1.PausedAnnotation + "-",
		},
		{
			ignoresDedicated, "spec.dedicated has no effect in the shared stack",
			"remove it, or set spec.isolation to Dedicated",
		},
		{
			hasNoSchedule, "no backups are scheduled",
			"give the operator backup storage, and do not set an empty schedule (docs/operate/backup.md)",
		},
		{
			func(ws *v1alpha1.NoteWorkspace) bool { return ws.Status.BackupsInCluster && !hasNoSchedule(ws) },
			"the backups are on a volume of this cluster, and would be lost with it",
			"set the operator's value backup.bucket.url to a bucket",
		},
		{
			func(ws *v1alpha1.NoteWorkspace) bool { return lacksMail(ws, stacks) },
			"the dedicated stack sends no mail",
			"set the operator's value stacks.values.user.smtp to a separate account (docs/operate/production.md)",
		},
	}
}

// printRisks names the workspaces that have each risk. A risk is no problem: the exit status ignores it.
func printRisks(out io.Writer, all []v1alpha1.NoteWorkspace, stacks []*stack) {
	if slices.ContainsFunc(all, func(ws v1alpha1.NoteWorkspace) bool { return ws.Status.Rehearsal }) {
		say(out, "\nWarning: this is a rehearsal: it writes no backups, and sends no mail, push messages or webhooks\n")
		say(out, "  To do: if this is production, set the chart's value global.rehearsal to false\n")
	}
	for _, r := range risks(stacks) {
		var names []string
		for i := range all {
			if ws := &all[i]; ws.Status.URL != "" && r.applies(ws) {
				names = append(names, ws.Namespace+"/"+ws.Name)
			}
		}
		if len(names) > 0 {
			say(out, "\nWarning: %s: %s\n  To do: %s\n", r.what, strings.Join(names, ", "), r.todo)
		}
	}
}

func isOpenToStrangers(ws *v1alpha1.NoteWorkspace) bool {
	address, err := url.Parse(ws.Status.URL)
	isLocal := err == nil && strings.HasSuffix(address.Hostname(), ".localhost") && ws.Spec.Host == ""
	return ws.Status.SignUp == v1alpha1.SignUpOpen && !isLocal
}

func ignoresDedicated(ws *v1alpha1.NoteWorkspace) bool {
	return ws.Spec.Dedicated != nil && ws.Spec.Isolation != v1alpha1.IsolationDedicated && !isDedicated(ws)
}

func isPaused(ws *v1alpha1.NoteWorkspace) bool { return ws.IsPaused() && isDedicated(ws) }

func hasNoSchedule(ws *v1alpha1.NoteWorkspace) bool { return ws.Status.BackupSchedule == "" }

// lacksMail reports whether ws has a dedicated stack whose user service runs without a mail server.
func lacksMail(ws *v1alpha1.NoteWorkspace, stacks []*stack) bool {
	isOwn := func(s *stack) bool { return s.namespace == ws.Namespace && s.release == dedicated.Name(ws) }
	i := slices.IndexFunc(stacks, isOwn)
	if i < 0 || ws.Status.Rehearsal {
		return false
	}
	user := stacks[i].running("user")
	namesServer := func(v corev1.EnvVar) bool { return strings.TrimSuffix(v.Name, "_FILE") == "SMTP_HOST" }
	return user != nil && !slices.ContainsFunc(user.Spec.Containers[0].Env, namesServer)
}
