package server

import (
	"context"
	"log/slog"
	"time"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/authenticator"
	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

// factors returns the use cases for second factors, and adds their job.
func (s *Server) factors(hasher person.Hasher, jobs *job.Runner) factor.Factors {
	factors := factor.Factors{DB: s.db, Hasher: hasher, Apps: authenticator.Apps{}, Passkeys: authenticator.Passkeys{}}
	job.Handle(jobs, job.Short, func(ctx context.Context, in tenant.ID, _ factor.Encrypt) error {
		lost, err := factors.Encrypt(ctx, in)
		if lost > 0 {
			s.tel.Log.WarnContext(ctx, "codes of some apps do not work: SIGNING_KEYS_SECRET is not the one that they were stored with",
				telemetry.WorkspaceID(in), slog.Int("apps", lost))
		}
		return err
	})
	jobs.InEach(time.Hour, factor.Encrypt{}, s.db.Workspaces)
	return factors
}
