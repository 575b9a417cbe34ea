-- +goose Up
-- A site outlives its publisher. Without one, it shows nothing until an administrator takes it over.
alter table links
    alter column person_id drop not null,
    add constraint links_creator check (person_id is not null or site <> '');
