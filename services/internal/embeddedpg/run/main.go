// Command run runs a private PostgreSQL server for a test that breaks it from outside:
//
//	run -data DIR -role note_owner=secret -role note_app=secret -database notes=note_owner,note_app
//
// It prints one line, the server's address on loopback. Then it reads commands, one a line, and
// answers each with "ok" or an error: "kill" (like a crash), "restart", "freeze" and "thaw"
// (SIGSTOP and SIGCONT), "admin" (prints the superuser's URL). At the end of its input it stops the
// server and exits.
package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"noteworks.dev/services/internal/embeddedpg"
	"noteworks.dev/test/proxy"
)

// timeout limits a start and a stop.
const timeout = time.Minute

// pairs is a flag that may be repeated: name=value.
type pairs map[string]string

func (p pairs) String() string { return fmt.Sprint(len(p)) }

func (p pairs) Set(text string) error {
	name, value, ok := strings.Cut(text, "=")
	if !ok {
		return errors.New("should be name=value")
	}
	p[name] = value
	return nil
}

func main() {
	roles, databases, settings := pairs{}, pairs{}, pairs{}
	data := flag.String("data", "", "the data directory")
	flag.Var(roles, "role", "role=password")
	flag.Var(databases, "database", "database=owner,other")
	flag.Var(settings, "set", "setting=value of the server's")
	flag.Parse()
	if err := run(*data, roles, databases, settings); err != nil {
		fmt.Fprintln(os.Stderr, "embeddedpg/run:", err)
		os.Exit(1)
	}
}

func run(data string, roles, databases, settings pairs) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	server, err := embeddedpg.Start(ctx, embeddedpg.Config{DataDir: data, Settings: settings})
	if err != nil {
		return err
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		server.Thaw()
		_ = server.Stop(ctx) // kills the server after the timeout
	}()
	if err := ensure(ctx, server, roles, databases); err != nil {
		return err
	}
	// Toxiproxy supports only TCP. The server still requires passwords.
	tcp, err := proxy.Listen(proxy.To("unix", filepath.Join(server.SocketDir(), ".s.PGSQL.5432")))
	if err != nil {
		return err
	}
	defer tcp.Close()
	_, _ = fmt.Fprintln(os.Stdout, tcp.Addr())
	return obey(server, tcp.Addr(), os.Stdin, os.Stdout)
}

func ensure(ctx context.Context, server *embeddedpg.Server, roles, databases pairs) error {
	for role, password := range roles {
		if err := server.EnsureRole(ctx, role, password); err != nil {
			return err
		}
	}
	for name, list := range databases {
		owner, others, _ := strings.Cut(list, ",")
		if err := server.EnsureDatabase(ctx, name, owner, strings.Split(others, ",")...); err != nil {
			return err
		}
	}
	return nil
}

func obey(server *embeddedpg.Server, addr string, orders io.Reader, answers io.Writer) error {
	lines := bufio.NewScanner(orders)
	for lines.Scan() {
		answer := "ok"
		switch lines.Text() {
		case "kill":
			server.Kill()
		case "restart":
			if err := restart(server); err != nil {
				answer = strings.ReplaceAll(err.Error(), "\n", " ")
			}
		case "freeze":
			server.Freeze()
		case "thaw":
			server.Thaw()
		case "admin":
			u, err := url.Parse(server.AdminURL())
			if err != nil {
				return err
			}
			u.Host, u.RawQuery = addr, "sslmode=disable"
			answer = u.String()
		default:
			answer = "unknown command"
		}
		_, _ = fmt.Fprintln(answers, answer)
	}
	return lines.Err()
}

func restart(server *embeddedpg.Server) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return server.Restart(ctx)
}
