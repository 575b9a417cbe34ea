-- +goose Up
alter table people
	add column admin boolean not null default false,
	add column guest boolean not null default false,
	add column guest_until timestamptz,
	add column leaving text not null default '',
	add column sealed_until timestamptz,
	-- An address that waits for its proof.
	add column next_email text not null default '',
	add column next_email_hash bytea not null default '',
	add column next_email_until timestamptz,
	-- What an identity provider has said by SCIM.
	add column user_name text not null default '',
	add column external_id text not null default '',
	add column given_name text not null default '',
	add column family_name text not null default '',
	add column unlisted boolean not null default false;
create unique index people_user_name on people (workspace_id, lower(user_name)) where user_name <> '' and not unlisted;
alter table invitations add column guest jsonb; -- null for a member
alter table groups
	add column external_id text not null default '',
	add column self_joined jsonb not null default '{}'; -- times by person
alter table workspaces add column scim_hash bytea, add column scim_since timestamptz;

-- +goose Down
alter table workspaces drop column scim_hash, drop column scim_since;
alter table groups drop column external_id, drop column self_joined;
alter table invitations drop column guest;
alter table people drop column admin, drop column guest, drop column guest_until, drop column leaving, drop column sealed_until,
	drop column next_email, drop column next_email_hash, drop column next_email_until,
	drop column user_name, drop column external_id, drop column given_name, drop column family_name, drop column unlisted;
