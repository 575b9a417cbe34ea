-- +goose Up

-- SCIM has sent the attribute emails for the person, so their address does not follow userName.
alter table people add column has_emails boolean not null default false;

-- +goose Down
alter table people drop column has_emails;
