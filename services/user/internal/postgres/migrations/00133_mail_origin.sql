-- +goose Up

-- How to write to a person who has no session: the address for links, and the language of their last one.
alter table people add column mail_origin text, add column mail_language text;

-- +goose StatementBegin
do $$
declare
	workspace uuid;
begin
	perform set_config('noteworks.despite_freeze', 'on', true);
	for workspace in select workspace_id from slugs loop
		perform set_config('noteworks.workspace_id', workspace::text, true);
		update people p set mail_origin = s.origin, mail_language = s.language
		from (select distinct on (person_id) * from sessions where own(workspace_id) and origin <> ''
			order by person_id, created_at desc) s
		where own(p.workspace_id) and p.id = s.person_id;
	end loop;
	perform set_config('noteworks.workspace_id', '', true);
end
$$;
-- +goose StatementEnd

-- +goose Down
alter table people drop column mail_origin, drop column mail_language;
