package plugin

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/services/noteworks/retention"
)

// listingTimeout is how long a command waits for a new listing.
const listingTimeout = 2 * time.Minute

func folderOf(ws *v1alpha1.NoteWorkspace) plan.Folder {
	return plan.FolderOf(ws.Status.Archives, ws.Status.DataID)
}

// listAgain asks the operator for a new listing, because somebody may have repaired the storage since the last one.
func (p *plugin) listAgain(ctx context.Context, ws *v1alpha1.NoteWorkspace) error {
	before := ws.DeepCopy()
	metav1.SetMetaDataAnnotation(&ws.ObjectMeta, backup.ListAgain, rand.Text()[:8])
	return p.custom.Patch(ctx, ws, client.MergeFrom(before))
}

// isListed reports whether the status has the listing that was last asked for.
func isListed(ws *v1alpha1.NoteWorkspace) bool {
	list := ws.Status.Archives
	return list != nil && strings.HasSuffix(list.Listing, ws.Annotations[backup.ListAgain])
}

func (p *plugin) backups() *cobra.Command {
	return p.command("backups NAME", "List the archives of a workspace", cobra.ExactArgs(1), p.listArchives)
}

func (p *plugin) listArchives(ctx context.Context, args []string) error {
	ws, err := p.workspace(ctx, args[0])
	if err != nil {
		return err
	}
	list := ws.Status.Archives
	switch {
	case list == nil:
		return errors.New("the operator has not listed the archives yet: try again in a moment")
	case len(list.Items) > 0:
		printArchives(p.out, &ws.Status)
	case list.Error == "":
		say(p.out, "The workspace %s has no archives.\n", ws.Name)
	}
	if list.Error != "" {
		return errors.New("the backup storage could not be listed: " + list.Error)
	}
	if folder := folderOf(ws); folder.Meaning == plan.Unknown {
		say(p.out, "A recovery needs the name of an archive, because %s.\n", folder.Message)
	}
	return nil
}

func printArchives(out io.Writer, status *v1alpha1.NoteWorkspaceStatus) {
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	say(table, "ARCHIVE\tTIME\tNOTES\tBYTES\tDATA\tKEPT\tINSTALLATION\n")
	for _, a := range status.Archives.Items {
		notes, data, kept := strconv.FormatInt(a.Notes, 10), "same", "by keep"
		writer := cmp.Or(a.Installation, "-")
		if writer == status.Archives.Installation {
			writer = "this"
		}
		isCounted := a.Installation == "" || writer == "this" || slices.Contains(status.RecoveredFrom, writer)
		switch {
		case a.Error != "":
			notes, data, kept = "-", "unreadable", "always"
		case status.DataID == "": // there is nothing to compare it with
			data, kept = "-", "-"
		case !retention.SameData(a.DataID, status.DataID):
			data, kept = "other", "always"
		case !retention.Applies(a.Name), !isCounted:
			kept = "always"
		case a.HeldUntil != nil:
			kept = "until " + a.HeldUntil.UTC().Format(time.DateOnly)
		}
		at := a.Time.UTC().Format(time.RFC3339)
		say(table, "%s\t%s\t%s\t%d\t%s\t%s\t%s\n", a.Name, at, notes, a.Bytes, data, kept, writer)
	}
	_ = table.Flush() // errors are ignored, as in say
	if n := status.Archives.Omitted; n > 0 {
		say(out, "The storage has %d older archives, too.\n", n)
	}
}
