-- +goose Up
alter table notes add column kept_until timestamptz; -- after a restore, the clean-up leaves it in the trash so long
