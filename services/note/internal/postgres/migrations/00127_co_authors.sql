-- +goose Up
-- The others who typed since the revision before. Null: nobody. In notes it counts only with typing_since.
alter table notes add column co_authors uuid[];
alter table note_revisions add column co_authors uuid[];
-- +goose Down
alter table note_revisions drop column co_authors;
alter table notes drop column co_authors;
