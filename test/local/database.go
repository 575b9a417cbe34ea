package local

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

func (s *Spread) preparePostgres() (err error) {
	var settings, contents []string
	for name, value := range s.options.Postgres {
		settings = append(settings, "-set", name+"="+value)
	}
	if s.options.Standby {
		settings = append(settings, "-set", "wal_level=replica", "-set", "max_wal_senders=4", "-set",
			"wal_keep_size=128MB")
	}
	for role, password := range s.database {
		contents = append(contents, "-role", role+"="+password)
	}
	contents = append(contents, "-database", "users=user_owner,user_app", "-database", "notes=note_owner,note_app")
	s.Postgres, err = s.startDatabase("postgres", settings, contents...)
	if err != nil || !s.options.Standby {
		return err
	}
	return s.addStandby(settings)
}

func (s *Spread) startDatabase(name string, settings []string, more ...string) (*Postgres, error) {
	args := slices.Concat([]string{"-data", filepath.Join(s.options.Dir, name)}, settings, more)
	return startPostgres(s.programs.path("postgres"), s.options.Log(name), args...)
}

// addStandby copies the stopped primary, so pg_basebackup is not needed. From then on, a commit waits for the standby.
func (s *Spread) addStandby(settings []string) (err error) {
	s.Postgres.Stop()
	from, to := filepath.Join(s.options.Dir, "postgres"), filepath.Join(s.options.Dir, "standby")
	if output, err := exec.CommandContext(context.Background(), "cp", "-Rp", from, to).CombinedOutput(); err != nil {
		return fmt.Errorf("copy the primary: %w\n%s", err, output)
	}
	if err := os.WriteFile(filepath.Join(to, "cluster", "standby.signal"), nil, 0o666); err != nil {
		return err
	}
	s.Postgres, err = s.startDatabase("postgres", settings, "-set", "synchronous_standby_names=*")
	if err != nil {
		return err
	}
	admin, err := s.Postgres.AdminURL()
	if err != nil {
		return err
	}
	primary, err := url.Parse(admin)
	if err != nil {
		return err
	}
	if primary.Host, err = s.via("standby", "postgres", s.Postgres.Addr); err != nil {
		return err
	}
	s.standby, err = s.startDatabase("standby", settings, "-set", "primary_conninfo="+primary.String())
	return err
}
