package main

import (
	"context"
	"fmt"
	"slices"

	"noteworks.dev/test/load/measure"
)

// workload is one measurement. It starts the stacks it needs. If it returns an error, its result is
// still printed.
type workload struct {
	name, about string
	run         func(ctx context.Context, s *suite) (*measure.Result, error)
}

// documented returns the workloads that have a table in the document. Together they may take 30
// minutes on 2 cores.
func documented() []workload {
	return []workload{
		{"budget", "edits while people sign in, share a note, back up or upload", budget},
		{"typing", "people who type into the same notes", typing},
		{"replicated", "how many people can type, with single servers and with replicas in other zones", replicated},
		{"neighbours", "typing and searching beside another person's script", neighbours},
		{"sizes", "reading, listing and searching a small and a large workspace", sizes},
	}
}

// others returns the workloads that run only by name.
func others() []workload {
	return []workload{
		{"screen", "a change's way to the other person's screen at one rate, in detail (the default)", screen},
		{"peers", "the same typing in ShareDB and Hocuspocus; `make bench-peers` prepares it", peers},
		{"distant", "typing with 2 ms to the database", distant},
		{"site", "the pages of a large site, and typing beside its crawler", crawled},
		{"indexing", "edits while copies of the PDFs in the folder FILES are read for the search", indexing},
		{"reconnect", "10,000 sockets that come back at once, without a gap", reconnect},
		{"rates", "a change's way to the other person's screen, at 200 to 2,000 a second", rates},
		{"fanout", "one note with 1 to 5,000 viewers", fanout},
		{"idle", "the memory of 18,000 idle sockets", idle},
		{"groups", "lists, search, shares and edits with 10,000 people in 100 groups", groups},
		{"soak", "memory, goroutines and latency over half an hour", soak},
	}
}

// choose returns the workloads with these names. "all" stands for the documented ones.
func choose(names []string) ([]workload, error) {
	if len(names) == 0 {
		names = []string{"screen"}
	}
	known := append(documented(), others()...)
	var chosen []workload
	for _, name := range names {
		switch at := slices.IndexFunc(known, func(w workload) bool { return w.name == name }); {
		case name == "all":
			chosen = append(chosen, documented()...)
		case at >= 0:
			chosen = append(chosen, known[at])
		default:
			return nil, fmt.Errorf("there is no workload %q; -h lists them", name)
		}
	}
	return chosen, nil
}
