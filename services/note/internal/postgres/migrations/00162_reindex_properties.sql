-- +goose Up
-- Front matter with a value that is not valid YAML has properties now, so tables and boards need them.
-- The second job corrects what replicas of 0.6.0 index during the upgrade.
select set_config('noteworks.sweep', 'on', true), set_config('noteworks.jobs', 'on', true);
insert into river_job (kind, queue, args, max_attempts, metadata, scheduled_at)
select 'reindex-3', 'slow', '{"onlyTasks": true}', 1000, jsonb_build_object('workspace', workspace_id), now() + delay
from workspaces, unnest(array[interval '0', interval '1 hour']) delay where not deleted;
