package testenv

// Queries for the background work that a service has yet to do. Each returns one column of text. Wait for
// the jobs first, because they add notes to the indexer's queue.
const (
	// PendingJobs lists the jobs that are due or have failed, and whose kind is like $1. It leaves out the
	// deliveries of webhooks, which depend on their receiver.
	PendingJobs = `select 'a job waits: ' || kind from river_job
		where finalized_at is null and (scheduled_at <= now() or errors is not null)
			and kind like $1 and kind <> 'send-webhook'`

	// PendingIndexing lists the notes that wait for the note service's indexer.
	PendingIndexing = `select 'a note waits: ' || note_id from note_search_queue`
)
