-- +goose Up

-- PostgreSQL prepares each subquery of a statement at each call, also one that it then skips. It prepares those of
-- PL/pgSQL only when they run. So each save of a note no longer pays for what few notes have.

-- +goose StatementBegin

-- verification_of, for a statement that rarely needs it.
create function verification_json(note uuid) returns json language plpgsql stable
set plan_cache_mode = force_generic_plan as $$
begin
	return (select verification from verification_of(note));
end $$;

-- retirement_of as the JSON of note.Retirement, with the titles that the person may read.
create function retirement_json(note uuid, person uuid) returns json language plpgsql stable
set plan_cache_mode = force_generic_plan as $$
begin
	return (select json_build_object('at', r.retired_at, 'by', r.retired_by,
		'byName', coalesce((select p.name from people p where own(p.workspace_id) and p.id = r.retired_by), ''),
		'inherited', r.note_id <> note,
		'above', (select json_build_object('id', r.note_id, 'title', title)
			from title_for(nullif(r.note_id, note), person)),
		'replacement', (select json_build_object('id', r.replacement_id, 'title', title)
			from title_for(nullif(r.replacement_id, note), person)))
	from retirement_of(note) r);
end $$;

-- +goose StatementEnd
