package plugin

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path"
	"slices"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/record"
)

func (p *plugin) restore() *cobra.Command {
	var (
		file, owner string
		wait        waiting
	)
	arguments := func(c *cobra.Command, args []string) error {
		if file != "" {
			return cobra.ExactArgs(1)(c, args)
		}
		return cobra.ExactArgs(2)(c, args)
	}
	c := p.command("restore NAME ARCHIVE | NAME --file FILE", "Create a workspace from a backup, or fill an empty one from a file", arguments, func(ctx context.Context, args []string) error {
		if file != "" {
			return p.transfer(ctx, "restore", args[0], file)
		}
		return p.orderRestore(ctx, args[0], args[1], owner, wait)
	})
	c.Flags().StringVar(&file, "file", "", "an archive on this machine")
	c.Flags().StringVar(&owner, "owner", "", "the owner's e-mail address, if the archive's workspace is gone")
	wait.addFlags(c)
	return c
}

func (p *plugin) orderRestore(ctx context.Context, name, archive, owner string, wait waiting) error {
	spec, err := p.specFor(ctx, archive)
	if err != nil {
		return err
	}
	if spec.Owner.Email = cmp.Or(owner, spec.Owner.Email); spec.Owner.Email == "" {
		return errors.New("the archive's workspace is not in this namespace: name its owner with --owner")
	}
	ws := &v1alpha1.NoteWorkspace{ObjectMeta: metav1.ObjectMeta{Namespace: p.namespace, Name: name}, Spec: spec}
	metav1.SetMetaDataAnnotation(&ws.ObjectMeta, record.CopyAnnotation, rand.Text())
	if err := p.custom.Create(ctx, ws); apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("the workspace %s exists, and restore only fills a new one: choose another name, "+
			"or replace its data with: %s recover %[1]s %[3]s", name, program, archive)
	} else if err != nil {
		return err
	}
	say(p.out, "The workspace %s has been requested: %s status --namespace %s %[1]s\n", name, program, p.namespace)
	say(p.out, "The copy serves no sites or public links. To allow them:\n"+
		`  kubectl patch nw --namespace %s %s --type merge --patch '{"spec":{"publicLinks":"Allowed"}}'`+"\n",
		p.namespace, name)
	if !wait.wanted {
		return nil
	}
	failed := func() bool {
		return slices.ContainsFunc(ws.Status.Conditions, func(c metav1.Condition) bool {
			return slices.Contains([]string{condition.ReasonRestoreFailed, condition.ReasonNotRestored,
				condition.ReasonSlugTaken, condition.ReasonInvalidSpec}, c.Reason)
		})
	}
	err = p.await(ctx, wait.timeout, ws, func() (*metav1.Condition, bool) {
		return meta.FindStatusCondition(ws.Status.Conditions, v1alpha1.ConditionReady), failed() || meta.IsStatusConditionTrue(ws.Status.Conditions, v1alpha1.ConditionReady)
	})
	if err == nil && failed() {
		return fmt.Errorf("%s was not restored: see `kubectl describe nw --namespace %s %s`", archive, p.namespace, name)
	}
	return err
}

// specFor returns the spec for a copy of the workspace after which the archive's folder is named: with its
// rules, and without its addresses, its own servers and its public links. If it is gone, only invited people can join.
func (p *plugin) specFor(ctx context.Context, archive string) (spec v1alpha1.NoteWorkspaceSpec, err error) {
	spec.Access.SignUp = v1alpha1.SignUpInvite
	if folder := path.Dir(archive); folder != "." && path.Dir(folder) == "." {
		source, err := p.workspace(ctx, folder)
		if err == nil {
			spec = source.Spec
		} else if !apierrors.IsNotFound(err) {
			return spec, err
		}
	}
	spec.Slug, spec.Host, spec.Suspended = "", "", false
	spec.Recover = nil
	spec.PublicLinks = v1alpha1.PublicLinksForbidden
	if spec.Isolation != v1alpha1.IsolationDedicated { // it may be left from a move
		spec.Dedicated = nil
	}
	if spec.Dedicated != nil {
		spec.Dedicated.Postgres, spec.Dedicated.NATS = nil, nil
	}
	spec.RestoreFrom = &v1alpha1.RestoreFrom{Archive: archive, Bucket: spec.Backup.BucketOrNil()}
	return spec, nil
}
