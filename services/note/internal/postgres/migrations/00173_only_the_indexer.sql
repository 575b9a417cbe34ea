-- Only the indexer writes the documents of the search.

-- +goose Up
drop trigger mark_for_indexer on note_search;
drop function mark_for_indexer;
