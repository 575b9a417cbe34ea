-- +goose Up
-- The BCP 47 tag of the language that a person chose. Until then it is empty, and their browser decides.
alter table people add column language text not null default '';
