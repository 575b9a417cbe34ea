package plugin

import (
	"context"
	"errors"
	"io"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/services/noteworks/retention"
)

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
	return nil
}

func printArchives(out io.Writer, status *v1alpha1.NoteWorkspaceStatus) {
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	say(table, "ARCHIVE\tTIME\tNOTES\tBYTES\tDATA\tKEPT\n")
	for _, a := range status.Archives.Items {
		data, kept := "same", "by keep"
		switch {
		case !retention.SameData(a.DataID, status.DataID):
			data, kept = "other", "always"
		case !retention.Applies(a.Name):
			kept = "always"
		case a.HeldUntil != nil:
			kept = "until " + a.HeldUntil.UTC().Format(time.DateOnly)
		}
		say(table, "%s\t%s\t%d\t%d\t%s\t%s\n", a.Name, a.Time.UTC().Format(time.RFC3339), a.Notes, a.Bytes, data, kept)
	}
	_ = table.Flush() // errors are ignored, as in say
	if n := status.Archives.Omitted; n > 0 {
		say(out, "The storage has %d older archives, too.\n", n)
	}
}
