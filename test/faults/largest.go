package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/test/client"
	"noteworks.dev/test/local"
)

const (
	// podMemory is the limit of each service in the chart.
	podMemory = 256 << 20
	// largeAtOnce is how many requests of each kind arrive together, each about a note of its own.
	largeAtOnce = 32
	largeSize   = 1_000_000
)

// chartLimits gives Go the limits that it derives in the chart's pods.
func chartLimits(_ *world, o *local.SpreadOptions) error {
	o.Notes, o.Gateways = 1, 1
	o.Settings["GOMEMLIMIT"] = fmt.Sprint(podMemory - podMemory/10)
	o.Settings["GOMAXPROCS"] = "2"
	return nil
}

// largeText returns prose, a table, a list or one paragraph. It links to a note, so that the service parses it.
func largeText(number int, linked string) string {
	shapes := []string{
		"The offer %d goes out on Friday. We ask for `a reply` within a week.\n\n",
		"| row %d | one | two |\n", "- [ ] %d\n", "We go on %d times. ",
	}
	var text strings.Builder
	fmt.Fprintf(&text, "Alpha links to [it](/n/%s).\n\n", linked)
	shape := shapes[number%len(shapes)]
	if shape[0] == '|' {
		text.WriteString("| a | b | c |\n| - | - | - |\n")
	}
	for i := 0; text.Len() < largeSize; i++ {
		fmt.Fprintf(&text, shape, i)
	}
	return text.String() + "\n\nOmega."
}

type object = map[string]any

// largeRequest is about one large note.
type largeRequest struct {
	kind, method, path string
	body               any
}

// largeRequests returns one of each kind. Each is valid after those before it, whether they succeeded or not.
func largeRequests(n client.Note, linked string) []largeRequest {
	const get, post, notes = http.MethodGet, http.MethodPost, "/api/v1/notes"
	path, end := notes+"/"+n.ID, len(n.Body)
	tool := func(name string, arguments object) largeRequest {
		call := object{"name": name, "arguments": arguments}
		message := object{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call}
		return largeRequest{name, post, "/mcp", message}
	}
	late := object{"key": uuid.NewString(), "change": edit.Replace(end, end/4, end/4, "late")}
	typed := object{"version": 1, "key": uuid.NewString(), "change": edit.Replace(end, end/2, end/2, "typed")}
	suggestion := object{"anchor": object{"version": 1, "from": 0, "to": 5}, "replacement": "Beta"}
	return []largeRequest{
		{"read", get, path, nil},
		{"type", post, path + "/changes", typed},
		{"merge", post, path + "/changes/merge", object{"version": 1, "base": n.Body, "edits": []object{late}}},
		{"suggest", post, path + "/threads", suggestion},
		{"list comments", get, path + "/threads", nil},
		tool("read_note", object{"id": n.ID}),
		tool("edit_note", object{"id": n.ID, "version": 1, "edits": []object{{"old": "Omega", "new": "The end"}}}),
		{"export", get, "/api/v1/export?note=" + n.ID, nil},
		{"search", get, notes + "?q=alpha", nil},
		{"list backlinks", get, notes + "?limit=4&linksTo=" + linked, nil},
		{"replace", http.MethodPatch, path, object{"body": strings.ReplaceAll(n.Body, "7", "8")}},
		{"list changes", get, path + "/changes?since=1", nil},
		{"read a revision", get, path + "/revisions/1", nil},
		{"restore a revision", post, path + "/revisions/1/restore", nil},
		{"duplicate", post, path + "/duplicate", object{}},
		{"create", post, notes, object{"title": "More", "body": n.Body}},
		{"import", post, "/api/v1/import", object{"items": []object{{"title": "More", "body": n.Body}}}},
	}
}

// publicRequests publishes a large note with a file and as many comments as it may have.
func publicRequests(ctx context.Context, owner *client.Client, linked string) ([]largeRequest, error) {
	n, err := owner.Create(ctx, "Discussed", "")
	if err != nil {
		return nil, err
	}
	file, err := owner.Upload(ctx, n.ID, "a.bin", make([]byte, 4<<20))
	if err != nil {
		return nil, err
	}
	body := fmt.Sprintf("[File](/files/%s)\n\n%s", file, largeText(1, linked))
	if _, err := owner.Change(ctx, n.ID, n.Version, body); err != nil {
		return nil, err
	}
	threads := "/api/v1/notes/" + n.ID + "/threads"
	for err == nil {
		_, err = owner.Do(ctx, http.MethodPost, threads, nil, object{"body": strings.Repeat("So it is. ", 999)}, nil)
	}
	if client.StatusOf(err) != http.StatusConflict {
		return nil, err
	}
	secret, err := owner.Publish(ctx, n.ID, object{"role": "commenter", "below": true})
	return []largeRequest{
		{"list huge threads", http.MethodGet, threads, nil},
		{"open a public link", http.MethodPost, "/api/v1/links/open", object{"secret": secret}},
		{"download a public file", http.MethodPost, "/api/v1/links/file", object{"secret": secret, "id": file}},
	}, err
}

// sendLargest lets a colleague of the crew send the requests, one kind after the other.
func sendLargest(ctx context.Context, r *round) error {
	member := client.New(r.URL(), nil)
	if err := member.Register(ctx, "large@example.com", "Member", guestsPassword); err != nil {
		return err
	}
	var token struct{ Token string }
	create := object{"name": "script", "scope": "write", "expiresInDays": 1}
	if _, err := member.Do(ctx, http.MethodPost, "/api/v1/me/tokens", nil, create, &token); err != nil {
		return err
	}
	member = member.WithToken(token.Token)
	linked, err := member.Create(ctx, "Linked", "")
	if err != nil {
		return err
	}
	byKind := make([][]largeRequest, len(largeRequests(linked, "")))
	for i := range largeAtOnce {
		n, err := member.Create(ctx, "Large", largeText(i, linked.ID))
		if err != nil {
			return err
		}
		for kind, request := range largeRequests(n, linked.ID) {
			byKind[kind] = append(byKind[kind], request)
		}
	}
	public, err := publicRequests(ctx, member, linked.ID)
	if err != nil {
		return err
	}
	for _, request := range public {
		byKind = append(byKind, slices.Repeat([]largeRequest{request}, largeAtOnce))
	}
	for _, requests := range byKind {
		succeeded, err := sendAtOnce(ctx, member, requests)
		r.must(requests[0].kind, err)
		peak, err := r.takePeakMemory()
		if err != nil {
			return err
		}
		r.check(succeeded > 0 && peak < podMemory, "%s: %d done in %d MiB", requests[0].kind, succeeded, peak>>20)
	}
	return nil
}

// sendAtOnce returns one of the errors other than busy.
func sendAtOnce(ctx context.Context, c *client.Client, requests []largeRequest) (int64, error) {
	var (
		all       errgroup.Group
		succeeded atomic.Int64
	)
	for _, request := range requests {
		all.Go(func() error {
			done, err := request.send(ctx, c)
			if done {
				succeeded.Add(1)
			}
			if problem, ok := errors.AsType[*client.Problem](err); ok && problem.Code == "busy" {
				return nil
			}
			return err
		})
	}
	err := all.Wait()
	return succeeded.Load(), err
}

func (l largeRequest) send(ctx context.Context, c *client.Client) (done bool, err error) {
	header := http.Header{"Accept": {"application/json, text/event-stream"}}
	if note, restores := strings.CutSuffix(l.path, "/revisions/1/restore"); restores || l.method == http.MethodPatch {
		current, err := c.Do(ctx, http.MethodHead, note, nil, nil, nil)
		if err != nil {
			return false, err
		}
		header.Set("If-Match", current.Get("ETag"))
	}
	if l.kind == "export" { // it waits for memory for as long as it takes
		c = c.WithoutTimeout()
	}
	if l.path != "/mcp" {
		_, err = c.Do(ctx, l.method, l.path, header, l.body, nil)
		return err == nil, err
	}
	var tool struct{ Result struct{ IsError bool } }
	_, err = c.Do(ctx, l.method, l.path, header, l.body, &tool)
	return err == nil && !tool.Result.IsError, err
}

// takePeakMemory returns the most bytes that a service has had since the last call. As for a pod's limit, the
// pages of the program's file do not count, because Linux can drop them.
func (w *world) takePeakMemory() (most int, _ error) {
	for _, name := range w.Names("") {
		dir := fmt.Sprint("/proc/", w.Process(name).PID())
		status, err := os.ReadFile(dir + "/status")
		if err != nil {
			return 0, err
		}
		kB := map[string]int{}
		for line := range strings.Lines(string(status)) {
			key, value, _ := strings.Cut(strings.TrimSuffix(line, " kB\n"), ":")
			kB[key], _ = strconv.Atoi(strings.TrimSpace(value)) // other lines do not matter
		}
		most = max(most, (kB["VmHWM"]-kB["RssFile"])<<10)
		if err := os.WriteFile(dir+"/clear_refs", []byte("5"), 0); err != nil {
			return 0, err
		}
	}
	return most, nil
}

func nobodyElseRefused(_ context.Context, r *round) error {
	acknowledged, failed := r.outcomes()
	r.check(acknowledged > 0 && failed == 0, "%d writes of others, %d failed", acknowledged, failed)
	return nil
}
