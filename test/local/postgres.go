package local

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"sync"
)

// Postgres is a PostgreSQL server in a separate process that accepts commands.
type Postgres struct {
	// Addr is the server's address.
	Addr string

	mu      sync.Mutex
	orders  io.WriteCloser
	answers *bufio.Scanner
	cmd     *exec.Cmd
}

// StartPostgres starts a server without databases, with its program and its data in dir.
func StartPostgres(ctx context.Context, dir string, log io.Writer) (*Postgres, error) {
	program := filepath.Join(dir, "run")
	if out, err := exec.CommandContext(ctx, "go", "build", "-o", program, postgresPackage).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("build %s: %w\n%s", postgresPackage, err, out)
	}
	return startPostgres(program, log, "-data", filepath.Join(dir, "postgres"))
}

const postgresPackage = "noteworks.dev/services/internal/embeddedpg/run"

// startPostgres runs services/internal/embeddedpg/run, which defines these commands.
func startPostgres(path string, log io.Writer, args ...string) (*Postgres, error) {
	p := &Postgres{cmd: exec.Command(path, args...)} // it ends when its input closes, at the latest with this process
	p.cmd.Stderr = log
	orders, err := p.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	answers, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	p.orders, p.answers = orders, bufio.NewScanner(answers)
	if err := p.cmd.Start(); err != nil {
		return nil, fmt.Errorf("start PostgreSQL: %w", err)
	}
	if !p.answers.Scan() {
		return nil, fmt.Errorf("PostgreSQL did not start: %w", p.cmd.Wait())
	}
	p.Addr = p.answers.Text()
	return p, nil
}

func (p *Postgres) order(order string) (string, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, err := fmt.Fprintln(p.orders, order); err != nil {
		return "", fmt.Errorf("%s PostgreSQL: %w", order, err)
	}
	if !p.answers.Scan() {
		return "", fmt.Errorf("%s PostgreSQL: no response", order)
	}
	return p.answers.Text(), nil
}

func (p *Postgres) do(order string) error {
	answer, err := p.order(order)
	if err == nil && answer != "ok" {
		err = errors.New(answer)
	}
	return err
}

// Kill kills the server, like a crash.
func (p *Postgres) Kill() error { return p.do("kill") }

// Restart starts a killed server again with the same data.
func (p *Postgres) Restart() error { return p.do("restart") }

// Freeze suspends its processes. Thaw resumes them.
func (p *Postgres) Freeze() error { return p.do("freeze") }

// Thaw resumes frozen processes.
func (p *Postgres) Thaw() error { return p.do("thaw") }

// AdminURL returns the URL for the superuser.
func (p *Postgres) AdminURL() (string, error) { return p.order("admin") }

// PID returns the id of the process that has started the server.
func (p *Postgres) PID() int { return p.cmd.Process.Pid }

// Stop stops the server.
func (p *Postgres) Stop() {
	_ = p.orders.Close()
	_ = p.cmd.Wait()
}
