// Package web serves the browser app from a directory, the page for public links, and a page for
// hosts without a workspace.
//
// It serves only files below the directory, none that begins with a dot, and no listings. Each copy
// of index.html has a content security policy with a new nonce, which the app finds in its meta tag
// csp-nonce. Browsers cache files that are named by their content for a year, and revalidate all
// others. Clients that accept it get the precompressed copy of a file. Imports the standard library
// and internal packages.
package web

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"mime"
	"net/http"
	"os"
	"path"
	"strings"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/problem"
)

const (
	index = "index.html"
	// hashed is the folder of files that are named by their content.
	hashed = "assets/"

	// ownFolder begins the addresses of files in a page. It becomes App.Path, because a page answers at
	// deeper addresses, too.
	ownFolder = `"./`

	forEver = "public, max-age=31536000, immutable"
	askMe   = "no-cache"
)

// App is an http.Handler for everything outside the API.
type App struct {
	// Path is the path below which browsers see the app, such as "/notes"; empty for none. Requests
	// come without it.
	Path string
	// EmbedHosts may be shown in frames, besides the built-in providers.
	EmbedHosts []string

	files fs.FS
	root  *os.Root
}

// Open returns the app in dir. With an empty dir there is no app, and every path answers 404.
func Open(dir string) (*App, error) {
	if dir == "" {
		return &App{}, nil
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, fmt.Errorf("web app: %w", err)
	}
	return &App{files: root.FS(), root: root}, nil
}

// Close closes the directory.
func (s *App) Close() error {
	if s.root == nil {
		return nil
	}
	return s.root.Close()
}

// ServeHTTP answers with a file, or with the app for any path that a browser navigates to: the app
// handles the path itself.
func (s *App) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !Reads(w, r) {
		return
	}
	name, ok := fileName(r)
	switch {
	case !ok || s.files == nil:
		missing(w, r)
	case name == index:
		s.page(w, r, index, nil)
	case s.file(w, r, name):
	case IsNavigation(r) && path.Ext(name) == "" && !strings.HasPrefix(name, hashed):
		s.page(w, r, index, nil)
	default:
		missing(w, r)
	}
}

// Reads answers requests with another method than GET and HEAD, and returns false for them.
func Reads(w http.ResponseWriter, r *http.Request) bool {
	if r.Method == http.MethodGet || r.Method == http.MethodHead {
		return true
	}
	w.Header().Set("Allow", "GET, HEAD")
	problem.Write(w, r, errs.New(errs.KindMethodNotAllowed, "method-not-allowed", "Use GET for pages."))
	return false
}

func missing(w http.ResponseWriter, r *http.Request) {
	problem.Write(w, r, errs.NotFound("not-found", "There is nothing at this address."))
}

// fileName returns the file that r names, or false if no file can have that name.
func fileName(r *http.Request) (string, bool) {
	if r.URL.RawPath != "" || strings.ContainsAny(r.URL.Path, "\x00\\") {
		return "", false // two programs could interpret the path differently
	}
	name := strings.TrimPrefix(r.URL.Path, "/")
	if name == "" {
		return index, true
	}
	name = strings.TrimSuffix(name, "/")
	if !fs.ValidPath(name) || strings.HasPrefix(name, ".") || strings.Contains(name, "/.") {
		return "", false
	}
	return name, true
}

// IsNavigation reports whether r comes from a browser that opens a page, not from a page that loads
// a file.
func IsNavigation(r *http.Request) bool {
	return (r.Method == http.MethodGet || r.Method == http.MethodHead) && strings.Contains(r.Header.Get("Accept"), "text/html")
}

// file answers with the file, if it exists.
func (s *App) file(w http.ResponseWriter, r *http.Request, name string) bool {
	plain, err := fs.Stat(s.files, name)
	if err != nil || !plain.Mode().IsRegular() {
		return false
	}
	encoding, stored := s.bestCopy(r, name)
	f, err := s.files.Open(stored)
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }() // opened for reading only
	content, ok := f.(io.ReadSeeker)
	info, err := f.Stat()
	if err != nil || !ok {
		return false
	}
	validator, err := etag(name, encoding, content)
	if err != nil {
		return false
	}
	h := w.Header()
	h.Set("Content-Type", contentType(name))
	h.Add("Vary", "Accept-Encoding")
	h.Set("ETag", validator)
	h.Set("Content-Security-Policy", policy(r, "", nil))
	h.Set("Cache-Control", askMe)
	if strings.HasPrefix(name, hashed) {
		h.Set("Cache-Control", forEver)
	}
	if encoding != "" {
		h.Set("Content-Encoding", encoding)
	}
	http.ServeContent(w, r, "", info.ModTime(), content)
	return true
}

// bestCopy returns the file to send for name, and its encoding.
func (s *App) bestCopy(r *http.Request, name string) (encoding, stored string) {
	for _, c := range []struct{ encoding, suffix string }{{"br", ".br"}, {"gzip", ".gz"}} {
		if !Accepts(r, c.encoding) {
			continue
		}
		if info, err := fs.Stat(s.files, name+c.suffix); err == nil && info.Mode().IsRegular() {
			return c.encoding, name + c.suffix
		}
	}
	return "", name
}

// Accepts reports whether the client of r accepts a content encoding.
func Accepts(r *http.Request, encoding string) bool {
	for item := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		name, params, _ := strings.Cut(strings.TrimSpace(item), ";")
		if !strings.EqualFold(strings.TrimSpace(name), encoding) {
			continue
		}
		q := strings.ReplaceAll(params, " ", "")
		return q != "q=0" && q != "q=0.0" && q != "q=0.00" && q != "q=0.000"
	}
	return false
}

// contentType uses its own table, because the systems' tables differ.
func contentType(name string) string {
	switch ext := strings.ToLower(path.Ext(name)); ext {
	case ".js", ".mjs":
		return "text/javascript; charset=utf-8"
	case ".css":
		return "text/css; charset=utf-8"
	case ".html":
		return "text/html; charset=utf-8"
	case ".json", ".map":
		return "application/json"
	case ".webmanifest":
		return "application/manifest+json"
	case ".svg":
		return "image/svg+xml"
	case ".png", ".webp", ".avif", ".jpg", ".gif":
		return mime.TypeByExtension(ext)
	case ".ico":
		return "image/x-icon"
	case ".woff2":
		return "font/woff2"
	case ".wasm":
		return "application/wasm"
	case ".txt":
		return "text/plain; charset=utf-8"
	}
	return "application/octet-stream"
}

// page answers with an HTML file, and preview in its place.
func (s *App) page(w http.ResponseWriter, r *http.Request, name string, preview []byte) {
	html, err := s.readPage(name)
	if errors.Is(err, fs.ErrNotExist) {
		missing(w, r)
		return
	}
	if err != nil {
		problem.Write(w, r, fmt.Errorf("read %s: %w", name, err))
		return
	}
	writePage(w, r, http.StatusOK, html, s.embedHosts(r), previewPlaceholder, string(preview))
}

func (s *App) readPage(name string) ([]byte, error) {
	if s.files == nil {
		return nil, fs.ErrNotExist
	}
	html, err := fs.ReadFile(s.files, name)
	return bytes.ReplaceAll(html, []byte(ownFolder), []byte(`"`+s.Path+"/")), err
}
