package export

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"regexp"
	"strings"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/note/internal/file"
)

// target matches the address of a link to a note or a file, after the link's text or in an <img>.
var target = regexp.MustCompile(`(\]\(|\ssrc=["']?)/(n|files)/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})((?:#[^\s)"'>]*)?)`)

// attachment is a file on its way into the archive.
type attachment struct {
	file.File
	content io.Reader
	path    string
}

// relink makes links to notes and files in the archive relative to path. It returns the files that
// are not in the archive yet. Links to what the person does not see stay as they are. Any other error
// of a file is returned.
func (a *Archive) relink(ctx context.Context, path, body string) (text string, fresh []attachment, failed error) {
	text = linked(path, body, func(kind, id string) (string, bool) {
		to, here := a.paths[id]
		if here || kind != "files" || failed != nil {
			return to, here
		}
		f, content, err := a.from.Files.Open(ctx, a.actor, file.ID(id))
		if err != nil {
			if errs.KindOf(err) != errs.KindNotFound {
				failed = fmt.Errorf("file %s: %w", id, err)
			}
			return "", false
		}
		stem, ending := splitName(f.Name)
		to = a.names.take("files/", stem, ending)
		a.paths[id], fresh = to, append(fresh, attachment{f, content, to})
		return to, true
	})
	return text, fresh, failed
}

// linked makes links relative to path if find knows where they lead.
func linked(path, body string, find func(kind, id string) (to string, here bool)) string {
	up := strings.Repeat("../", strings.Count(path, "/"))
	return target.ReplaceAllStringFunc(body, func(link string) string {
		part := target.FindStringSubmatch(link)
		to, here := find(part[2], part[3])
		if !here {
			return link
		}
		return part[1] + up + escaped(to) + part[4]
	})
}

// escaped returns a path as an address in Markdown.
func escaped(path string) string {
	address := (&url.URL{Path: path}).EscapedPath()
	return strings.NewReplacer("(", "%28", ")", "%29").Replace(address)
}

func splitName(name string) (stem, ending string) {
	if at := strings.LastIndexByte(name, '.'); at > 0 && len(name)-at <= 10 {
		return name[:at], strings.TrimRight(clean(name[at:]), " .")
	}
	return name, ""
}
