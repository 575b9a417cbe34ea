package event

import (
	"fmt"
	"strconv"

	"github.com/nats-io/nats.go"
)

// The headers of an atomic batch, which a stream stores completely or not at all (NATS ADR-50).
const (
	headerBatchID       = "Nats-Batch-Id"
	headerBatchSequence = "Nats-Batch-Sequence"
	headerBatchCommit   = "Nats-Batch-Commit"
)

// A batch has up to maxBatch messages; a server's default limit is 1,000. maxBatchBytes limits their size, because
// the stream's leader holds them in memory.
const maxBatch, maxBatchBytes = 512, 1 << 20

// leaderVersionKey is the metadata in which a stream's leader reports its version.
const leaderVersionKey = "_nats.ver"

// supportsBatches requires NATS 2.14. Version 2.10 would store the messages of a batch unchecked,
// and early releases of 2.12 lose messages when the leader changes (nats-server issue 7460).
func supportsBatches(version string) bool {
	atLeast, err := versionAtLeast(version, 2, 14)
	return err == nil && atLeast
}

func versionAtLeast(version string, wantMajor, wantMinor int) (bool, error) {
	var major, minor int
	if _, err := fmt.Sscanf(version, "%d.%d", &major, &minor); err != nil {
		return false, fmt.Errorf("%q is not a version", version)
	}
	return major > wantMajor || major == wantMajor && minor >= wantMinor, nil
}

// batchLength returns how many of the publishes fit into one batch; at least one. A stream refuses a
// batch as a whole, so it must fit into the half of the stream's limit that trimming leaves free.
func batchLength(unsent []pending, streamLimit uint64) int {
	limit := uint64(maxBatchBytes)
	if streamLimit > 0 {
		limit = min(limit, streamLimit/4)
	}
	var bytes uint64
	for i, p := range unsent {
		bytes += p.size
		if i == maxBatch || i > 0 && bytes > limit {
			return i
		}
	}
	return len(unsent)
}

// markAtomic makes the messages one batch.
func markAtomic(batch []*nats.Msg, id string) {
	for i, msg := range batch {
		msg.Header[headerBatchID] = []string{id}
		msg.Header[headerBatchSequence] = []string{strconv.Itoa(i + 1)}
	}
	batch[len(batch)-1].Header[headerBatchCommit] = []string{"1"}
}
