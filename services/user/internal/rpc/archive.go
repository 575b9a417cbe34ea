package rpc

import (
	"context"
	"io"

	"connectrpc.com/connect"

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
		user, err := people.Describe(ctx, string(of.Slug), "")
		if err != nil {
			return err
		}
		_, note, err := notes.Describe(ctx, string(of.Slug), string(of.ID))
		source := transfer.Source(string(of.Slug), user, note)
		if connect.CodeOf(err) == connect.CodePermissionDenied { // by a note service of 0.7.0
			source.NotArchived = nil
		} else if err != nil {
			return err
		}
		// The note service begins, so that the archive has everybody who wrote or got a note in it.
		dump, err := notes.Dump(ctx, string(of.ID))
		if err != nil {
			return err
		}
		out, err := transfer.NewPack(to, source)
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
