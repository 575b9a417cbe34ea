-- +goose Up
-- The characters that were inserted and deleted since the last revision, each up to 200. They count only with
-- typing_since. Where they are unknown, as after an upgrade or a restore, the default makes the next edit keep one.
alter table notes
    add column typed_inserted smallint not null default 200,
    add column typed_deleted smallint not null default 200;
