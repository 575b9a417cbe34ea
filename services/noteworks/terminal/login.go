package terminal

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"noteworks.dev/services/internal/secret"

	"noteworks.dev/services/noteworks/client"
	"noteworks.dev/services/noteworks/command"
)

// account is a workspace and an API token for it. The JSON is how it is kept.
type account struct {
	URL   string `json:"url"`
	Token string `json:"token"`
}

func (s *session) accountFile() (string, error) {
	dir := s.Getenv("XDG_CONFIG_HOME")
	if home := s.Getenv("HOME"); dir == "" && home != "" {
		dir = filepath.Join(home, ".config")
	}
	if dir == "" {
		return "", errors.New("HOME is not set. Set it, or NOTEWORKS_URL and NOTEWORKS_TOKEN")
	}
	return filepath.Join(dir, "noteworks", "login.json"), nil
}

// connect uses the environment if it has a token, and otherwise the last login. A token never goes to the other's address.
func (s *session) connect() (*api, error) {
	if token := s.Getenv("NOTEWORKS_TOKEN"); token != "" {
		address, err := workspaceAt(s.Getenv("NOTEWORKS_URL"))
		if err != nil {
			return nil, fmt.Errorf("NOTEWORKS_URL: %w", err)
		}
		return newAPI(account{URL: address, Token: strings.TrimSpace(token)}), nil
	}
	file, err := s.accountFile()
	if err != nil {
		return nil, err
	}
	var kept account
	switch text, err := os.ReadFile(file); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, errors.New("you are not signed in. To sign in: noteworks login URL")
	case err != nil:
		return nil, err
	case json.Unmarshal(text, &kept) != nil || kept.URL == "":
		return nil, fmt.Errorf("%s is damaged. To sign in again: noteworks login URL", file)
	}
	return newAPI(kept), nil
}

// workspaceAt also takes a host name alone, and the address of a note or of the account settings.
func workspaceAt(address string) (string, error) {
	whole := address
	if !strings.Contains(whole, "://") {
		whole = "https://" + whole
	}
	u, err := url.Parse(whole)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return "", command.Misused("%q should be the address of a workspace, such as https://notes.example.org", address)
	}
	path, _, _ := strings.Cut(u.EscapedPath(), "/n/")
	path, _, _ = strings.Cut(path, "/settings/account/")
	return u.Scheme + "://" + u.Host + strings.TrimSuffix(strings.TrimRight(path, "/"), "/settings"), nil
}

func (s *session) login() *cobra.Command {
	return &cobra.Command{
		Use: "login URL", Short: "sign in to a workspace with an API token, from a prompt or standard input",
		Args: cobra.ExactArgs(1), ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(c *cobra.Command, args []string) error { return s.signIn(c.Context(), args[0]) },
	}
}

func (s *session) signIn(ctx context.Context, address string) error {
	address, err := workspaceAt(address)
	file, noHome := s.accountFile()
	if err := cmp.Or(err, noHome); err != nil {
		return err
	}
	token, err := s.askToken(ctx, address)
	if err != nil {
		return err
	}
	if !secret.Valid(secret.APIToken, token) {
		return fmt.Errorf("this is not a complete API token. Create one at %s/settings/account/apps", address)
	}
	a := newAPI(account{URL: address, Token: token})
	defer a.Close()
	var me struct{ Name, Email string }
	if err := a.Call(ctx, http.MethodGet, "me", nil, &me); err != nil {
		return err
	}
	if err := keep(file, a.account); err != nil {
		return fmt.Errorf("keep the token: %w", err)
	}
	return s.result(map[string]string{"url": address, "name": me.Name, "email": me.Email}, "Signed in to "+address+" as "+printable(me.Name)+".\n")
}

// askToken does not show what is typed.
func (s *session) askToken(ctx context.Context, address string) (string, error) {
	fd, typed := terminalOf(s.In)
	if !typed {
		line, err := bufio.NewReader(io.LimitReader(s.In, 1<<10)).ReadString('\n')
		if errors.Is(err, io.EOF) {
			err = nil
		}
		return strings.TrimSpace(line), err
	}
	before, err := term.GetState(fd)
	if err != nil {
		return "", err
	}
	defer func() { _ = term.Restore(fd, before) }() // after Ctrl-C, the terminal would show no letters
	s.tell("Create an API token at %s/settings/account/apps, paste it here and press Enter.", address)
	token, err := awaited(ctx, func() ([]byte, error) { return term.ReadPassword(fd) })
	return strings.TrimSpace(string(token)), err
}

// awaited lets Ctrl-C end the wait for standard input.
func awaited(ctx context.Context, read func() ([]byte, error)) ([]byte, error) {
	type result struct {
		text []byte
		err  error
	}
	done := make(chan result, 1)
	go func() {
		text, err := read()
		done <- result{text, err}
	}()
	select {
	case r := <-done:
		return r.text, r.err
	case <-ctx.Done():
		return nil, errors.New("interrupted")
	}
}

// keep writes a file that only its owner can read.
func keep(file string, a account) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(file), "login-*")
	if err != nil {
		return err
	}
	defer func() { _ = os.Remove(f.Name()) }() // it is gone after success
	if err := errors.Join(json.NewEncoder(f).Encode(a), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), file)
}

func (s *session) logout() *cobra.Command {
	return &cobra.Command{
		Use: "logout", Short: "delete the token from this machine", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(*cobra.Command, []string) error {
			file, err := s.accountFile()
			if err == nil {
				err = os.Remove(file)
			}
			if err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
			return s.result(map[string]bool{"signedIn": false}, "Signed out. The token stays valid until you revoke it in the app's settings.\n")
		},
	}
}

// api is a client of the workspace of an account.
type api struct {
	account
	*client.Client
}

func newAPI(to account) *api { return &api{to, client.New(to.URL, to.Token)} }
