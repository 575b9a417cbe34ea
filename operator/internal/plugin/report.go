package plugin

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/services/noteworks/cli"
)

const (
	operatorPart = "noteworks-operator"
	// logLines is how many of each container's last lines a report has.
	logLines = 200
)

// report collects the text of a bug report. What cannot be read is named in it.
type report struct {
	*plugin
	text       strings.Builder
	incomplete bool
}

func (p *plugin) report() *cobra.Command {
	return p.command("report [NAME]", "Print versions, conditions, events and logs for a bug report, without Secrets or notes", cobra.MaximumNArgs(1), func(ctx context.Context, name []string) error {
		r := &report{plugin: p}
		all, err := p.workspaces(ctx, p.namespace, name)
		if err != nil && len(name) > 0 {
			return err
		}
		r.missing(err)
		r.write(ctx, all)
		say(p.out, "%s", redact(r.text.String()))
		if r.incomplete {
			say(p.errOut, "The report is incomplete: its lines with \"Not read\" say why.\n")
		}
		return nil
	})
}

func (r *report) write(ctx context.Context, all []v1alpha1.NoteWorkspace) {
	r.line("# Noteworks, %s\n\n## Versions\n\n%s %s", time.Now().UTC().Format(time.RFC3339), program, cli.Version())
	if server, err := r.kube.Discovery().ServerVersion(); !r.missing(err) {
		r.line("Kubernetes %s, %s", server.GitVersion, server.Platform)
	}
	namespaces, objects := map[string]bool{}, []string{}
	for i := range all {
		r.conditions(&all[i])
		namespaces[all[i].Namespace], objects = true, append(objects, all[i].Name)
	}
	r.line("\n## Pods\n")
	pods := r.podsOf(ctx, all)
	for i, pod := range pods {
		r.pod(&pods[i])
		namespaces[pod.Namespace], objects = true, append(objects, pod.Labels[labelRelease])
	}
	for _, namespace := range slices.Sorted(maps.Keys(namespaces)) {
		r.events(ctx, namespace, objects)
	}
	for i := range pods {
		r.logs(ctx, &pods[i])
	}
}

// podsOf returns the pods of the workspaces' stacks, and of the operators beside them.
func (r *report) podsOf(ctx context.Context, all []v1alpha1.NoteWorkspace) (pods []corev1.Pod) {
	stacks, unseen := r.stacksOf(ctx, all)
	r.missing(unseen)
	for _, s := range stacks {
		pods = append(pods, s.pods...)
	}
	for _, namespace := range operatorNamespaces(stacks) {
		beside, err := r.pods(ctx, namespace)
		r.missing(err)
		pods = append(pods, slices.DeleteFunc(beside, func(pod corev1.Pod) bool { return pod.Labels[labelPart] != operatorPart })...)
	}
	return pods
}

// operatorNamespaces returns the namespaces of the operators that the stacks accept.
func operatorNamespaces(stacks []*stack) []string {
	found, operator := map[string]bool{}, regexp.MustCompile(`(?:^|,)operator=([^/]+)/`)
	for _, s := range stacks {
		for i := range s.pods {
			if match := operator.FindStringSubmatch(setting(&s.pods[i], "RPC_SERVICE_ACCOUNTS")); match != nil {
				found[match[1]] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}

func (r *report) conditions(ws *v1alpha1.NoteWorkspace) {
	r.line("\n## Workspace %s/%s\n\n%s %s; generation %d, observed %d; last trace %s", ws.Namespace, ws.Name,
		ws.RunsIn(), ws.Status.StackVersion, ws.Generation, ws.Status.ObservedGeneration, cmp.Or(ws.Status.LastTraceID, "-"))
	for _, c := range ws.Status.Conditions {
		r.line("%s %s=%s %s: %s", c.LastTransitionTime.UTC().Format(time.RFC3339), c.Type, c.Status, c.Reason, c.Message)
	}
}

func (r *report) pod(pod *corev1.Pod) {
	why := outage.Diagnose(pod).Cause
	r.line("%s/%s: %s, %d restarts; %s", pod.Namespace, pod.Name, pod.Spec.Containers[0].Image, restarts(pod), cmp.Or(why, string(pod.Status.Phase)))
}

func restarts(pod *corev1.Pod) (n int32) {
	for _, c := range pod.Status.ContainerStatuses {
		n += c.RestartCount
	}
	return n
}

// events adds those of objects whose names begin with one of names.
func (r *report) events(ctx context.Context, namespace string, names []string) {
	r.line("\n## Events in %s\n", namespace)
	list, err := r.kube.CoreV1().Events(namespace).List(ctx, metav1.ListOptions{})
	if r.missing(err) {
		return
	}
	slices.SortStableFunc(list.Items, func(a, b corev1.Event) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	for _, e := range list.Items {
		about := e.InvolvedObject
		if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(about.Name+"-", name+"-") }) {
			r.line("%s %s %s/%s %s: %s", e.CreationTimestamp.UTC().Format(time.RFC3339), e.Type, about.Kind, about.Name, e.Reason, e.Message)
		}
	}
}

// logs adds those of our own programs, which never log a note. PostgreSQL's may quote one.
func (r *report) logs(ctx context.Context, pod *corev1.Pod) {
	if !slices.Contains([]string{"gateway", "user", "note", operatorPart}, pod.Labels[labelPart]) {
		return
	}
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if c.LastTerminationState.Terminated != nil {
			r.log(ctx, pod, c.Name, true)
		}
		if c.State.Waiting == nil {
			r.log(ctx, pod, c.Name, false)
		}
	}
}

func (r *report) log(ctx context.Context, pod *corev1.Pod, container string, previous bool) {
	r.line("\n## Log of %s/%s, %s%s\n", pod.Namespace, pod.Name, container, map[bool]string{true: ", before its restart"}[previous])
	options := &corev1.PodLogOptions{Container: container, Previous: previous, TailLines: new(int64(logLines))}
	answer := r.kube.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, options).Do(ctx)
	if !r.missing(answer.Error()) {
		text, _ := answer.Raw() // its error is the one above
		r.text.Write(text)
	}
}

func (r *report) line(format string, a ...any) { r.text.WriteString(fmt.Sprintf(format, a...) + "\n") }

// missing notes err in the report, and reports whether there is one.
func (r *report) missing(err error) bool {
	if err != nil {
		r.line("Not read: %v", err)
		r.incomplete = true
	}
	return err != nil
}

// redact removes the audit log's lines, which name people, and hides passwords in URLs, e-mail
// addresses and IP addresses.
func redact(text string) string {
	for _, rule := range [][2]string{
		{`(?m)^.*("msg":"audit"| msg=audit ).*\n`, ""},
		{`://[^/@\s"]+@`, "://<credentials>@"},
		{`[\pL\pN._%+-]+@[\pL\pN-]+(\.[\pL\pN-]+)+`, "<e-mail>"},
		{`\b\d{1,3}(\.\d{1,3}){3}\b`, "<ip>"},
		{`(?i)\b([0-9a-f]{1,4}:){7}[0-9a-f]{1,4}\b|\b([0-9a-f]{1,4}:)+(:[0-9a-f]{1,4})+\b`, "<ip>"},
	} {
		text = regexp.MustCompile(rule[0]).ReplaceAllLiteralString(text, rule[1])
	}
	return text
}
