package cli

import (
	"context"
	"fmt"
	"net/http"

	"connectrpc.com/connect"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"
	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"

	"noteworks.dev/services/noteworks/command"
)

// moveFiles asks the note service, which is the one that knows this call.
func moveFiles(ctx context.Context, s *session) error {
	moved, err := askOne(s, func(t target) (*adminv1.MovedFiles, error) { return t.moveFiles(ctx, s.progress) })
	if err != nil {
		return err
	}
	return s.printMoved(moved)
}

func (t target) moveFiles(ctx context.Context, progress *command.Progress) (last *adminv1.MovedFiles, err error) {
	req := connect.NewRequest(&adminv1.MoveFilesRequest{})
	req.Header().Set("Authorization", "Bearer "+t.token)
	client := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	stream, err := adminv1connect.NewFileServiceClient(client, t.url).MoveFiles(ctx, req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = stream.Close() }() // Err returns what went wrong
	for stream.Receive() {
		more := stream.Msg().GetBytes() - last.GetBytes()
		last = stream.Msg()
		if more > 0 {
			progress.Of(fmt.Sprintf("of %.0f moved", float64(last.GetAllBytes())/1e6)).Add(more)
		}
	}
	return last, stream.Err()
}

func (s *session) printMoved(m *adminv1.MovedFiles) error {
	switch {
	case s.format == "json":
		if err := printJSON(s.out, m); err != nil {
			return err
		}
	case m.GetAllFiles() == 0:
		say(s.out, "All files are where FILES_URL says.\n")
	default:
		say(s.out, "Files moved: %d of %d, %.1f MB. Files with equal content count once.\n", m.GetFiles(), m.GetAllFiles(), float64(m.GetBytes())/1e6)
	}
	if m.GetFailed() > 0 {
		return fmt.Errorf("files that cannot be read: %d; the note service's log says why", m.GetFailed())
	}
	return nil
}
