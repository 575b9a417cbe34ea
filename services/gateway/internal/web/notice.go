package web

import (
	"bytes"
	_ "embed"
	"net/http"
)

// HTML of the pages for hosts where the app is not served: a common frame, and the text of each
// page.
var (
	//go:embed notice.html
	notice []byte
	//go:embed nowhere.html
	nowhere []byte
	//go:embed suspended.html
	suspended []byte
	//go:embed unavailable.html
	unavailable []byte
	//go:embed nopage.html
	noPage []byte
	//go:embed later.html
	later []byte
)

// Placeholders in the frame.
const (
	titlePlaceholder = "__TITLE__"
	mainPlaceholder  = "__MAIN__"
)

// NoWorkspace answers a browser at a host without a workspace.
func NoWorkspace(w http.ResponseWriter, r *http.Request) {
	writeNotice(w, r, http.StatusNotFound, "No workspace here", nowhere)
}

// Suspended answers a browser at a suspended workspace. The page reloads every minute.
func Suspended(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Retry-After", "60")
	w.Header().Set("Refresh", "60")
	writeNotice(w, r, http.StatusServiceUnavailable, "Workspace suspended", suspended)
}

// Unavailable answers a browser at a workspace whose own stack does not respond, or whose data is missing. The
// page reloads every ten seconds.
func Unavailable(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Retry-After", "10")
	w.Header().Set("Refresh", "10")
	writeNotice(w, r, http.StatusServiceUnavailable, "Workspace unavailable", unavailable)
}

// NoPage answers the visitor of a site who does not get a page. withStart adds a link to the site's own address.
func NoPage(w http.ResponseWriter, r *http.Request, status int, withStart bool) {
	if status != http.StatusNotFound {
		writeNotice(w, r, status, "Page unavailable", later)
		return
	}
	main := string(noPage)
	if withStart {
		main += `<p><a href="./">Go to the first page</a></p>`
	}
	writeNotice(w, r, status, "Page not found", []byte(main))
}

func writeNotice(w http.ResponseWriter, r *http.Request, status int, title string, main []byte) {
	html := bytes.ReplaceAll(notice, []byte(titlePlaceholder), []byte(title))
	writePage(w, r, status, bytes.ReplaceAll(html, []byte(mainPlaceholder), main), nil)
}
