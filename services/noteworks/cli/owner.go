package cli

import (
	"context"

	"connectrpc.com/connect"

	adminv1 "noteworks.dev/services/api/gen/admin/v1"

	"noteworks.dev/services/noteworks/command"
)

func makeOwner(ctx context.Context, s *session) error {
	if len(s.words) != 1 {
		return command.Misused("name one e-mail address: %s make-owner ann@example.org", s.program)
	}
	made, err := askOne(s, func(t target) (*adminv1.MadeOwner, error) {
		return message(t.people.MakeOwner(ctx, connect.NewRequest(&adminv1.MakeOwnerRequest{Workspace: s.workspace, Email: s.words[0]})))
	})
	if err != nil {
		return err
	}
	if s.format == "json" {
		return indented(s.out, map[string]any{"userId": made.GetUserId(), "name": made.GetName()})
	}
	say(s.out, "%s owns the workspace %s. The previous owner is an ordinary member, and can be deactivated on the page People.\n", command.Printable(made.GetName()), s.workspace)
	return nil
}
