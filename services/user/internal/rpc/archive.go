package rpc

import (
	"context"
	"io"

	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/workspace"
)

// NewArchive returns an archive.Write that joins this service's part, people, with that of the note
// service at cfg.URL.
func NewArchive(people transfer.Store, cfg rpc.Config, tel *telemetry.Telemetry) func(context.Context, workspace.Workspace, io.Writer) error {
	client, options := rpc.NewClient(cfg, tel)
	notes := transfer.NewClientThrough(client, cfg.URL, options...)
	return func(ctx context.Context, of workspace.Workspace, to io.Writer) error {
		describe := func(ctx context.Context) (transfer.Description, error) {
			return people.Describe(ctx, string(of.Slug), "")
		}
		user, err := describe(ctx)
		if err != nil {
			return err
		}
		_, note, err := notes.Describe(ctx, string(of.Slug), string(of.ID))
		if err != nil {
			return err
		}
		from := transfer.Parts{
			Workspace: string(of.ID), Describe: describe, DumpUser: people.Dump, DumpNote: notes.DumpTo,
		}
		_, err = transfer.Join(ctx, from, transfer.Source(string(of.Slug), user, note), to)
		return err
	}
}
