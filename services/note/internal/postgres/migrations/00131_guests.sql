-- +goose Up
alter table people add column guest boolean not null default false;

-- +goose Down
alter table people drop column guest;
