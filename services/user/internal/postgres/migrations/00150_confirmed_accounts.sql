-- +goose Up

-- When the provider last signed the account in, or renewed one of its sessions. Existing accounts count from now.
alter table identities add column confirmed_at timestamptz not null default now();

-- +goose Down
alter table identities drop column confirmed_at;
