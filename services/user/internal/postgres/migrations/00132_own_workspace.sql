-- +goose Up

-- own is the condition by which a statement keeps to the transaction's workspace, whatever the policies
-- say. PostgreSQL inlines it, so indexes apply. The policies have the same expression.
create function own(workspace uuid) returns boolean language sql stable parallel safe
return workspace = nullif(current_setting('noteworks.workspace_id', true), '')::uuid;

-- +goose Down
drop function own;
