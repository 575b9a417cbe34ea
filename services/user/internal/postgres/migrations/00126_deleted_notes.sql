-- +goose Up

-- Links, tokens, apps and invitations are revoked when the note that they name is deleted permanently.
-- The audit log has the deletions so far.
-- +goose StatementBegin
do $$
declare
	workspace uuid;
begin
	for workspace in select workspace_id from slugs loop
		perform set_config('noteworks.workspace_id', workspace::text, true);
		with deleted as (
			select object_id as note, at from audit_entries where action = 'note.deleted'
		), links as (
			delete from links l using deleted d where l.note_id = d.note and l.created_at < d.at
		), tokens as (
			delete from api_tokens t using deleted d where t.below = d.note::text and t.created_at < d.at
		)
		delete from invitations i using deleted d
		where i.guest -> 'shares' @> jsonb_build_array(jsonb_build_object('note', d.note)) and i.created_at < d.at;
	end loop;
	perform set_config('noteworks.workspace_id', '', true);
end
$$;
-- +goose StatementEnd
