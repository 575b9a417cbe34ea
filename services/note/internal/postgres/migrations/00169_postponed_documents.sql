-- While somebody types, a document may be older than its row's version. A mark in note_search_queue then waits.

-- +goose Up
-- A hash of what the document has besides the body. Earlier releases leave it as it is.
alter table note_search add column frame bigint;
