-- +goose Up
-- Without a choice, earlier releases were open. So their rows have was_open, and their owners get a notice.
alter table workspaces add column was_open boolean not null default true;

-- mailed_hashes are those of further codes, which only the mailbox has got, one behind the other.
-- member_shares are a member's pending shares.
-- mail is what became of the latest e-mail: waiting, sent or failed.
alter table invitations
    add column mailed_hashes bytea,
    add column member_shares jsonb,
    add column mail text not null default '';
