package bucket

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"gocloud.dev/blob"

	"noteworks.dev/services/internal/preflight"
)

const checkTimeout = 10 * time.Second

// Check writes, reads, lists and deletes one small object at address, which is the value of a setting.
func Check(ctx context.Context, setting, address string) preflight.Result {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	b, err := Open(ctx, address)
	if err != nil {
		return preflight.Fail(setting, err.Error(), "correct the URL, or create the folder")
	}
	defer func() { _ = b.Close() }() // nothing is open
	if err := tryObject(ctx, b); err != nil {
		cure := "check the bucket's name, region and endpoint, and that the credentials have " +
			"s3:PutObject, s3:GetObject, s3:DeleteObject and s3:ListBucket"
		if strings.HasPrefix(address, "file:") {
			cure = "give the service's account write access to the folder"
		}
		return preflight.Fail(setting, strings.Join(strings.Fields(err.Error()), " "), cure)
	}
	return preflight.Pass(setting, "an object can be written, read, listed and deleted")
}

func tryObject(ctx context.Context, b *blob.Bucket) (err error) {
	key := "check-" + rand.Text()
	if err := b.WriteAll(ctx, key, []byte("check"), nil); err != nil {
		return fmt.Errorf("cannot write: %w", err)
	}
	defer func() {
		if failed := b.Delete(ctx, key); failed != nil {
			err = errors.Join(err, fmt.Errorf("cannot delete: %w", failed))
		}
	}()
	if _, err := b.ReadAll(ctx, key); err != nil {
		return fmt.Errorf("cannot read: %w", err)
	}
	if _, _, err := b.ListPage(ctx, blob.FirstPageToken, 1, &blob.ListOptions{Prefix: key}); err != nil {
		return fmt.Errorf("cannot list: %w", err)
	}
	return nil
}
