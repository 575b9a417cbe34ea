-- +goose Up

-- For a tag with the tags below it.
create index note_tags_by_prefix on note_tags (workspace_id, tag_key text_pattern_ops, note_id);

-- note_search_titled without its limit, which counts hidden notes too. Call it in a select list: there it
-- reads only the rows that the caller takes.
-- +goose StatementBegin
create function note_search_by_title(prefix text) returns setof uuid
language sql stable security definer set search_path = public, pg_temp set enable_sort = off
begin atomic
	select s.note_id from note_search s
	where own(s.workspace_id) and left(s.title, 100) operator(pg_catalog.~>=~) prefix
		and left(s.title, 100) operator(pg_catalog.~<~) (prefix || U&'\+10FFFF')
	order by left(s.title, 100) using operator(pg_catalog.~<~);
end;
-- +goose StatementEnd
