-- The index of tasks, and their reminders. Package task explains them.
--
-- There are no foreign keys to notes: their locks would make people who type wait for the indexer.
-- The indexes by date have conditions that are always true. They keep PostgreSQL from reading such a whole
-- index for one note, which it would plan while the table is small.

-- +goose Up

-- The notes that have tasks.
create table task_notes (
	workspace_id uuid        not null,
	note_id      uuid        not null,
	version      int         not null, -- in which the indexer found these tasks
	checksum     text        not null, -- of the tasks
	truncated    boolean     not null,
	listed_at    timestamptz not null default now(), -- since when it has tasks outside of the trash
	primary key (workspace_id, note_id)
);
create index task_notes_truncated on task_notes (workspace_id, note_id) where truncated;
alter table task_notes enable row level security;
alter table task_notes force row level security;
create policy own_workspace on task_notes
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on task_notes execute function refuse_if_frozen();

create table tasks (
	workspace_id uuid    not null,
	note_id      uuid    not null,
	line         int     not null,
	done         boolean not null,
	due          date    not null, -- infinity if it has none, so that it comes last
	text         text    not null,
	heading      text    not null,
	primary key (workspace_id, note_id, line)
);
create index tasks_by_date on tasks (workspace_id, done, due, note_id, line) where due > '-infinity';
alter table tasks enable row level security;
alter table tasks force row level security;
create policy own_workspace on tasks
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on tasks execute function refuse_if_frozen();

-- It repeats done and due, so that one index has a person's tasks in their order.
create table task_assignees (
	workspace_id uuid    not null,
	note_id      uuid    not null,
	line         int     not null,
	person_id    uuid    not null, -- all zeros for an unassigned task
	done         boolean not null,
	due          date    not null,
	primary key (workspace_id, note_id, line, person_id)
);
create index task_assignees_by_date on task_assignees (workspace_id, person_id, done, due, note_id, line)
	where person_id is not null;
create index task_assignees_open on task_assignees (due, workspace_id) where not done;
alter table task_assignees enable row level security;
alter table task_assignees force row level security;
create policy own_workspace on task_assignees
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on task_assignees execute function refuse_if_frozen();
create policy sweep_finds on task_assignees for select using (current_setting('noteworks.sweep', true) = 'on');

-- What each person's browser last reported.
create table time_zones (
	workspace_id uuid not null,
	person_id    uuid not null,
	name         text not null,
	primary key (workspace_id, person_id)
);
alter table time_zones enable row level security;
alter table time_zones force row level security;
create policy own_workspace on time_zones
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on time_zones execute function refuse_if_frozen();

alter table notifications add column due date; -- only in a reminder of tasks
create unique index notifications_due on notifications (workspace_id, person_id, due, note_id) where due is not null;
