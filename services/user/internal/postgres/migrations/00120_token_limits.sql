-- +goose Up
-- What narrows a token within its scope. below is the id of a note, or empty.
alter table api_tokens
	add column below        text    not null default '',
	add column only_suggest boolean not null default false,
	add column no_sharing   boolean not null default false;
-- +goose Down
-- Without their limits, these tokens could do more than their people allowed.
alter table api_tokens no force row level security;
delete from api_tokens where below <> '' or only_suggest or no_sharing;
alter table api_tokens force row level security;
alter table api_tokens drop column below, drop column only_suggest, drop column no_sharing;
