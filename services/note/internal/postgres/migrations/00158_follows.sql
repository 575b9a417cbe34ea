-- +goose Up

-- Whether a person follows the changes of a note and those below it, where that differs from its parent.
create table follows (
	workspace_id uuid        not null,
	note_id      uuid        not null,
	person_id    uuid        not null,
	follows      boolean     not null,
	since        timestamptz not null, -- earlier changes notify nobody, also if their events arrive again
	primary key (workspace_id, note_id, person_id)
);
alter table follows enable row level security;
alter table follows force row level security;
create policy own_workspace on follows
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on follows
	execute function refuse_if_frozen();

-- The changes of which a follower is not notified yet.
create table followed_changes (
	workspace_id uuid        not null,
	note_id      uuid        not null,
	person_id    uuid        not null,
	top_id       uuid        not null, -- the followed note
	since        int         not null, -- the version before the first change
	authors      uuid[]      not null,
	first_at     timestamptz not null,
	last_at      timestamptz not null,
	primary key (workspace_id, note_id, person_id)
);
alter table followed_changes enable row level security;
alter table followed_changes force row level security;
create policy own_workspace on followed_changes
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on followed_changes
	execute function refuse_if_frozen();
create policy sweep_finds on followed_changes for select using (current_setting('noteworks.sweep', true) = 'on');

alter table notifications add column changes jsonb; -- only for a follower
