package change

import (
	"time"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/user/internal/postgres"
)

// CheckLinks is the job that revokes the public links whose creators may no longer share their notes. Package link
// runs it.
type CheckLinks struct{}

// Kind implements job.Job.
func (CheckLinks) Kind() string { return "check-links" }

// Queue implements job.Job.
func (CheckLinks) Queue() string { return job.Default }

// groupDelay lets the note service learn of a group's members first.
const groupDelay = 5 * time.Second

// AddCheckLinks adds the job after a change that can take a role away, if the workspace has links.
func AddCheckLinks(tx *gorm.DB, delay time.Duration) error {
	if n, err := postgres.Count(tx.Table("links").Where("site = ''")); err != nil || n == 0 {
		return err
	}
	return job.AddUnlessWaiting(tx, CheckLinks{}, delay)
}
