package plugin

import (
	"context"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

const someTrace = "0123456789abcdef0123456789abcdef"

type spec = v1alpha1.NoteWorkspaceSpec

func TestStatusSaysWhatIsWrongAndWhatToDo(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.stack("prod")
	w.expect("status", 0, "All pods of the stack "+w.namespace+"/prod are ready")

	w.workspace("acme", "Ready", spec{})
	w.workspace("asleep", "Suspended", spec{Suspended: true})
	w.expect("status", 0, "http://acme.localhost:8080", "Suspended")

	w.workspace("twin", "SlugTaken", spec{})
	w.workspace("fresh", "", spec{})
	w.expect("status", 1, "twin: SlugTaken: says the operator", "To do: Another workspace has this slug", "fresh: the operator has not seen")
	w.expect("status acme", 0)
	w.expect("status nobody", 1, `"nobody" not found`)

	w.pod("prod", "postgres", corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{
		Name:                 "postgres",
		State:                corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}},
		LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "OOMKilled", ExitCode: 137}},
	}}})
	w.expect("status acme", 1,
		"PostgreSQL is down, so the data is unavailable: its pod prod-postgres needs more memory",
		"raise limits.memory")
}

func TestACommandNeverGuessesItsStackOrWorkspace(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.stack("prod")
	w.stack("test")
	w.expect("dlq discard 1", 1, "several stacks", w.namespace+"/prod", w.namespace+"/test", "--stack")
	w.expect("status --stack test", 0, w.namespace+"/test")
	w.expect("status --stack "+w.namespace+"/other", 1, "has no pods")

	w.workspace("twin", "SlugTaken", spec{})
	w.expect("reset-password ann@example.org --workspace twin --stack prod", 1, "not registered")
	w.workspace("own", "Ready", spec{Isolation: v1alpha1.IsolationDedicated})
	w.expect("dlq ls --workspace own", 1, w.namespace+"/own-nw has no pods")
}

func TestOpenSaysHowToSignIn(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.stack("prod")
	w.workspace("acme", "Ready", spec{})
	w.expect("open acme", 0, "http://acme.localhost:8080\n", "pod/prod-gateway 8080:http", "ann@example.org", "acme-owner -o jsonpath")

	w.workspace("staff", "Ready", spec{SignIn: v1alpha1.SignIn{Password: v1alpha1.PasswordDisabled, OIDC: &v1alpha1.OIDC{
		Issuer: "https://login.example.org", ClientID: "notes", ClientSecretRef: v1alpha1.SecretReference{Name: "login"},
	}}})
	if said := w.expect("open staff", 0, "https://login.example.org"); strings.Contains(said, "get secret") {
		t.Errorf("a password is offered that does not work:\n%s", said)
	}
	w.workspace("twin", "SlugTaken", spec{})
	w.expect("open twin", 1, "kubectl noteworks status twin")
}

func TestARefusalNamesTheMissingRight(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.stack("prod")
	w.workspace("acme", "Ready", spec{})
	kubectl := func(input, line string) {
		if out, err := w.KubectlReading(t, input, append(strings.Fields(line), "--namespace", w.namespace)...); err != nil {
			t.Fatalf("kubectl %s: %v\n%s", line, err, out)
		}
	}
	kubectl(w.expect("roles", 0), "apply --filename -")
	kubectl("", "create role look --verb get,list --resource pods,noteworkspaces")
	for user, role := range map[string]string{"olga": "prod-oncall", "bert": "prod-backup", "vera": "look"} {
		kubectl("", "create rolebinding "+user+" --role "+role+" --user "+user)
		w.must(wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
			status, _ := w.run("open acme --as " + user)
			return status == 0, nil
		}))
	}

	const onCall, backup = "create serviceaccounts/token for prod-kubectl-oncall", "create serviceaccounts/token for prod-kubectl-backup"
	for line, right := range map[string]string{
		"status --as eve":                                  `cannot list resource "noteworkspaces"`,
		"open acme --as eve":                               `cannot get resource "noteworkspaces"`,
		"dlq ls --as eve":                                  `cannot list resource "pods"`,
		"dlq ls --as vera":                                 onCall + "\n  create pods/portforward",
		"trace " + someTrace + " --as vera":                "create pods/portforward for prod-jaeger",
		"outbox status --as bert":                          onCall,
		"reset-password ann@example.org --as bert":         onCall,
		"make-owner ann@example.org --as bert":             onCall,
		"backup acme --as olga":                            `cannot create resource "noteworkspacebackups"`,
		"backup acme --file unwritten.zip --as olga":       backup,
		"restore copy acme/20261224T030000Z.zip --as olga": `cannot create resource "noteworkspaces"`,
	} {
		w.expect(line, 1, right, w.namespace, "kubectl noteworks roles")
	}
	w.expect("report --as vera", 0, `cannot list resource "events"`, "noteworks/note:1.2.3", "Ready=True", "incomplete")
	w.expect("backup acme --as bert", 0)
	w.expect("dlq ls --as olga", 1, "older than this program") // no chart has created the account
}

func TestBackupWaitsForTheOperatorsResult(t *testing.T) {
	t.Parallel()
	for reason, status := range map[string]int{v1alpha1.BackupComplete: 0, v1alpha1.BackupFailed: 1} {
		t.Run(reason, func(t *testing.T) {
			t.Parallel()
			w := startWorld(t)
			w.workspace("acme", "Ready", spec{})
			done := make(chan struct{})
			go func() {
				defer close(done)
				w.expect("backup acme --wait --timeout 1m", status, reason+": says the operator")
			}()
			var ordered v1alpha1.NoteWorkspaceBackupList
			w.must(wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
				err := w.Client.List(ctx, &ordered, client.InNamespace(w.namespace))
				return len(ordered.Items) > 0, err
			}))
			ordered.Items[0].Status.Conditions = []metav1.Condition{conditionOf(v1alpha1.ConditionComplete, reason)}
			w.must(w.Client.Status().Update(t.Context(), &ordered.Items[0]))
			<-done

			w.expect("backup acme --wait --timeout 1ms", 1, "no operator has responded")
			w.expect("backup nobody", 1, "not found", "--file")
		})
	}
}

func TestARestoredWorkspaceHasTheRulesOfTheOriginalAndNotItsAddressOrDatabase(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	w.workspace("acme", "Ready", spec{
		Slug: "team", Host: "notes.example.org", Access: v1alpha1.Access{SignUp: v1alpha1.SignUpClosed}, Isolation: v1alpha1.IsolationDedicated,
		Dedicated: &v1alpha1.Dedicated{Postgres: &v1alpha1.ExternalPostgres{SecretRef: v1alpha1.SecretReference{Name: "database"}}},
	})
	specOf := func(name string) spec {
		var ws v1alpha1.NoteWorkspace
		w.must(w.Client.Get(t.Context(), client.ObjectKey{Namespace: w.namespace, Name: name}, &ws))
		return ws.Spec
	}
	w.expect("restore copy acme/1.zip", 0, `{"spec":{"publicLinks":"Allowed"}}`)
	if s := specOf("copy"); s.PublicLinks != v1alpha1.PublicLinksForbidden || s.APITokens != "" {
		t.Errorf("the copy has the public links %q and the tokens %q", s.PublicLinks, s.APITokens)
	}
	w.workspace("returned", "Ready", spec{Isolation: v1alpha1.IsolationShared, Dedicated: &v1alpha1.Dedicated{}})
	w.expect("restore shared returned/1.zip", 0)
	if s := specOf("shared"); s.Dedicated != nil {
		t.Errorf("the copy of a shared workspace has %+v", s.Dedicated)
	}
	if s := specOf("copy"); s.RestoreFrom.Archive != "acme/1.zip" || s.Access.SignUp != v1alpha1.SignUpClosed || s.Slug+s.Host != "" || s.Dedicated.Postgres != nil {
		t.Errorf("the copy is %+v", s)
	}
	w.expect("restore acme acme/1.zip", 1, "only fills a new one")
	w.expect("restore back gone/1.zip", 1, "--owner")
	w.expect("restore back gone/1.zip --owner bob@example.org", 0)
	if s := specOf("back"); s.Access.SignUp != v1alpha1.SignUpInvite {
		t.Errorf("strangers can join %+v", s)
	}
}

func TestAWrongCommandLineEndsWith2(t *testing.T) {
	t.Parallel()
	w := startWorld(t)
	for line, says := range map[string]string{
		"stats": "unknown command", "dlq list": "unknown command", "open": "open NAME", "status --colour": "--colour", "trace 12": "32 hex",
		"restore copy": "NAME ARCHIVE", "dlq show x": "kubectl noteworks dlq ls", "dlq ls -o yaml": "table or json", "reset-password": "one e-mail address",
	} {
		w.expect(line, 2, says)
	}
}

func TestAReportNamesNobody(t *testing.T) {
	t.Parallel()
	got := redact(`{"time":"2026-12-26T10:20:30Z","msg":"audit","audit":{"actorName":"Ann"}}
time=2026-12-26T10:20:30Z level=INFO msg=audit audit.actorName=Ann
2026-12-26T10:20:30Z no password for ann.b@example.org from 203.0.113.7, 2001:db8::7 at postgres://note:hush@db/notes by note:0.1.0
`)
	if want := "2026-12-26T10:20:30Z no password for <e-mail> from <ip>, <ip> at postgres://<credentials>@db/notes by note:0.1.0\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestATraceIsPrintedAsATreeInTheOrderOfTime(t *testing.T) {
	t.Parallel()
	const ms = 1e6
	failed := span{SpanID: "c", ParentSpanID: "a", Name: "COMMIT", Start: 3 * ms, End: 4 * ms, service: "note"}
	failed.Status.Code, failed.Status.Message = 2, "gone\x1b[2J"
	var out strings.Builder
	printTrace(&out, []span{
		failed,
		{SpanID: "b", ParentSpanID: "a", Name: "BEGIN", Start: 1 * ms, End: 2.5 * ms, service: "note"},
		{SpanID: "a", ParentSpanID: "browser", Name: "PUT /notes", End: 5 * ms, service: "gateway"},
	})
	want := ` START ms   TOOK ms  SPAN, from 1970-01-01T00:00:00Z
      0.0       5.0  gateway: PUT /notes
      1.0       1.5    note: BEGIN
      3.0       1.0    note: COMMIT  FAILED gone�[2J
`
	if out.String() != want {
		t.Errorf("got\n%swant\n%s", &out, want)
	}
}
