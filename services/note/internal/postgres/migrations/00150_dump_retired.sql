-- +goose Up
-- pg_dump, which has an empty search path, reads the retired tables too. They have no rows.
-- +goose StatementBegin
create or replace function retired() returns boolean language plpgsql immutable as $$
begin
	if current_setting('search_path') = '' then
		return false;
	end if;
	raise exception 'the database has been upgraded; this release cannot use it' using errcode = '57P03';
end
$$;
-- +goose StatementEnd
