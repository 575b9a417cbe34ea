package systemtest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/internal/testing/servicetest"
	"noteworks.dev/test/client"
)

func TestNoFileRunsInABrowser(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann := w.owner()
		for _, c := range []struct{ name, content, kind string }{
			{"a.svg", `<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>`, "image/svg+xml"},
			{"b.svg", `<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>`, "image/svg+xml"},
			{"drawn.svg", "<!-- by hand -->\n<!DOCTYPE svg [<!ENTITY a \"b\">]>\n<svg>", "image/svg+xml"},
			{"page.svg", `<html><svg></svg></html>`, "text/html"},
			{"memo", "\x00\x00\x00\x18ftypM4A \x00\x00\x00\x00", "audio/mp4"},
			{"song", "\xff\xfb\x90\x64\x00", "audio/mpeg"},
			{"record", "fLaC\x00", "audio/flac"},
			{"c.png", `<!doctype html><script>alert(1)</script>`, "text/html"},
			{"d.html", "%PDF-1.7\n", "application/pdf"}, // the app opens these in place, by their type
			{"e.html", "ID3\x04", "audio/mpeg"},
			{"f.html", "\x1a\x45\xdf\xa3", "video/webm"},
		} {
			n, err := ann.Create(w.ctx(), c.name, "")
			w.must(err)
			id := w.upload(ann, n.ID, c.name, c.content)
			_, err = ann.Change(w.ctx(), n.ID, n.Version, "![](/files/"+id+")")
			w.must(err)
			signedIn := servicetest.Request(w.ctx(), w.t, http.MethodGet, ann.Base()+"/api/v1/files/"+id, nil)
			signedIn.Header.Set("Authorization", "Bearer "+ann.Token())
			linked := servicetest.Request(w.ctx(), w.t, http.MethodPost, ann.Base()+"/api/v1/links/file",
				strings.NewReader(fmt.Sprintf(`{"secret":%q,"id":%q}`, w.publicLink(ann, n.ID, "viewer").secret(), id)))
			for _, r := range []*http.Request{signedIn, linked} {
				got := servicetest.Send(w.t, client.Loopback(), r).Want(http.StatusOK)
				h := got.Header
				if string(got.Body) != c.content || !strings.HasPrefix(h.Get("Content-Type"), c.kind) || !slices.Contains(h.Values("Content-Security-Policy"), "sandbox") ||
					!strings.HasPrefix(h.Get("Content-Disposition"), "attachment") || h.Get("X-Content-Type-Options") != "nosniff" {
					w.t.Errorf("%s at %s: %q with %v", c.name, r.URL.Path, got.Body, h)
				}
			}
		}
	})
}

func TestAPlayerReadsRangesWithACookie(t *testing.T) {
	t.Parallel()
	worlds(t, func(w *world) {
		ann := w.owner()
		n, err := ann.Create(w.ctx(), "Sound", "")
		w.must(err)
		content := "ID3" + strings.Repeat("0123456", 100_000) // three pieces
		id := w.upload(ann, n.ID, "talk.mp3", content)
		_, err = ann.Change(w.ctx(), n.ID, n.Version, "[talk](/files/"+id+")")
		w.must(err)
		asks := func(method, path, cookie, part string, status int) string {
			r := servicetest.Request(w.ctx(), w.t, method, ann.Base()+"/api/v1"+path, nil)
			r.Header.Set("Cookie", "nw_file="+cookie)
			r.Header.Set("Range", "bytes="+part)
			return string(servicetest.Send(w.t, client.Loopback(), r).Want(status).Body)
		}
		for path, cookie := range map[string]string{"/files/" + id: ann.Token(), "/links/files/" + id: w.publicLink(ann, n.ID, "viewer").secret() + ":"} {
			for part, want := range map[string]string{"0-0": "I", "262000-530000": content[262000:530001], "-5": content[len(content)-5:], "600000-": content[600000:]} {
				if got := asks(http.MethodGet, path, cookie, part, http.StatusPartialContent); got != want {
					w.t.Errorf("%s of %s: %d other bytes", part, path, len(got))
				}
			}
		}
		asks(http.MethodGet, "/files/"+id, "wrong", "0-0", http.StatusUnauthorized)
		asks(http.MethodGet, "/links/files/"+id, "wrong:", "0-0", http.StatusNotFound)
		asks(http.MethodGet, "/notes/"+n.ID, ann.Token(), "0-0", http.StatusUnauthorized)
		asks(http.MethodPatch, "/files/"+id+"?offset=0", ann.Token(), "0-0", http.StatusUnauthorized)
	})
}
