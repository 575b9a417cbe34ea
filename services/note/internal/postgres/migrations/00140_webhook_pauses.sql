-- +goose Up
alter table webhooks
	add column paused_until timestamptz, -- nothing is sent before
	add column switched_off boolean not null default false; -- the receiver has answered 410

-- +goose Down
alter table webhooks drop column paused_until, drop column switched_off;
