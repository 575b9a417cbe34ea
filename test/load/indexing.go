package main

import (
	"context"
	"fmt"
	"os"

	"noteworks.dev/test/client"
	"noteworks.dev/test/documents"
	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
)

// indexing measures the budget while the PDFs of the folder FILES are read for the search.
func indexing(ctx context.Context, s *suite) (*measure.Result, error) {
	w, people, err := s.startWithPeople(ctx, 1)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	pairs, err := s.pairs(ctx, w, s.sockets)
	if err != nil {
		return nil, err
	}
	defer world.Leave(pairs)
	uploader := client.New(w.URL, client.Loopback())
	if err := uploader.Login(ctx, people[0].Email, w.Password); err != nil {
		return nil, err
	}
	index := func(ctx context.Context) error {
		states, err := documents.Index(ctx, uploader, os.Getenv("FILES"))
		fmt.Printf("  %v\n", states)
		return err
	}
	r := budgetTable()
	label := fmt.Sprintf("%d PDFs and some bad ones are indexed", documents.Count)
	if err := s.beside(ctx, w, pairs, disturbance{label, index}, r); err != nil {
		return r, err
	}
	return r, judge(r)
}
