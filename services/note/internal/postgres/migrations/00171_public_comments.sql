-- +goose Up
-- JSON: for each comment's id, whether its author lets visitors read it. Comments of 0.8.0 and earlier are missing.
-- It is not in "comments", because a replica of 0.8.0 would drop it there with each change of the thread.
alter table note_threads add column public_comments text not null default '{}';
