package plugin

import (
	"io"
	"net/url"
	"strings"

	"noteworks.dev/operator/api/v1alpha1"
)

// risk is a setting that works, and that few administrators want.
type risk struct {
	applies    func(*v1alpha1.NoteWorkspace) bool
	what, todo string
}

func risks() []risk {
	return []risk{
		{
			isOpenToStrangers, "anybody who finds the address can sign up",
			"set spec.access.signUp, or the operator's value defaults.signUp, to Invite",
		},
		{
			hasNoSchedule, "no backups are scheduled",
			"set spec.backup.schedule, or the operator's value defaults.backup.schedule",
		},
		{
			func(ws *v1alpha1.NoteWorkspace) bool { return ws.Status.BackupsInCluster && !hasNoSchedule(ws) },
			"the backups are on a volume of this cluster, and would be lost with it",
			"set the operator's value backup.bucket.url to a bucket",
		},
	}
}

// printRisks names the workspaces that have each risk. A risk is no problem: the exit status ignores it.
func printRisks(out io.Writer, all []v1alpha1.NoteWorkspace) {
	for _, r := range risks() {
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

func hasNoSchedule(ws *v1alpha1.NoteWorkspace) bool { return ws.Status.BackupSchedule == "" }
