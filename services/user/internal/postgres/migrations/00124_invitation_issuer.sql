-- +goose Up

-- Who has issued an invitation or the join link. It is revoked with their status.
alter table invitations
	add column created_by uuid,
	add foreign key (workspace_id, created_by) references people (workspace_id, id) on delete cascade;
create index invitations_of_person on invitations (workspace_id, created_by);

-- The audit log knows who has issued the open ones. Those from an archive count as the sharer's, or
-- else as the owner's. Row-level security also applies here, so this enters each workspace.
-- +goose StatementBegin
do $$
declare
	workspace uuid;
begin
	for workspace in select workspace_id from slugs loop
		perform set_config('noteworks.workspace_id', workspace::text, true);
		with issued as (
			select i.id, i.created_at, coalesce(
				(select a.actor_id from audit_entries a where a.action = 'invitation.created' and a.object_id = i.id limit 1),
				(i.guest -> 'shares' -> 0 ->> 'by')::uuid,
				(select id from people where role = 'owner')) as issuer
			from invitations i
		), valid as (
			select i.id, i.issuer from issued i join people p on p.id = i.issuer
			where p.active and (p.admin or p.role = 'owner') and not exists (
				select from audit_entries a where a.action in ('person.deactivated', 'admin.dismissed') and a.object_id = p.id and a.at > i.created_at)
		)
		update invitations i set created_by = v.issuer from valid v where v.id = i.id;
		delete from invitations where created_by is null;
	end loop;
	perform set_config('noteworks.workspace_id', '', true);
end
$$;
-- +goose StatementEnd

-- +goose Down
alter table invitations drop column created_by;
