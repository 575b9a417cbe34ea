-- The index now has the stems of words, and the words of titles apart. A job adds them for earlier notes.

-- +goose Up
select set_config('noteworks.sweep', 'on', true), set_config('noteworks.jobs', 'on', true);
insert into river_job (kind, queue, args, max_attempts, metadata)
select 'reindex-2', 'slow', '{}', 1000, jsonb_build_object('workspace', workspace_id) from workspaces where not deleted;
