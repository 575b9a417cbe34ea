package plugin

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/services/noteworks/cli"
)

// onCall returns a command of package cli that is about a whole stack.
func (p *plugin) onCall(group, name string) *cobra.Command {
	var workspace string
	remote := cli.NewRemote(program, group, name)
	c := p.remote(name, remote, func(ctx context.Context) (servers []cli.Server, err error) {
		var ws *v1alpha1.NoteWorkspace
		if workspace != "" {
			if ws, err = p.workspace(ctx, workspace); err != nil {
				return nil, err
			}
		}
		s, err := p.stackOf(ctx, ws)
		if err != nil {
			return nil, err
		}
		return p.connect(ctx, s, asOnCall, "note", "user")
	})
	c.Flags().StringVar(&workspace, "workspace", "", "use the stack of this NoteWorkspace")
	return c
}

// aboutPerson returns a command of package cli that is about one person of a workspace.
func (p *plugin) aboutPerson(name string) *cobra.Command {
	remote := cli.NewRemote(program, name)
	workspace := remote.Flags.Lookup("workspace")
	workspace.Usage = "name of the NoteWorkspace; without one, the slug"
	return p.remote(name, remote, func(ctx context.Context) ([]cli.Server, error) {
		s, address, err := p.enter(ctx, remote, workspace.Value.String())
		if url := remote.Flags.Lookup("url"); err == nil && url != nil && url.Value.String() == "" {
			err = url.Value.Set(address)
		}
		if err != nil {
			return nil, err
		}
		return p.connect(ctx, s, asOnCall, "user")
	})
}

func (p *plugin) remote(name string, remote *cli.Remote, connect func(context.Context) ([]cli.Server, error)) *cobra.Command {
	does := strings.ToUpper(remote.Does[:1]) + remote.Does[1:]
	c := p.command(strings.TrimSpace(name+" "+remote.Args), does, cobra.ArbitraryArgs, func(ctx context.Context, args []string) error {
		return remote.Run(ctx, args, func() ([]cli.Server, error) { return connect(ctx) }, p.out, p.errOut)
	})
	c.Flags().AddFlagSet(remote.Flags)
	c.Flags().StringVarP(&remote.Format, "output", "o", remote.Format, "table or json")
	return c
}

// enter points remote at a workspace, and returns its stack and its URL. If no NoteWorkspace has the name,
// it is a slug, as in a stack without an operator, and the URL is empty.
func (p *plugin) enter(ctx context.Context, remote *cli.Remote, name string) (s *stack, url string, err error) {
	ws, err := p.workspace(ctx, name)
	switch {
	case absent(err):
	case err != nil:
		return nil, "", err
	case ws.Status.WorkspaceID == "": // its slug may belong to another
		return nil, "", fmt.Errorf("the workspace %s is not registered: see `%s status %[1]s`", name, program)
	default:
		name, url = ws.SlugOrName(), ws.Status.URL
	}
	if err := remote.Flags.Set("workspace", name); err != nil {
		return nil, "", err
	}
	s, err = p.stackOf(ctx, ws)
	return s, url, err
}
