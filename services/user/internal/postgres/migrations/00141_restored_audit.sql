-- +goose Up

-- A restore replaces the log of a new workspace with the archive's, after it has deleted the first owner.
create policy replaces on audit_entries for delete using (
	workspace_id = nullif(current_setting('noteworks.workspace_id', true), '')::uuid
	and not exists (select from people where people.workspace_id = audit_entries.workspace_id));

-- +goose Down
drop policy replaces on audit_entries;
