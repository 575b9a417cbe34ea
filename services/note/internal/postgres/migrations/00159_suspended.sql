-- +goose Up
alter table workspaces add column suspended boolean not null default false; -- but not for a move
