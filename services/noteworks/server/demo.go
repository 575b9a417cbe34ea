package server

import (
	"context"
	"errors"
	"fmt"

	"noteworks.dev/services/noteworks/demo"
)

// fillDemo leaves a workspace that is in use as it is, so that the same command starts it every time.
func (s *Server) fillDemo(ctx context.Context) error {
	if !s.options.Demo {
		return nil
	}
	sample, err := s.writeSamples(ctx)
	switch {
	case errors.Is(err, demo.ErrNotNew), errors.Is(err, demo.ErrNoAccess):
		s.demoHint = fmt.Sprintf("--demo added nothing: %v. New samples need a new data directory.\n"+
			"If an earlier start made the sample account, this resets its password while Noteworks runs:\n\n  %s",
			err, s.resetCommand(defaultSlug, demo.SampleEmail))
	case err != nil:
		return fmt.Errorf("--demo: %w. Start without it, or with a new data directory", err)
	default:
		s.demoHint = fmt.Sprintf("For a second window, the sample account is %s, with the password %s",
			sample.Email, sample.Password)
	}
	return nil
}

func (s *Server) writeSamples(ctx context.Context) (demo.Account, error) {
	owner := s.applied[0].owner
	if !owner.GetPasswordWorks() { // a try would count as a failed sign-in
		return demo.Account{}, demo.ErrNoAccess
	}
	password := s.secrets.Workspaces[defaultSlug].Password
	return demo.Fill(ctx, s.URL(), demo.Account{Email: owner.GetEmail(), Password: password})
}
