package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/load/world"
)

const (
	// archived is the number of notes in the workspace that is backed up.
	archived = 100_000
	// fileSize is the size of each file there.
	fileSize = 2 << 20
	// none and during are the rows that the target compares.
	none, during = "no backup", "during a backup"
	// filesGB is a figure, the size of all files. The target asks for 5.
	filesGB = "GB of files"
)

// backup measures changes while a large workspace is written into an archive and read again.
func backup(ctx context.Context, s *suite) (*measure.Result, error) {
	w, err := s.start(ctx)
	if err != nil {
		return nil, err
	}
	defer w.Close()
	teams, err := w.Teams(ctx, 1)
	if err != nil {
		return nil, err
	}
	if err := w.Fill(ctx, world.Seed{Count: archived, Workspaces: teams, ReaderSees: archived}); err != nil {
		return nil, err
	}
	if err := w.Attach(ctx, teams[0].Owner, s.files<<30/fileSize, noise(fileSize)); err != nil {
		return nil, err
	}
	if err := w.Tidy(ctx); err != nil {
		return nil, err
	}
	pairs, err := s.pairs(ctx, w, s.sockets)
	if err != nil {
		return nil, err
	}
	defer world.Leave(pairs)
	r := &measure.Result{
		Title: fmt.Sprintf("%d changes a second beside a backup of %s notes and %d GB of files (ms to the screen)", s.rate, thousands(archived), s.files),
		Columns: []measure.Column{
			{Key: "p50", Title: "p50", Format: "%.2f"}, {Key: "p90", Title: "p90", Format: "%.2f"}, {Key: "p95", Title: "p95", Format: "%.2f"}, {Key: "p99", Title: "p99", Format: "%.2f"},
		},
		Figures: map[string]float64{filesGB: float64(s.files)},
	}
	slug, _, _ := strings.Cut(teams[0].Host, ".")
	command := s.program.Command(ctx, "backup", filepath.Join(w.Data(), "backup.zip"), "--workspace", slug, "--data", w.Data())
	pieces := map[string][]map[string]float64{}
	drive := func(running bool) error {
		label := none
		if running {
			label = during
		}
		// In the warm-up, a command that was stopped writes what has piled up meanwhile.
		t, err := world.Drive(ctx, pairs, w.Usage, world.Load{PerSecond: float64(s.rate), Warmup: s.warmup / 3, During: s.duration / 3})
		if t != nil {
			r.Verdict = r.Verdict.Add(t.Verdict)
			pieces[label] = append(pieces[label], quantiles(t.Screens))
			fmt.Printf("  %s: p95 %.2f ms\n", label, measure.Millis(t.Screens.At(95)))
		}
		return err
	}
	if err := beside(command, drive); err != nil {
		return r, err
	}
	for _, label := range []string{none, during} {
		put(r, label, medians(pieces[label]))
	}
	put(r, "its first piece", pieces[during][0])
	r.Text = fmt.Sprintf("The backup was stopped every other %.0f s. The first two rows are medians of %d such pieces.", (s.duration / 3).Seconds(), len(pieces[during]))
	return r, r.Verdict.Err()
}

// beside runs the command, and calls drive while it runs and while it is stopped, in turn: the machine
// changes within a minute. After each two calls the command runs alone for a moment, and gets on, so that
// drive meets all its parts. The call after that moment may be slower, so the order changes each time.
func beside(command *exec.Cmd, drive func(running bool) error) error {
	var said bytes.Buffer
	command.Stdout, command.Stderr = &said, &said
	if err := command.Start(); err != nil {
		return err
	}
	defer func() { _ = command.Process.Kill() }() // after an error, it may be stopped
	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()
	for order := []bool{true, false}; ; slices.Reverse(order) {
		for _, running := range order {
			if err := errors.Join(let(command, running), drive(running)); err != nil {
				return err
			}
		}
		if err := let(command, true); err != nil {
			return err
		}
		select {
		case err := <-ended:
			if err != nil {
				return fmt.Errorf("%s: %w\n%s", command, err, &said)
			}
			return nil
		case <-time.After(2 * time.Second):
		}
	}
}

// let stops the command, or lets it go on.
func let(command *exec.Cmd, run bool) error {
	signal := syscall.SIGSTOP
	if run {
		signal = syscall.SIGCONT
	}
	if err := command.Process.Signal(signal); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	if !run {
		time.Sleep(600 * time.Millisecond) // the service goes on until the connection's buffers are full
	}
	return nil
}

// medians returns the median of each value.
func medians(all []map[string]float64) map[string]float64 {
	middle := map[string]float64{}
	for key := range all[0] {
		values := make([]float64, len(all))
		for i, v := range all {
			values[i] = v[key]
		}
		slices.Sort(values)
		middle[key] = values[len(values)/2]
	}
	return middle
}
