// Package documents fills a workspace with PDFs, for tests and benchmarks of the search in files.
package documents

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"noteworks.dev/test/client"
)

// Count is the number of ordinary PDFs that Index uploads.
const Count = 500

// Index uploads Count different copies of the PDFs in a folder, and some broken and huge ones. It waits until all are
// read, and returns how many have each state of the search.
func Index(ctx context.Context, c *client.Client, folder string) (map[string]int, error) {
	names, err := filepath.Glob(filepath.Join(folder, "*.pdf"))
	if err != nil || len(names) == 0 {
		return nil, errors.Join(fmt.Errorf("the folder %q has no PDFs", folder), err)
	}
	n, err := c.Create(ctx, "Documents", "")
	var content []byte
	for i := 0; i < Count && err == nil; i++ {
		if content, err = os.ReadFile(names[i%len(names)]); err == nil {
			_, err = c.Upload(ctx, n.ID, "good.pdf", fmt.Appendf(content, "\n%% copy %d\n", i))
		}
	}
	if err != nil {
		return nil, err
	}
	padded := func(megabytes int) []byte { return slices.Concat(content, bytes.Repeat([]byte(" "), megabytes<<20)) }
	for _, bad := range [][]byte{content[:len(content)/2], []byte("%PDF-1.7"), padded(60), padded(70)} {
		if _, err := c.Upload(ctx, n.ID, "bad.pdf", bad); err != nil {
			return nil, err
		}
	}
	return await(ctx, c, n.ID)
}

func await(ctx context.Context, c *client.Client, note string) (map[string]int, error) {
	for {
		var files struct{ Items []struct{ Search string } }
		_, err := c.Do(ctx, http.MethodGet, "/api/v1/notes/"+note+"/files", nil, nil, &files)
		if client.StatusOf(err) == http.StatusUnauthorized && c.Refresh(ctx) == nil {
			continue
		} else if err != nil {
			return nil, err
		}
		states := map[string]int{}
		for _, f := range files.Items {
			states[f.Search]++
		}
		if states["waiting"] == 0 {
			return states, nil
		}
		select {
		case <-ctx.Done():
			return states, ctx.Err()
		case <-time.After(2 * time.Second):
		}
	}
}
