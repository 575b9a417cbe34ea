-- +goose Up

-- The link also shows the notes below its note.
alter table links add column below boolean not null default false;

-- +goose Down
alter table links drop column below;
