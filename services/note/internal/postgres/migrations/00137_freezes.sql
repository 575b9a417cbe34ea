-- While a workspace moves to another stack, the database refuses its writes. Package freeze explains it.
-- A new table with a workspace's data needs the trigger, too; a test asks for it.

-- +goose Up
create table freezes (
	workspace_id uuid    primary key,
	frozen       boolean not null,
	decided_at   bigint  not null -- in microseconds, by the caller's clock
);
alter table freezes enable row level security;
alter table freezes force row level security;
create policy own_workspace on freezes
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);

-- The advisory lock that all writing transactions of a workspace share.
create function freeze_lock(workspace uuid) returns bigint language sql immutable
return hashtextextended('freeze:' || workspace::text, 0);

-- +goose StatementBegin
create function refuse_if_frozen() returns trigger language plpgsql as $$
declare
	workspace uuid := nullif(current_setting('noteworks.workspace_id', true), '');
begin
	if workspace is null or current_setting('noteworks.despite_freeze', true) = 'on' then
		return null;
	end if;
	-- The lock comes first. Then either the freeze waits for this transaction, or the next statement sees it.
	perform pg_advisory_xact_lock_shared(freeze_lock(workspace));
	if exists (select from freezes where workspace_id = workspace and frozen) then
		raise exception 'the workspace is moving' using errcode = 'NW001';
	end if;
	return null;
end
$$;

do $$
declare
	name text;
begin
	for name in
		select relname from pg_class where relnamespace = 'public'::regnamespace and relkind = 'r' and relforcerowsecurity
			and relname !~ '^(outbox|river_|freezes)'
	loop
		execute format('create trigger refuse_if_frozen before insert or update or delete on %I execute function refuse_if_frozen()', name);
	end loop;
end
$$;
-- +goose StatementEnd
