-- +goose Up

-- The owner or an administrator has deactivated the person, so SCIM cannot reactivate them.
alter table people add column deactivated_here boolean not null default false;

-- The audit log says who has deactivated somebody; without an entry, it was not SCIM if that has never
-- written them. Their links for a new password or address must not work after a reactivation.
-- +goose StatementBegin
do $$
declare
	workspace uuid;
begin
	for workspace in select workspace_id from slugs loop
		perform set_config('noteworks.workspace_id', workspace::text, true);
		update people p set reset_hash = '', next_email = '', next_email_hash = '', next_email_until = null,
			deactivated_here = leaving in ('sealed', 'done') or coalesce(
				(select a.actor_id is not null from audit_entries a where a.action = 'person.deactivated' and a.object_id = p.id order by a.at desc limit 1),
				user_name = '' and not unlisted)
		where not active;
	end loop;
	perform set_config('noteworks.workspace_id', '', true);
end
$$;
-- +goose StatementEnd

-- +goose Down
alter table people drop column deactivated_here;
