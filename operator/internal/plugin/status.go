package plugin

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/docs"
	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/outage"
	"noteworks.dev/operator/internal/plan"
)

// errWrong is the result of a status that has printed problems.
var errWrong = errors.New("something is wrong")

// problem is something that is wrong, with what to do.
type problem struct{ subject, what, todo string }

func (p *plugin) status() *cobra.Command {
	var everywhere bool
	c := p.command("status [NAME]", "Show problems and how to fix them; exit with 1 if there are any", cobra.MaximumNArgs(1), func(ctx context.Context, name []string) error {
		namespace := p.namespace
		if everywhere {
			namespace = metav1.NamespaceAll
		}
		all, err := p.workspaces(ctx, namespace, name)
		if err != nil {
			return err
		}
		return p.printStatus(ctx, all)
	})
	c.Flags().BoolVarP(&everywhere, "all-namespaces", "A", false, "the workspaces of all namespaces")
	return c
}

func (p *plugin) printStatus(ctx context.Context, all []v1alpha1.NoteWorkspace) error {
	stacks, unseen := p.stacksOf(ctx, all)
	if len(all) == 0 && unseen != nil {
		return unseen
	}
	printWorkspaces(p.out, all)
	var outages, ofWorkspaces, ofPods []problem
	for _, s := range stacks {
		down := outage.Stack{Namespace: s.namespace, Release: s.release, Pods: s.pods}.Find()
		for _, o := range down {
			outages = append(outages, problem{"Stack " + s.String(), o.What, o.ToDo})
		}
		if len(down) == 0 { // otherwise these pods only wait, or are named already
			ofPods = append(ofPods, podProblems(s)...)
		}
	}
	for i := range all {
		ofWorkspaces = append(ofWorkspaces, workspaceProblems(&all[i], outages)...)
	}
	problems := slices.Concat(outages, ofWorkspaces, ofPods)
	for _, s := range stacks {
		if len(problems) == 0 {
			say(p.out, "All pods of the stack %s are ready.\n", s)
		}
		if !s.isDedicated() {
			p.printBusiest(ctx, s)
		}
	}
	if unseen != nil {
		say(p.errOut, "Pods were not checked: %s\n", explain(unseen))
	}
	for _, one := range problems {
		say(p.out, "\n%s: %s\n  To do: %s\n", one.subject, one.what, one.todo)
	}
	printRisks(p.out, all, stacks)
	if len(problems) > 0 {
		return errWrong
	}
	return nil
}

// stacksOf returns the stacks of workspaces, each once, and why others cannot be seen. Without workspaces
// it returns the stack at hand.
func (p *plugin) stacksOf(ctx context.Context, all []v1alpha1.NoteWorkspace) (stacks []*stack, unseen error) {
	var each []*v1alpha1.NoteWorkspace
	for i := range all {
		ws := &all[i]
		if isDedicated(ws) && !ws.Spec.Suspended || !isDedicated(ws) && !slices.ContainsFunc(each, func(w *v1alpha1.NoteWorkspace) bool { return !isDedicated(w) }) {
			each = append(each, ws)
		}
	}
	if len(all) == 0 {
		each = append(each, nil)
	}
	for _, ws := range each {
		if s, err := p.stackOf(ctx, ws); err != nil {
			unseen = errors.Join(unseen, err)
		} else {
			stacks = append(stacks, s)
		}
	}
	return stacks, unseen
}

func printWorkspaces(out io.Writer, all []v1alpha1.NoteWorkspace) {
	if len(all) == 0 {
		return
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	say(table, "NAMESPACE\tNAME\tSTATE\tURL\tLAST BACKUP\n")
	for _, ws := range all {
		state, backedUp := "New", "-"
		if ready := meta.FindStatusCondition(ws.Status.Conditions, v1alpha1.ConditionReady); ready != nil {
			state = ready.Reason
		}
		degraded := meta.FindStatusCondition(ws.Status.Conditions, v1alpha1.ConditionDegraded)
		if degraded != nil && state == condition.ReasonReady {
			state = degraded.Reason
		}
		if isPaused(&ws) {
			state += "," + condition.ReasonPaused
		}
		if last := ws.Status.Backup; last != nil && last.Time != nil {
			backedUp = last.Time.UTC().Format(time.RFC3339)
		}
		say(table, "%s\t%s\t%s\t%s\t%s\n", ws.Namespace, ws.Name, state, cmp.Or(ws.Status.URL, "-"), backedUp)
	}
	say(table, "\n")
	_ = table.Flush() // errors are ignored, as in say
}

// workspaceProblems looks at Ready, which repeats the first step that is not done, at Degraded and at the
// backups. It leaves out conditions that only repeat one of the known problems.
func workspaceProblems(ws *v1alpha1.NoteWorkspace, known []problem) (found []problem) {
	subject := "Workspace " + ws.Namespace + "/" + ws.Name
	if ws.Status.ObservedGeneration < ws.Generation {
		found = append(found, problem{
			subject, "the operator has not seen the present spec",
			"If this lasts, check that it runs: kubectl get pods --all-namespaces --selector " + labelPart + "=" + operatorPart,
		})
	}
	if earlier := plan.EarlierArchive(ws, ws.Status.Archives, ws.Status.DataID); earlier != nil {
		what, todo, _ := strings.Cut(backup.EarlierArchiveAdvice(ws, earlier), outage.BeforeToDo)
		found = append(found, problem{subject, what, todo})
	}
	for _, name := range []string{v1alpha1.ConditionReady, v1alpha1.ConditionDegraded, v1alpha1.ConditionBackedUp} {
		c := meta.FindStatusCondition(ws.Status.Conditions, name)
		if c == nil || c.Status == metav1.ConditionTrue && name != v1alpha1.ConditionDegraded ||
			c.Reason == condition.ReasonSuspended || c.Reason == condition.ReasonBackupRunning ||
			slices.ContainsFunc(known, func(p problem) bool { return strings.HasSuffix(c.Message, p.todo) }) {
			continue
		}
		what, todo, _ := strings.Cut(c.Message, outage.BeforeToDo)
		found = append(found, problem{subject, c.Reason + ": " + what, cmp.Or(todo, docs.Advice(c.Reason), "See docs/reference/conditions.md.")})
	}
	return found
}

func podProblems(s *stack) (found []problem) {
	for i, pod := range s.pods {
		if d := outage.Diagnose(&s.pods[i]); d.Cause != "" {
			found = append(found, problem{"Pod " + pod.Namespace + "/" + pod.Name, "it " + d.Cause, d.ToDo})
		}
	}
	return found
}
