package transfer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"

	archivev1 "noteworks.dev/services/api/gen/archive/v1"
	"noteworks.dev/services/internal/archive"
)

// leavingMeanwhile returns services in which somebody leaves between the snapshots, so many times. It also returns
// the number of errands that the last dump of the note service got.
func leavingMeanwhile(times int) (Parts, *int) {
	var errands []*archivev1.Errand
	got := new(int)
	return Parts{
		Describe: func(context.Context) (Description, error) { return Description{Errands: errands}, nil },
		DumpUser: func(_ context.Context, _ Request, begun func() error, _ Writer) error { return begun() },
		DumpNote: func(_ context.Context, of Request, begun func() error, _ Writer) error {
			*got = len(of.Errands)
			if len(errands) < times {
				errands = append(errands, &archivev1.Errand{EventId: fmt.Sprint(len(errands))})
			}
			return begun()
		},
	}, got
}

func TestTheSnapshotsAreTakenAgainAfterAnErrandBetweenThem(t *testing.T) {
	t.Parallel()
	from, got := leavingMeanwhile(2)
	if _, err := Join(t.Context(), from, archive.Workspace{}, &bytes.Buffer{}); err != nil || *got != 2 {
		t.Errorf("the note service got %d errands: %v", *got, err)
	}
}

func TestNothingIsWrittenWhileErrandsKeepComing(t *testing.T) {
	t.Parallel()
	from, _ := leavingMeanwhile(100)
	var written bytes.Buffer
	if _, err := Join(t.Context(), from, archive.Workspace{}, &written); !errors.Is(err, errOvertaken) {
		t.Errorf("got %v", err)
	}
	if written.Len() > 0 {
		t.Errorf("%d bytes were written", written.Len())
	}
}
