do $$
declare
	grantee constant text := current_setting('noteworks.grantee');
	item record;
begin
	-- Serialises services that start at the same time: concurrent updates of the catalogue would fail.
	perform pg_advisory_xact_lock(hashtext('noteworks.grants'));

	-- CloudNativePG 1.31 and later revoke it from public.
	if not has_database_privilege(grantee, current_database(), 'connect') then
		execute format('grant connect on database %I to %I', current_database(), grantee);
	end if;
	execute format('grant usage on schema public to %I', grantee);
	execute format('revoke create on schema public from %I', grantee);

	-- The role gets no rights on partitions, only on their parents: the parent's row-level security does
	-- not apply to a partition that is addressed by its own name. The table of applied migrations
	-- belongs to the owner; services only read it.
	for item in
		select c.oid::regclass as name, c.relispartition or c.relname = 'goose_db_version' as closed, c.relname = 'goose_db_version' as legible
		from pg_class c
		where c.relnamespace = 'public'::regnamespace and c.relowner = current_user::regrole and c.relkind in ('r', 'p', 'v', 'm')
	loop
		if item.closed then
			execute format('revoke all on table %s from %I', item.name, grantee);
			if item.legible then
				execute format('grant select on table %s to %I', item.name, grantee);
			end if;
		else
			execute format('grant select, insert, update, delete on table %s to %I', item.name, grantee);
		end if;
	end loop;

	for item in
		select c.oid::regclass as name
		from pg_class c
		where c.relnamespace = 'public'::regnamespace and c.relowner = current_user::regrole and c.relkind = 'S'
	loop
		execute format('grant usage on sequence %s to %I', item.name, grantee);
	end loop;

	-- Functions of extensions belong to the superuser and are already public.
	for item in
		select p.oid::regprocedure as name
		from pg_proc p
		where p.pronamespace = 'public'::regnamespace and p.proowner = current_user::regrole
	loop
		execute format('revoke execute on routine %s from public', item.name);
		execute format('grant execute on routine %s to %I', item.name, grantee);
	end loop;
end
$$;
