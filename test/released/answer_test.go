package released

import (
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"noteworks.dev/test/client"
)

// views are the answers of the API, by person and path. A refusal is its status.
type views map[string]map[string]any

// answers asks for everything as each person, until nothing of expected is missing, and a job has read all files.
func answers(t *testing.T, site string, k keys, expected views) views {
	t.Helper()
	people, got := signIn(t, site, k), views{}
	eventually(t, func() string {
		for email, c := range people {
			got[email] = seenBy(t, c, k.Written)
			for path, answer := range got[email] {
				if slices.Contains(fieldOfItems(answer, "search"), "waiting") {
					return "a file is not read: " + path
				}
			}
		}
		return strings.Join(missing("", expected, got), "\n")
	})
	return got
}

// signIn returns the active people, by e-mail address.
func signIn(t *testing.T, site string, k keys) map[string]*client.Client {
	t.Helper()
	people := map[string]*client.Client{}
	for email, password := range k.Passwords {
		people[email] = client.New(site, nil)
		if err := people[email].Login(t.Context(), email, password); err != nil {
			t.Fatalf("%s cannot sign in: %v", email, err)
		}
	}
	return people
}

// eventually waits until check has no complaint: the search index and people's roles follow events.
func eventually(t *testing.T, check func() (complaint string)) {
	t.Helper()
	deadline, again := time.Now().Add(timeout), time.NewTicker(250*time.Millisecond)
	defer again.Stop()
	for complaint := check(); complaint != ""; complaint = check() {
		if (<-again.C).After(deadline) {
			t.Fatalf("after %s:\n%s", timeout, complaint)
		}
	}
}

// seenBy returns all that the API answers to a person, by path. It changes nothing.
func seenBy(t *testing.T, c *client.Client, written time.Time) map[string]any {
	t.Helper()
	seen := map[string]any{}
	get := func(path string) any {
		if answer, asked := seen[path]; asked {
			return answer
		}
		var answer any
		if _, err := c.Do(t.Context(), http.MethodGet, path, nil, nil, &answer); err != nil {
			if status := client.StatusOf(err); status == 0 || status >= 500 {
				t.Fatalf("%s: %v", path, err)
			}
			answer = float64(client.StatusOf(err))
		}
		seen[path] = answer
		return answer
	}
	for _, path := range []string{"me", "me/tokens", "me/apps", "webhooks", "workspace", "users", "invitations", "tags", "notifications"} {
		get("/api/v1/" + path)
	}
	apps, _ := seen["/api/v1/me/apps"].(map[string]any)
	delete(apps, "url") // it has this run's port
	get(auditUntil(written))
	for _, id := range fieldOfItems(get("/api/v1/groups"), "id") {
		get("/api/v1/groups/" + id)
	}
	for _, word := range []string{"Bob", "東京", "waits"} {
		get("/api/v1/notes?q=" + url.QueryEscape(word))
	}
	for _, view := range []string{"all", "mine", "shared", "pinned", "archived", "trash"} {
		for _, id := range fieldOfItems(get("/api/v1/notes?view="+view), "id") {
			note := "/api/v1/notes/" + id
			for _, part := range []string{"", "/path", "/shares", "/groups", "/access-requests", "/changes?since=1", "/threads", "/links", "/notifications", "/revisions/1"} {
				get(note + part)
			}
			for _, version := range fieldOfItems(get(note+"/revisions"), "version") {
				get(note + "/revisions/" + version)
			}
			for _, file := range fieldOfItems(get(note+"/files"), "id") {
				seen["/api/v1/files/"+file] = fmt.Sprintf("SHA-256 %x", sha256.Sum256(download(t, c, "/api/v1/files/"+file)))
			}
		}
	}
	return seen
}

// auditUntil returns the path of the audit log without later entries, such as the test's own sign-ins.
func auditUntil(written time.Time) string {
	return "/api/v1/audit?limit=100&to=" + written.Format(time.RFC3339)
}

// fieldOfItems returns one field of each item in a list.
func fieldOfItems(list any, field string) []string {
	var all []string
	page, _ := list.(map[string]any)
	items, _ := page["items"].([]any)
	for _, item := range items {
		fields, _ := item.(map[string]any)
		all = append(all, fmt.Sprint(fields[field]))
	}
	return all
}

func download(t *testing.T, c *client.Client, path string) []byte {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, c.Base()+path, nil)
	must(t, err)
	req.Header.Set("Authorization", "Bearer "+c.Token())
	res, err := http.DefaultClient.Do(req)
	must(t, err)
	defer func() { _ = res.Body.Close() }()
	content, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, error %v: %.200s", path, res.Status, err, content)
	}
	return content
}

// missing lists what then has and now lacks or has with another value. It ignores new fields.
func missing(path string, then, now any) []string {
	switch then := then.(type) {
	case nil:
		return nil
	case views:
		people, _ := now.(views)
		var all []string
		for _, person := range slices.Sorted(maps.Keys(then)) {
			all = append(all, missing(person, then[person], people[person])...)
		}
		return all
	case map[string]any:
		fields, _ := now.(map[string]any)
		var all []string
		for _, key := range slices.Sorted(maps.Keys(then)) {
			all = append(all, missing(path+" "+key, then[key], fields[key])...)
		}
		return all
	case []any:
		items, _ := now.([]any)
		if len(items) != len(then) {
			return []string{fmt.Sprintf("%s: there are %d, not %d", path, len(items), len(then))}
		}
		var all []string
		for i := range then {
			all = append(all, missing(fmt.Sprintf("%s %d", path, i), then[i], items[i])...)
		}
		return all
	}
	if !reflect.DeepEqual(then, now) {
		return []string{fmt.Sprintf("%s: it is %.100v, not %.100v", path, now, then)}
	}
	return nil
}
