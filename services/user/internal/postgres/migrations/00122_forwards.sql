-- +goose Up

-- Hosts whose workspace runs in another stack. The rows belong to the installation, not to a tenant:
-- claim is the workspace's id in the other stack.
create table forwards (
	host text primary key,
	claim uuid not null,
	target text not null
);
create index forwards_claim on forwards (claim);

-- +goose Down
drop table forwards;
