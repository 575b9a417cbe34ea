package extract

import (
	"encoding/xml"
	"errors"
	"io/fs"
	"slices"
	"strings"
)

func readOpenDocument(archive fs.FS, w *writer) error {
	kind, err := fs.ReadFile(archive, "mimetype")
	if err != nil {
		return err
	}
	d := openDocument{w: w}
	err = eachToken(archive, "content.xml", d.take)
	w.begin(Part{})
	more, _ := fs.Glob(archive, "Object */content.xml") // charts; the pattern is valid
	if _, missing := fs.Stat(archive, "styles.xml"); missing == nil && strings.Contains(string(kind), ".text") {
		more = append(more, "styles.xml") // headers and footers
	}
	for _, name := range more {
		err = errors.Join(err, eachToken(archive, name, d.take))
	}
	return err
}

type openDocument struct {
	w      *writer
	slides int
}

func (d *openDocument) take(token xml.Token, around []string) {
	isIn := func(names ...string) bool {
		return slices.ContainsFunc(around, func(name string) bool { return slices.Contains(names, name) })
	}
	switch token := token.(type) {
	case xml.CharData:
		if isIn("p", "h") && !isIn("tracked-changes", "annotation", "binary-data") {
			d.w.write(string(token))
		}
	case xml.StartElement:
		d.begin(token, len(around) > 0 && around[len(around)-1] == "spreadsheet")
	case xml.EndElement:
		d.end(token.Name.Local, isIn("table-cell"))
	}
}

func (d *openDocument) begin(element xml.StartElement, isInBook bool) {
	switch element.Name.Local {
	case "page":
		d.slides++
		d.w.begin(Part{Page: d.slides})
	case "table":
		named := slices.IndexFunc(element.Attr, func(a xml.Attr) bool { return a.Name.Local == "name" })
		if isInBook && named >= 0 {
			d.w.begin(Part{Sheet: element.Attr[named].Value})
		}
	case "s", "tab", "line-break", "note", "frame":
		d.w.write(" ")
	}
}

func (d *openDocument) end(element string, isInCell bool) {
	switch {
	case element == "note-citation" || element == "p" && isInCell:
		d.w.write(" ")
	case element == "p" || element == "h" || element == "table-row":
		d.w.write("\n")
	}
}
