-- +goose Up
-- What the owner sees about backups. backup_failure is why the latest one failed, or empty. Until the first
-- backup, its age counts from backup_expected_at, which is NULL for workspaces that are created later.
alter table workspaces
    add column backed_up_at timestamptz,
    add column backup_failure text not null default '',
    add column backup_expected_at timestamptz default now();
alter table workspaces alter column backup_expected_at drop default;
