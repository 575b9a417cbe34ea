package store

import "noteworks.dev/services/internal/job"

// EndOverdue is the job that ends the access of guests and the time of sealed notes.
type EndOverdue struct{}

// Kind implements job.Job.
func (EndOverdue) Kind() string { return "end-overdue" }

// Queue implements job.Job.
func (EndOverdue) Queue() string { return job.Default }
