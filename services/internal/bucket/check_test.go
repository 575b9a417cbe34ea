package bucket_test

import (
	"strings"
	"testing"

	"noteworks.dev/services/internal/bucket"
	"noteworks.dev/services/internal/preflight"
	"noteworks.dev/services/internal/testing/s3test"
)

func TestACheckLeavesNothingInAFolder(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if got := bucket.Check(t.Context(), "URL", "file://"+dir); got.Status != preflight.Passed || names(t, dir) != nil {
		t.Errorf("%+v, and the folder has %q", got, names(t, dir))
	}
}

func TestACheckTellsABucketFromOneThatIsMissing(t *testing.T) {
	t.Parallel()
	url := s3test.Start(t)
	if got := bucket.Check(t.Context(), "URL", url); got.Status != preflight.Passed {
		t.Errorf("%+v", got)
	}
	got := bucket.Check(t.Context(), "URL", strings.Replace(url, "s3://", "s3://missing-", 1))
	if got.Status != preflight.Failed || !strings.Contains(got.Found, "NoSuchBucket") {
		t.Errorf("%+v", got)
	}
}
