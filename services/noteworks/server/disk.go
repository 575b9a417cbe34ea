package server

import (
	"fmt"

	"noteworks.dev/services/internal/disk"
)

// reserveBytes is the space that uploads leave for typing and deleting.
const reserveBytes = 128 << 20

// reserve returns the space that uploads must leave free. It includes what PostgreSQL's write-ahead
// log may still take, because PostgreSQL stops if it cannot write that.
func (s *Server) reserve() *disk.Reserve {
	return &disk.Reserve{
		Dir:   s.postgres.DataDir(),
		Bytes: func() int64 { return reserveBytes + s.postgres.WALGrowth() },
	}
}

// explainFullDisk adds to a failure that the disk of the data directory is full, if it is. PostgreSQL
// cannot write that into its log then.
func (s *Server) explainFullDisk(err error) error {
	const needed = 32 << 20 // more than a start writes
	free, known := disk.Free(s.options.Data)
	if err == nil || !known || free >= needed {
		return err
	}
	return fmt.Errorf("the disk of %s is full (%d MiB are free); make room, and start Noteworks again: %w",
		s.options.Data, free>>20, err)
}
