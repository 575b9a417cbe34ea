package rpc

import (
	"context"
	"io"

	"noteworks.dev/services/internal/archive"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/internal/telemetry"
	"noteworks.dev/services/internal/transfer"
	"noteworks.dev/services/user/internal/workspace"
)

// NewArchive returns an archive.Write that joins this service's part, people, with that of the note
// service at cfg.URL.
func NewArchive(people transfer.Store, cfg rpc.Config, tel *telemetry.Telemetry) func(context.Context, workspace.Workspace, io.Writer) error {
	client, options := rpc.NewClient(cfg, tel)
	notes := transfer.NewClientThrough(client, cfg.URL, options...)
	return func(ctx context.Context, of workspace.Workspace, to io.Writer) error {
		ctx, cancel := context.WithCancel(ctx) // ends the stream
		defer cancel()
		// The note service begins, so that the archive has everybody who wrote or got a note in it.
		dump, err := notes.Dump(ctx, string(of.ID))
		if err != nil {
			return err
		}
		out, err := transfer.NewPack(to, archive.Workspace{
			Slug: string(of.Slug), Title: of.Title, DataID: of.Data.GetIdentity().GetId(),
		})
		if err != nil {
			return err
		}
		if err := people.Dump(ctx, string(of.ID), func() error { return nil }, out); err != nil {
			return err
		}
		if err := out.Add(dump); err != nil {
			return err
		}
		_, err = out.Close()
		return err
	}
}
