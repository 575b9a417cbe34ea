package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"

	"noteworks.dev/test/load/measure"
	"noteworks.dev/test/local"
	"noteworks.dev/test/port"
)

// scripts has the peers' servers, and the clients of all engines.
const scripts = "test/peers"

// engine is a server that people type in, with its PostgreSQL.
type engine struct {
	title, name string
	// start starts it with the data in dir, which is empty or its own.
	start func(ctx context.Context, dir string) (running, error)
}

// running is a started engine. The first of pids is the server.
type running struct {
	url  string
	pids []int
	stop func()
}

func (s *suite) noteworks(title string, program local.Program) engine {
	return engine{title, "noteworks", func(ctx context.Context, dir string) (running, error) {
		stack, err := program.Start(ctx, filepath.Join(dir, "data"), s.log)
		if err != nil {
			return running{}, err
		}
		return running{stack.URL, []int{stack.PID()}, func() { _, _ = stack.Stop() }}, nil // it may have been killed
	}}
}

// peer gets the PostgreSQL that Noteworks has, with the same settings, by its socket.
func (s *suite) peer(title, name string) engine {
	return engine{title, name, func(ctx context.Context, dir string) (running, error) {
		db, err := local.StartPostgres(ctx, dir, s.log)
		if err != nil {
			return running{}, err
		}
		on, err := s.startPeer(ctx, name, db)
		if err != nil {
			db.Stop()
		}
		return on, err
	}}
}

func (s *suite) startPeer(ctx context.Context, name string, db *local.Postgres) (running, error) {
	database, err := db.AdminURL()
	if err != nil {
		return running{}, err
	}
	address, err := port.ReserveAddress()
	if err != nil {
		return running{}, err
	}
	_, port, _ := net.SplitHostPort(address) // it has one
	server := exec.CommandContext(ctx, "node", filepath.Join(scripts, "server.mjs"), name, port, database)
	server.Stderr = os.Stderr
	said, err := server.StdoutPipe()
	if err == nil {
		err = server.Start()
	}
	if err != nil {
		return running{}, err
	}
	if !bufio.NewScanner(said).Scan() {
		return running{}, fmt.Errorf("%s did not start: %w", name, server.Wait())
	}
	return running{"ws://" + address, append([]int{server.Process.Pid}, measure.Children(db.PID(), "postgres")...), func() {
		_ = server.Process.Kill() // it may have been killed before
		_ = server.Wait()
		db.Stop()
	}}, nil
}

// task is what race.mjs reads and prints.
type task = map[string]any

// race runs tasks on new data, and starts the engine for each. A task gets the result of the one before. It returns the
// values of the last.
func (s *suite) race(ctx context.Context, e engine, tasks ...task) (map[string]float64, error) {
	dir, err := os.MkdirTemp("", "noteworks-load-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if err := os.Chmod(dir, 0o755); err != nil { // as root, PostgreSQL runs as another account
		return nil, err
	}
	var result struct {
		Rooms  any
		Values map[string]float64
	}
	for _, t := range tasks {
		on, err := e.start(ctx, dir)
		if err != nil {
			return nil, err
		}
		syscall.Sync() // or commits would wait for the new data directory
		all := task{"engine": e.name, "url": on.url, "pids": on.pids, "seconds": s.duration.Seconds(), "rooms": result.Rooms}
		maps.Copy(all, t)
		text, _ := json.Marshal(all) // plain values
		clients := exec.CommandContext(ctx, "node", filepath.Join(scripts, "race.mjs"), string(text))
		clients.Stderr = os.Stderr
		out, err := clients.Output()
		if on.stop(); err == nil {
			err = json.Unmarshal(out, &result)
		}
		if err != nil {
			return nil, fmt.Errorf("%s, %s: %w", e.title, t["what"], err)
		}
	}
	return result.Values, nil
}
