// Package importer brings notes from other programs into a workspace. It runs the web app's own
// importer, web/src/features/import, in a JavaScript engine: the same files become the same notes,
// with the same ids. This package gives the script what a browser would: files, requests and time.
// The engine is Node.js, or a built-in one that only interprets and is about twenty times slower.
// Imports no other package of Noteworks.
package importer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
)

// Target is where the notes go, and what to do.
type Target struct {
	// URL is the address of the workspace.
	URL string
	// Token is an API token of the person whose notes they become.
	Token string
	// Below is the id of the note that the notes come below; empty for the top.
	Below string
	// Flat makes tags of folders, and no tree.
	Flat bool
	// Rows makes a note of each row of a CSV file.
	Rows bool
	// Encoding is that of the files that are not Unicode, from EncodingName. If empty, it is guessed.
	Encoding string
	// Copy also imports the notes that an earlier release has imported at another place.
	Copy bool
	// Deleted also imports the notes that somebody has deleted since an earlier import.
	Deleted bool
	// Node is a program that FindNode has found; empty for the built-in engine.
	Node string
	// Preview only counts.
	Preview bool
	// Progress is called with what is done and its share, from 0 to 1.
	Progress func(done string, share float64)
	// Warn is called with a line that the person should read before anything is sent.
	Warn func(line string)
}

// Result says what was found and imported.
type Result struct {
	// Notes are new; Known ones are in the workspace already, and stay as they are.
	Notes int `json:"notes"`
	Known int `json:"known"`
	// Folders become notes, too. The other numbers do not count them.
	Folders int `json:"folders"`
	// Files are no notes. They are attached to the notes that link to them.
	Files    int       `json:"files"`
	Imported int       `json:"imported"`
	Problems []Problem `json:"problems"`
	// Incomplete notes are known, and lack files. The import adds them.
	Incomplete int `json:"incomplete,omitempty"`
	// PlainTables is true if there are CSV files whose rows Target.Rows would make notes of.
	PlainTables bool `json:"plainTables,omitempty"`
	// Failure says why the import ended early, if it did.
	Failure string `json:"failure,omitempty"`
}

// Problem is something that was not imported as it is.
type Problem struct {
	Path string `json:"path"`
	// Why is the reason, one of those in docs/use/import.md. Text explains it.
	Why  string `json:"why"`
	Text string `json:"text"`
}

// Lost reports whether it is missing in the workspace, though it was to be imported.
func (p Problem) Lost() bool {
	return slices.Contains([]string{"unreadable", "damaged", "tooLarge", "bomb", "outside", "twice", "refused"}, p.Why)
}

// Run imports the files and folders at paths. The script is the built importer.
func Run(ctx context.Context, script string, paths []string, to Target) (result Result, err error) {
	if _, err := os.Stat(script); err != nil {
		return result, fmt.Errorf("the importer is a part of the web app, which is not built: %w", err)
	}
	found := &files{}
	defer found.close()
	named, err := found.add(paths)
	if err != nil {
		return result, err
	}
	order, err := json.Marshal(struct {
		Files    any    `json:"files"`
		OnlyLook bool   `json:"onlyLook"`
		Below    string `json:"below,omitempty"`
		IsFlat   bool   `json:"isFlat"`
		Rows     bool   `json:"hasRowNotes"`
		Encoding string `json:"encoding,omitempty"`
		Copy     bool   `json:"withElsewhere"`
		Deleted  bool   `json:"withDeleted"`
	}{named, to.Preview, to.Below, to.Flat, to.Rows, to.Encoding, to.Copy, to.Deleted})
	if err != nil {
		return result, fmt.Errorf("list the files: %w", err)
	}
	running, stop := context.WithCancel(ctx)
	h := &host{ctx: running, to: to, files: found, client: newClient(), answers: make(chan answer)}
	run := h.runBuiltIn
	if to.Node != "" {
		run = h.runNode
	}
	err = run(script, string(order))
	stop()
	h.drain()
	switch {
	case ctx.Err() != nil:
		return result, ErrStopped
	case err != nil:
		return result, fmt.Errorf("the importer failed: %w", err)
	case h.failure != "":
		return result, errors.New(h.failure)
	}
	if err := json.Unmarshal([]byte(h.result), &result); err != nil {
		return result, fmt.Errorf("read the result: %w", err)
	}
	return result, nil
}
