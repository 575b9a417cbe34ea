package extract

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/xuri/excelize/v2"
)

// readOffice reads the formats that are ZIP archives of XML.
func readOffice(content []byte, w *writer) error {
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return err
	}
	has := func(pattern string) bool {
		found, _ := fs.Glob(archive, pattern) // the patterns are valid
		return len(found) > 0
	}
	switch {
	case has("word/document*.xml"):
		return readWord(archive, w)
	case has("xl/workbook.xml"):
		return readExcel(content, w)
	case has("ppt/presentation.xml"):
		return readPowerPoint(archive, w)
	case has("mimetype") && has("content.xml"):
		return readOpenDocument(archive, w)
	}
	return errUnsupported
}

// eachToken passes the tokens of an entry to use, with the elements around them, the innermost last.
func eachToken(archive fs.FS, name string, use func(token xml.Token, around []string)) error {
	entry, err := archive.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = entry.Close() }() // it is only read
	var around []string
	for tokens := xml.NewDecoder(entry); ; {
		token, err := tokens.Token()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if _, ends := token.(xml.EndElement); ends {
			around = around[:len(around)-1]
		}
		use(token, around)
		if start, begins := token.(xml.StartElement); begins {
			around = append(around, start.Name.Local)
		}
	}
}

// readRuns reads an entry of Word or PowerPoint. Both have their text in elements "t", which may split a word.
func readRuns(archive fs.FS, name string, w *writer) error {
	separators := map[string]string{"p": "\n", "br": "\n", "cr": "\n", "tab": " ", "noBreakHyphen": "-"}
	return eachToken(archive, name, func(token xml.Token, around []string) {
		switch token := token.(type) {
		case xml.CharData:
			if len(around) > 0 && around[len(around)-1] == "t" {
				w.write(string(token))
			}
		case xml.StartElement:
			if token.Name.Local == "txbxContent" { // a box within a paragraph
				w.write("\n")
			}
		case xml.EndElement:
			w.write(separators[token.Name.Local])
		}
	})
}

func readWord(archive fs.FS, w *writer) (err error) {
	for _, pattern := range []string{"document*", "footnotes", "endnotes", "header*", "footer*", "diagrams/data*"} {
		names, _ := fs.Glob(archive, "word/"+pattern+".xml") // the patterns are valid
		for _, name := range names {
			err = errors.Join(err, readRuns(archive, name, w))
		}
	}
	return err
}

// relationship leads from one entry to another.
type relationship struct {
	ID     string `xml:"Id,attr"`
	Type   string `xml:",attr"`
	Target string `xml:",attr"`
}

// relationshipsOf returns those of an entry, with the names of entries as their targets.
func relationshipsOf(archive fs.FS, name string) ([]relationship, error) {
	var list struct{ Relationship []relationship }
	folder, base := path.Split(name)
	err := decode(archive, folder+"_rels/"+base+".rels", &list)
	for i, r := range list.Relationship {
		target, isAbsolute := strings.CutPrefix(r.Target, "/")
		if !isAbsolute {
			target = path.Join(folder, target)
		}
		list.Relationship[i].Target = target
	}
	return list.Relationship, err
}

func decode(archive fs.FS, name string, into any) error {
	content, err := fs.ReadFile(archive, name)
	if err != nil {
		return err
	}
	return xml.Unmarshal(content, into)
}

// The names of slides do not tell their order.
func readPowerPoint(archive fs.FS, w *writer) error {
	const main = "ppt/presentation.xml"
	var presentation struct {
		Slides []struct {
			Attributes []xml.Attr `xml:",any,attr"`
		} `xml:"sldIdLst>sldId"`
	}
	related, err := relationshipsOf(archive, main)
	if err := errors.Join(err, decode(archive, main, &presentation)); err != nil {
		return err
	}
	entries := map[string]string{}
	for _, r := range related {
		entries[r.ID] = r.Target
	}
	for i, slide := range presentation.Slides {
		w.begin(Part{Page: i + 1})
		for _, a := range slide.Attributes {
			if a.Name.Local == "id" && a.Name.Space != "" {
				err = errors.Join(err, readSlide(archive, entries[a.Value], w))
			}
		}
	}
	return err
}

var withSlide = regexp.MustCompile(`/(notesSlide|diagramData|chart)$`)

func readSlide(archive fs.FS, name string, w *writer) error {
	err := readRuns(archive, name, w)
	related, _ := relationshipsOf(archive, name) // it need not have any
	for _, r := range related {
		if withSlide.MatchString(r.Type) {
			err = errors.Join(err, readRuns(archive, r.Target, w))
		}
	}
	return err
}

// readExcel reads the cells as they are shown.
func readExcel(content []byte, w *writer) error {
	// With equal limits, it writes no temporary files.
	limits := excelize.Options{UnzipSizeLimit: Memory / 2, UnzipXMLSizeLimit: Memory / 2}
	book, err := excelize.OpenReader(bytes.NewReader(content), limits)
	if err != nil {
		return err
	}
	for _, sheet := range book.GetSheetList() {
		w.begin(Part{Sheet: sheet})
		rows, failure := book.Rows(sheet)
		for failure == nil && rows.Next() {
			var cells []string
			if cells, failure = rows.Columns(); len(cells) > 0 {
				w.write(strings.Join(strings.Fields(strings.Join(cells, " ")), " ") + "\n")
			}
		}
		err = errors.Join(err, failure)
	}
	return err
}
