-- +goose Up
-- The words at an anchor, by which they are recognised when they move; empty if they are not known. Vacant:
-- they are gone, and what is typed in their place replaces them.
alter table note_threads add column anchor_words text not null default '', add column anchor_vacant boolean not null default false;
-- +goose Down
alter table note_threads drop column anchor_words, drop column anchor_vacant;
