package server

import (
	"context"
	"errors"

	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/services/internal/program"
)

// database is that of a service, with the role that migrates it and the role that serves.
type database struct{ name, owner, app string }

func databases() []database {
	return []database{{"users", "user_owner", "user_app"}, {"notes", "note_owner", "note_app"}}
}

// startPostgres creates no database in a data folder that has had one, unless somebody has asked for a recovery.
func (s *Server) startPostgres(ctx context.Context) error {
	if s.hadData {
		reason, err := embeddedpg.Missing(s.path(postgresDir))
		if err != nil {
			return err
		}
		if reason != "" {
			return s.refuseAbsent(ctx, reason)
		}
	}
	say(s.progress, "starting PostgreSQL")
	pg, err := embeddedpg.Start(ctx, embeddedpg.Config{
		DataDir: s.path(postgresDir), BinDir: program.Beside("postgres", ""), Log: s.log,
	})
	if err != nil {
		return errors.Join(err, s.lastWriter())
	}
	s.onStop("PostgreSQL", pg.Stop)
	s.postgres = pg
	s.database = pg.URL
	if !s.hadData {
		return nil
	}
	return s.requireDatabases(ctx)
}

func (s *Server) requireDatabases(ctx context.Context) error {
	for _, d := range databases() {
		has, err := s.postgres.HasTables(ctx, d.name)
		if err != nil {
			return err
		}
		if !has {
			return s.refuseAbsent(ctx, "PostgreSQL has no tables in a database named "+d.name)
		}
	}
	return nil
}

// prepareDatabases creates the roles and the databases, or corrects them.
func (s *Server) prepareDatabases(ctx context.Context) error {
	for role, password := range s.secrets.Database {
		if err := s.postgres.EnsureRole(ctx, role, password); err != nil {
			return err
		}
	}
	for _, d := range databases() {
		if err := s.postgres.EnsureDatabase(ctx, d.name, d.owner, d.app); err != nil {
			return err
		}
	}
	return nil
}
