package world

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
)

// DeleteNotesOf runs the job that follows the deletion of a workspace, which only an operator can ask for.
func (w *World) DeleteNotesOf(ctx context.Context, slug string) error {
	return w.in(ctx, notes, func(conn *pgx.Conn) error {
		var job int64
		err := conn.QueryRow(ctx, `
with gone as (update workspaces set deleted = true where slug = $1 returning workspace_id)
insert into river_job (kind, queue, args, max_attempts, metadata)
select 'delete-workspace', 'slow', '{}', 10, jsonb_build_object('workspace', workspace_id) from gone
returning id`, slug).Scan(&job)
		if err != nil {
			return err
		}
		return appearsWithin(ctx, conn, 10*time.Minute, `select state = 'completed' from river_job where id = $1`, job)
	})
}
