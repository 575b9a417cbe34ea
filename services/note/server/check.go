package server

import (
	"context"

	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/config"
	"noteworks.dev/services/internal/preflight"
)

// checkFiles is the part of `note check` for FILES_URL.
func checkFiles(ctx context.Context, lookup config.LookupFunc) (preflight.Result, error) {
	set, err := config.Load[struct {
		URL string `env:"FILES_URL"`
	}](lookup)
	if err != nil {
		return preflight.Result{}, err
	}
	return filesResult(ctx, set.URL), nil
}

// logFilesCheck runs that check at the start. A failure does not stop the service: notes work without files.
func (s *Server) logFilesCheck(ctx context.Context) {
	if result := filesResult(ctx, s.cfg.FilesURL); ctx.Err() == nil {
		preflight.Results{result}.Log(ctx, s.tel.Log)
	}
}

func filesResult(ctx context.Context, url string) preflight.Result {
	if url == "" {
		return preflight.Pass("FILES_URL", "not set, so files are in the database")
	}
	return bucket.Check(ctx, "FILES_URL", url)
}
