-- +goose Up

-- What was read in a content. The key is its hash, because the id of a deleted content can be used again.
create table file_texts (
	workspace_id uuid     not null,
	hash         bytea    not null,
	outcome      text     not null, -- extract.Outcome
	languages    text     not null, -- of the stems
	terms        tsvector not null, -- of all its parts
	primary key (workspace_id, hash)
);
-- The workspace is an array here, so that no plan can find it by the key and then read the terms of all its files.
create index file_texts_terms on file_texts using gin ((array[workspace_id]), terms)
	with (gin_pending_list_limit = 512);

-- A page, a slide, or a piece of a sheet or a long text. Its terms are read only for the files that a search has found.
create table file_parts (
	workspace_id uuid     not null,
	hash         bytea    not null,
	number       int      not null,
	page         int      not null,
	sheet        text     not null,
	text         text     not null,
	terms        tsvector not null,
	primary key (workspace_id, hash, number)
);

alter table file_texts enable row level security;
alter table file_texts force row level security;
create policy own_workspace on file_texts
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on file_texts execute function refuse_if_frozen();

alter table file_parts enable row level security;
alter table file_parts force row level security;
create policy own_workspace on file_parts
	using (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid)
	with check (workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid);
create trigger refuse_if_frozen before insert or update or delete on file_parts execute function refuse_if_frozen();

-- As note_search_matches: under row-level security, PostgreSQL would not use the index.
create policy finds_ids on file_texts for select to current_user using (true);

-- +goose StatementBegin
create function file_text_matches(query tsquery) returns table (hash bytea)
language sql stable security definer set search_path = public, pg_temp set enable_seqscan = off
begin atomic
	select t.hash from file_texts t
	where array[t.workspace_id] @> array[nullif(current_setting('noteworks.workspace_id', true), '')::uuid]
		and own(t.workspace_id) is true and t.terms @@ (select query);
end;
-- +goose StatementEnd
