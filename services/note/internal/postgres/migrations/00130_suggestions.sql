-- +goose Up
-- A thread.Suggestion as JSON. Null: the thread only has comments.
alter table note_threads add column suggestion text;
-- A history.Credit: who had a part in a version besides its author. In notes it counts only for the version that it names.
alter table notes add column credit jsonb;
alter table note_revisions add column credit jsonb;
-- +goose Down
alter table note_revisions drop column credit;
alter table notes drop column credit;
alter table note_threads drop column suggestion;
