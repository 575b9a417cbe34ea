-- The index now has the parts of versions, numbers and codes. A job adds them for earlier notes.

-- +goose Up
select set_config('noteworks.sweep', 'on', true), set_config('noteworks.jobs', 'on', true);
insert into river_job (kind, queue, args, max_attempts, metadata)
select 'reindex', 'slow', '{}', 1000, jsonb_build_object('workspace', workspace_id) from workspaces where not deleted;
