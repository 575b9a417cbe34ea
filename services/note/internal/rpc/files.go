package rpc

import (
	"context"
	"log/slog"
	"net/http"

	"connectrpc.com/connect"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/internal/admin"
	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/rpc"
	"noteworks.dev/services/note/internal/storage"
	"noteworks.dev/services/telemetry"
)

// Mover moves the contents of all files to where they belong.
type Mover interface {
	// MoveAll calls report after each content, and ends with its error.
	MoveAll(ctx context.Context, report func(storage.Progress) error) error
}

// MountFiles adds FileService to s, for operators.
func MountFiles(s *rpc.Server, mover Mover, tel *telemetry.Telemetry) {
	s.Mount(adminv1connect.NewFileServiceHandler(files{mover, tel.Log.With(telemetry.Component("files"))}, s.Options()...))
	admin.Allow(s, adminv1connect.FileServiceMoveFilesProcedure)
}

// MovesFiles reports whether a request may last as long as it goes on. It is for httpserver.WithStreams.
func MovesFiles(r *http.Request) bool {
	return r.URL.Path == adminv1connect.FileServiceMoveFilesProcedure
}

type files struct {
	mover Mover
	log   *slog.Logger
}

// MoveFiles implements the RPC.
func (f files) MoveFiles(ctx context.Context, _ *connect.Request[adminv1.MoveFilesRequest], to *connect.ServerStream[adminv1.MovedFiles]) error {
	var last storage.Progress
	err := f.mover.MoveAll(ctx, func(p storage.Progress) error {
		last = p
		return to.Send(&adminv1.MovedFiles{Files: p.Moved.Files, Bytes: p.Moved.Bytes, AllFiles: p.All.Files, AllBytes: p.All.Bytes, Failed: p.Failed})
	})
	caller := rpc.CallerFrom(ctx)
	attrs := []slog.Attr{
		slog.Int64("files", last.Moved.Files), slog.Int64("bytes", last.Moved.Bytes), slog.Int64("failed", last.Failed),
		slog.String("caller", caller.Name), slog.String("account", caller.Account),
	}
	if err != nil {
		attrs = append(attrs, slog.String("refused", errs.CodeOf(err)))
	}
	f.log.LogAttrs(ctx, slog.LevelInfo, "files moved", attrs...)
	if e := errs.As(err); err != nil && e.Code == bucket.CodeUnavailable { // operators may know why, such as wrong credentials
		return errs.Unavailable(e.Code, "The file storage is unavailable: %v", e.Err)
	}
	return err
}
