package webhook

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"

	"gorm.io/gorm"

	"noteworks.dev/services/internal/job"
	"noteworks.dev/services/internal/secret"
	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/postgres"
)

// target is what is stored encrypted. The address of a chat is a credential, too.
type target struct {
	url    string
	secret []byte
}

// storedTarget is SQL for the target of the webhook h. Earlier releases stored it in two plain columns.
const storedTarget = `coalesce(h.encrypted, '\x00'::bytea || h.secret || convert_to(h.url, 'UTF8'))`

// encrypt returns the columns encrypted and receiver.
func (w Webhooks) encrypt(hook string, t target) (stored []byte, receiver string, err error) {
	u, err := url.Parse(t.url)
	if err != nil {
		return nil, "", fmt.Errorf("webhook %s has no valid address", hook) // the cause has the address
	}
	stored, err = w.Keys.Encrypt(hook, slices.Concat(t.secret, []byte(t.url)))
	return stored, u.Scheme + "://" + u.Host, err
}

// decrypt reads storedTarget. current is false if encrypt would store it in another way.
func (w Webhooks) decrypt(hook string, stored []byte) (t target, current bool, err error) {
	value, current, err := w.Keys.Decrypt(hook, stored)
	if err == nil && len(value) < secretSize {
		err = secret.ErrUnknownKey
	}
	if err != nil {
		return t, false, err
	}
	return target{url: string(value[secretSize:]), secret: value[:secretSize]}, current, nil
}

// Encrypt is the job that encrypts all targets with the present key. It leaves those alone that no key decrypts.
type Encrypt struct{}

// Kind implements job.Job.
func (Encrypt) Kind() string { return "encrypt-webhooks" }

// Queue implements job.Job.
func (Encrypt) Queue() string { return job.Default }

// Encrypt runs the job.
func (w Webhooks) Encrypt(ctx context.Context, in note.WorkspaceID, _ Encrypt) error {
	type row struct {
		ID      string
		Stored  []byte
		IsPlain bool
	}
	all, err := postgres.Get(ctx, w.DB, in, func(tx *gorm.DB) (all []row, err error) {
		err = tx.Table("webhooks h").Select("id, encrypted is null as is_plain, " + storedTarget + " as stored").Find(&all).Error
		return all, err
	})
	for _, r := range all {
		t, current, failed := w.decrypt(r.ID, r.Stored)
		if errors.Is(failed, secret.ErrUnknownKey) || current && !r.IsPlain {
			continue
		}
		err = errors.Join(err, failed, w.DB.In(ctx, in, func(tx *gorm.DB) error {
			stored, receiver, err := w.encrypt(r.ID, t)
			if err != nil {
				return err
			}
			return tx.Table("webhooks").Where("id = ?", r.ID).Updates(map[string]any{"encrypted": stored, "receiver": receiver, "url": nil, "secret": nil}).Error
		}))
	}
	return err
}
