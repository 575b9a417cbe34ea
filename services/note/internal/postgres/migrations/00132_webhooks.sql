-- +goose Up

-- Addresses that hear of what happens in the notes that a person sees.
create table webhooks (
	workspace_id uuid        not null,
	id           uuid        not null,
	person_id    uuid        not null,
	url          text        not null,
	format       text        not null,
	events       jsonb       not null,
	note_id      uuid, -- the top of a subtree; null for all notes
	secret       bytea       not null,
	origin       text        not null, -- of the workspace, for links
	created_at   timestamptz not null,
	run          uuid, -- names the one job that may send
	wake_at      timestamptz, -- when that job runs; -infinity while it sends, null without one
	primary key (workspace_id, id)
);
create index webhooks_of_person on webhooks (workspace_id, person_id);
alter table webhooks enable row level security;
alter table webhooks force row level security;
create policy own_workspace on webhooks
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);

-- What waits to be sent, and the log of what was. Titles are read when sending.
create table webhook_deliveries (
	workspace_id uuid        not null,
	webhook_id   uuid        not null,
	id           uuid        not null,
	event        text        not null,
	note_id      uuid        not null,
	version      integer     not null,
	thread_id    uuid,
	comment_id   uuid,
	actor_id     uuid,
	at           timestamptz not null,
	traceparent  text        not null,
	due_at       timestamptz, -- null once it is delivered or given up
	attempts     integer     not null default 0,
	attempted_at timestamptz,
	status       integer     not null default 0, -- of the last answer
	failure      text        not null default '', -- of the last attempt
	primary key (workspace_id, webhook_id, id),
	foreign key (workspace_id, webhook_id) references webhooks (workspace_id, id) on delete cascade
);
create index webhook_deliveries_due on webhook_deliveries (workspace_id, webhook_id, due_at) where due_at is not null;
create index webhook_deliveries_log on webhook_deliveries (workspace_id, webhook_id, at);
create index webhook_deliveries_changes on webhook_deliveries (workspace_id, webhook_id, note_id, version) where event = 'note.changed';
alter table webhook_deliveries enable row level security;
alter table webhook_deliveries force row level security;
create policy own_workspace on webhook_deliveries
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);

-- +goose Down
drop table webhook_deliveries, webhooks;
