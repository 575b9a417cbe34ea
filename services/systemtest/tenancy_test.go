package systemtest

import (
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"

	"noteworks.dev/test/client"
	"noteworks.dev/test/testenv"
)

// TestNoRouteReachesAcrossWorkspaces calls every operation of both OpenAPI files in each way into one
// workspace, with the ids of another in each of its parameters.
func TestNoRouteReachesAcrossWorkspaces(t *testing.T) {
	t.Parallel()
	a := attack(t)
	member := client.New(a.other.url(), nil)
	a.must(member.Register(a.ctx(), "max@other.example", "Max", password))
	own := a.furnish(a.other, a.mallory, member)
	a.remember()
	// The slug is in the title of the note, and in the other addresses.
	secrets := []string{a.slug, "bob@example.com", a.ann.User().ID, a.gus.User().ID, a.editors, a.secret}
	for name, id := range a.ids {
		if name != "version" {
			secrets = append(secrets, id)
		}
	}
	ask := func(what, token string, l letter) answered {
		got := a.send(token, a.at(a.other.host(), l))
		for _, secret := range secrets {
			if strings.Contains(got.text, secret) && !strings.Contains(l.path, secret) {
				t.Errorf("%s answered %d with the other workspace's %s: %.300s", what, got.status, secret, got.text)
			}
		}
		return got
	}
	for _, w := range testenv.Sample(t, own.ways, 3) {
		for _, o := range a.operations {
			x := attempt{o, w}
			if o.by != "accessToken" || !w.reaches(o) {
				continue
			}
			a.requireRefusal(x.String()+" at the other's host", a.send(w.Token(), a.good(o)), http.StatusUnauthorized)
			if o.method == http.MethodGet {
				a.requireDone(x.String()+" with own ids", ask(x.String(), w.Token(), a.goodAt(o, own.ids)))
			}
			for foreign, ids := range mixtures(o, own.ids, a.ids) {
				what := fmt.Sprintf("%s with the other's%s", x, foreign)
				if got := ask(what, w.Token(), a.goodAt(o, ids)); !o.discreet() {
					a.requireRefusal(what, got, http.StatusNotFound)
				}
			}
		}
		what := "an export of the other's note " + w.how
		a.requireRefusal(what, ask(what, w.Token(), letter{method: http.MethodGet, path: "/api/v1/export?note=" + a.ids["id"]}), http.StatusNotFound)
	}
	for _, o := range a.operations {
		if !strings.HasPrefix(o.path, "/api/v1/links/") || o.id == "listSites" { // that names no link
			continue
		}
		a.requireRefusal(o.id+" with the other's link", ask(o.id, "", a.good(o)), http.StatusNotFound)
		if o.id == "playLinkedFile" { // the path names the other's file
			a.requireRefusal(o.id+" with an own link", ask(o.id, "", a.good(o).with("Cookie", "nw_file="+own.secret+":")), http.StatusNotFound)
		} else if o.id != "openLink" && o.id != "listLinkedPages" { // the body names the other's file or thread
			l := a.good(o).inHand(a.bodies[o.id].set("secret", own.secret).String())
			a.requireRefusal(o.id+" with an own link", ask(o.id, "", l), http.StatusNotFound)
		}
	}
	a.requireUnharmed()
}

// mixtures returns the ids for o's path in each combination with at least one foreign id, by the names of
// those.
func mixtures(o operation, own, foreign map[string]string) map[string]map[string]string {
	all := map[string]map[string]string{"": own}
	for _, p := range o.params {
		if p.In != "path" || own[p.Name] == foreign[p.Name] {
			continue
		}
		for names, ids := range maps.Clone(all) {
			mixed := maps.Clone(ids)
			mixed[p.Name] = foreign[p.Name]
			all[names+" "+p.Name] = mixed
		}
	}
	delete(all, "")
	return all
}

// invitation is the data that an owner passes on.
type invitation struct {
	ID   string `json:"id"`
	Code string `json:"code"`
}

func (w *world) invite(owner *client.Client, email string) invitation {
	w.t.Helper()
	var made invitation
	_, err := owner.Do(w.ctx(), http.MethodPost, "/api/v1/invitations", nil, map[string]string{"email": email}, &made)
	w.must(err)
	return made
}
