-- +goose Up
-- encrypted has the secret and the address. receiver is the address without its path and credentials.
-- url and secret are those of earlier releases. A job of the service, which has the key, empties them.
alter table webhooks
	add column encrypted bytea,
	add column receiver  text,
	alter column url drop not null,
	alter column secret drop not null;
