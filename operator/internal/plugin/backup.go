package plugin

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/services/noteworks/cli"
)

func (p *plugin) backup() *cobra.Command {
	var (
		file string
		wait waiting
	)
	c := p.command("backup NAME", "Back up a workspace to its backup storage, or to a file", cobra.ExactArgs(1), func(ctx context.Context, args []string) error {
		if file != "" {
			return p.transfer(ctx, "backup", args[0], file)
		}
		return p.orderBackup(ctx, args[0], wait)
	})
	c.Flags().StringVar(&file, "file", "", "write the archive to this machine; it has all notes and the hashes of passwords")
	wait.addFlags(c)
	return c
}

// transfer runs the command's backup or restore with a file on this machine.
func (p *plugin) transfer(ctx context.Context, command, workspace, file string) error {
	remote := cli.NewRemote(program, command)
	s, _, err := p.enter(ctx, remote, workspace)
	if err != nil {
		return err
	}
	return remote.Run(ctx, []string{file}, func() ([]cli.Server, error) { return p.connect(ctx, s, asBackup, "user", "note") }, p.out, p.errOut)
}

func (p *plugin) orderBackup(ctx context.Context, workspace string, wait waiting) error {
	if _, err := p.workspace(ctx, workspace); absent(err) {
		return errors.New(explain(err) + "\nA workspace without a NoteWorkspace can be backed up with --file.")
	} else if err != nil {
		return err
	}
	b := &v1alpha1.NoteWorkspaceBackup{
		ObjectMeta: metav1.ObjectMeta{Namespace: p.namespace, GenerateName: workspace + "-"},
		Spec:       v1alpha1.NoteWorkspaceBackupSpec{Workspace: workspace},
	}
	if err := p.custom.Create(ctx, b); err != nil {
		return err
	}
	say(p.out, "The backup %s has been requested: kubectl get nwb --namespace %s %[1]s\n", b.Name, b.Namespace)
	if !wait.wanted {
		return nil
	}
	err := p.await(ctx, wait.timeout, b, func() (*metav1.Condition, bool) {
		return meta.FindStatusCondition(b.Status.Conditions, v1alpha1.ConditionComplete), b.Complete() || b.Failed()
	})
	if err != nil {
		return err
	}
	if b.Failed() {
		return fmt.Errorf("the backup %s has failed", b.Name)
	}
	say(p.out, "To fill a new workspace from it: %s restore NAME %s\n", program, b.Status.Archive)
	return nil
}

// waiting holds the flags of a command that the operator carries out.
type waiting struct {
	wanted  bool
	timeout time.Duration
}

func (w *waiting) addFlags(c *cobra.Command) {
	c.Flags().BoolVar(&w.wanted, "wait", false, "wait until the operator has finished")
	c.Flags().DurationVar(&w.timeout, "timeout", time.Hour, "how long --wait waits")
}

// await reads object until state says that the work is over, and prints each new condition.
func (p *plugin) await(ctx context.Context, timeout time.Duration, object client.Object, state func() (_ *metav1.Condition, over bool)) error {
	late, said := time.After(timeout), ""
	for tick := time.Tick(time.Second / 2); ; {
		if err := p.custom.Get(ctx, client.ObjectKeyFromObject(object), object); err != nil {
			return err
		}
		c, over := state()
		if c != nil && c.Reason+c.Message != said {
			say(p.out, "%s: %s\n", c.Reason, c.Message)
			said = c.Reason + c.Message
		}
		if over {
			return nil
		}
		select {
		case <-tick:
		case <-ctx.Done():
			return ctx.Err()
		case <-late:
			if c == nil {
				return fmt.Errorf("no operator has responded within %s: check that it runs", timeout)
			}
			return fmt.Errorf("not done within %s; the operator continues", timeout)
		}
	}
}
