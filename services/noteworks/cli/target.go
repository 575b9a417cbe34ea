package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect"

	"noteworks.dev/services/api/gen/admin/v1/adminv1connect"
	"noteworks.dev/services/internal/transfer"

	"noteworks.dev/services/noteworks/command"
)

// timeout is the timeout of a call. It is longer than the services' own timeout of ten seconds.
const timeout = 15 * time.Second

// target is one service to call.
type target struct {
	adminv1connect.EventServiceClient
	people   adminv1connect.PersonServiceClient
	backups  adminv1connect.BackupServiceClient
	archives transfer.Client
	url      string
	token    string
	// here is the data directory of a local service, and empty for a service on a cluster.
	here string
}

// targets returns the services for a command: both local ones, or those from --server.
func (s *session) targets() (all []target, err error) {
	if s.reached == nil {
		s.reached, err = s.find()
	}
	return s.reached, err
}

func (s *session) find() ([]target, error) {
	if s.connect != nil {
		return s.connected()
	}
	var all []target
	for i, server := range s.servers {
		u, err := url.Parse(server)
		if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
			return nil, command.Misused("--server %q is not a URL such as http://localhost:8082", server)
		}
		token, err := os.ReadFile(s.tokenFiles[i])
		if err != nil {
			return nil, fmt.Errorf("read the token: %w", err)
		}
		all = append(all, newTarget(strings.TrimSuffix(server, "/"), strings.TrimSpace(string(token)), ""))
	}
	if len(all) > 0 {
		return all, nil
	}
	access, err := readAccess(s.data)
	if err != nil {
		return nil, err
	}
	s.localURLs = access.Workspaces
	s.installation = cmp.Or(s.installation, access.Installation)
	for _, service := range slices.Sorted(maps.Keys(access.Services)) {
		all = append(all, newTarget(access.Services[service], access.Token, s.data))
	}
	return all, nil
}

func newTarget(address, token, here string) target {
	introduce := connect.UnaryInterceptorFunc(func(next connect.UnaryFunc) connect.UnaryFunc {
		return func(ctx context.Context, req connect.AnyRequest) (connect.AnyResponse, error) {
			req.Header().Set("Authorization", "Bearer "+token)
			return next(ctx, req)
		}
	})
	client := &http.Client{Timeout: timeout, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	with := connect.WithInterceptors(introduce)
	return target{
		adminv1connect.NewEventServiceClient(client, address, with), adminv1connect.NewPersonServiceClient(client, address, with),
		adminv1connect.NewBackupServiceClient(client, address, with),
		transfer.NewClient(address, token), address, token, here,
	}
}

// explain adds to err what the user can do.
func (t target) explain(err error) error {
	var c *connect.Error
	if err == nil || !errors.As(err, &c) {
		return err
	}
	switch {
	case c.Code() == connect.CodeCanceled && !connect.IsWireError(err):
		return errors.New("stopped before the end; the command can be repeated")
	case c.Code() == connect.CodeUnauthenticated:
		return fmt.Errorf("%s rejected the token: it has expired, is for another audience, or its account is none of the callers there "+
			"(the values user.rpc.callers and note.rpc.callers)", t.url)
	case c.Code() == connect.CodePermissionDenied:
		return fmt.Errorf("%s accepted the token, but its account may not do this: %s", t.url, c.Message())
	case c.Code() == connect.CodeUnimplemented:
		return fmt.Errorf("%s does not support this call: check that it is the internal port (8082) of user or note, of the same version", t.url)
	case connect.IsWireError(err):
		return errors.New(c.Message())
	case t.here != "":
		return fmt.Errorf("%s does not respond: the Noteworks on the data directory %q has stopped or hangs (%w)", t.url, t.here, err)
	}
	return fmt.Errorf("%s does not respond: check that the port-forward is open and the pod runs (%w)", t.url, err)
}

// unanswered reports whether err is the lack of an answer.
func unanswered(err error) bool { return err != nil && !connect.IsWireError(err) }

// notThere reports whether err means that the target does not have the requested object.
func notThere(err error) bool { return connect.CodeOf(err) == connect.CodeNotFound }

// askOne is ask for a call that only one of the services has.
func askOne[T any](s *session, question func(target) (T, error)) (answer T, err error) {
	targets, err := s.targets()
	for i, t := range targets {
		if answer, err = question(t); connect.CodeOf(err) != connect.CodeUnimplemented || i == len(targets)-1 {
			return answer, t.explain(err)
		}
	}
	return answer, err
}

// ask calls question for each target in turn. It skips targets without the requested object, unless
// no target has it.
func ask[T any](s *session, question func(target) (T, error)) ([]T, error) {
	var (
		answers []T
		missing []string
	)
	targets, err := s.targets()
	if err != nil {
		return nil, err
	}
	for _, t := range targets {
		answer, err := question(t)
		if notThere(err) {
			missing = append(missing, t.explain(err).Error())
			continue
		}
		if err != nil {
			return answers, t.explain(err)
		}
		answers = append(answers, answer)
	}
	if len(answers) == 0 {
		return nil, errors.New(strings.Join(missing, " "))
	}
	return answers, nil
}
