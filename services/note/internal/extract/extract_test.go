package extract_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/xuri/excelize/v2"

	"noteworks.dev/services/note/internal/extract"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, mediaType string, content []byte) ([]extract.Part, extract.Outcome) {
	t.Helper()
	cache, _ := os.UserCacheDir() // without one, the test only takes longer
	f := extract.File{Type: mediaType, Size: int64(len(content)), Content: bytes.NewReader(content)}
	parts, outcome, err := extract.Text(t.Context(), f, filepath.Join(cache, "noteworks"))
	must(t, err)
	return parts, outcome
}

// pdfOf has a page for each text, and no table of its objects, which PDFium rebuilds.
func pdfOf(pages ...string) []byte {
	var kids, objects string
	for i, text := range pages {
		stream := "BT /F 12 Tf 72 700 Td (" + text + ") Tj ET"
		kids += fmt.Sprintf("%d 0 R ", 3+2*i)
		objects += fmt.Sprintf("%d 0 obj <</Type/Page/Parent 2 0 R/Contents %d 0 R>> endobj\n", 3+2*i, 4+2*i)
		objects += fmt.Sprintf("%d 0 obj <</Length %d>> stream\n%s\nendstream endobj\n", 4+2*i, len(stream), stream)
	}
	return fmt.Appendf(nil, `%%PDF-1.4
1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
2 0 obj <</Type/Pages/Count %d/Kids[%s]/MediaBox[0 0 595 842]
/Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
%strailer <</Root 1 0 R>>`, len(pages), kids, objects)
}

// zipOf takes names and contents in turns.
func zipOf(t *testing.T, entries ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	archive := zip.NewWriter(&b)
	for entry := range slices.Chunk(entries, 2) {
		w, err := archive.Create(entry[0])
		must(t, err)
		_, err = io.WriteString(w, entry[1])
		must(t, err)
	}
	must(t, archive.Close())
	return b.Bytes()
}

func workbook(t *testing.T) []byte {
	t.Helper()
	book := excelize.NewFile()
	percent, err := book.NewStyle(&excelize.Style{NumFmt: 9})
	must(t, errors.Join(err, book.SetSheetName("Sheet1", "Q3"), book.SetSheetRow("Q3", "A1", &[]any{"Rabatt", 0.15}),
		book.SetCellStyle("Q3", "B1", "B1", percent)))
	b, err := book.WriteToBuffer()
	must(t, err)
	return b.Bytes()
}

func TestEachKindOfFileGivesItsTextWithItsPlaces(t *testing.T) {
	t.Parallel()
	const pdf, archive, text = "application/pdf", "application/zip", "text/plain; charset=utf-8"
	type parts = []extract.Part
	slides := zipOf(t,
		"ppt/presentation.xml", `<p xmlns:r="r"><sldIdLst><sldId id="9" r:id="b"/><sldId r:id="a"/></sldIdLst></p>`,
		"ppt/_rels/presentation.xml.rels",
		`<r><Relationship Id="a" Target="slides/1.xml"/><Relationship Id="b" Target="/ppt/slides/2.xml"/></r>`,
		"ppt/slides/1.xml", `<p><t>moved down</t></p>`, "ppt/slides/2.xml", `<p><t>Agenda</t></p>`)
	word := zipOf(t, "word/footer1.xml", `<p><t>Secret</t></p>`,
		"word/document.xml", `<p><t>Kündi</t><delText>old</delText><t>gung</t><tab/><t>&lt;now&gt;</t></p>`)
	sheets := zipOf(t, "mimetype", "application/vnd.oasis.opendocument.spreadsheet", "content.xml",
		`<spreadsheet><table name="契約"><table-cell><p>a<s/><span>b</span>c</p></table-cell></table></spreadsheet>`)
	broken := zipOf(t, "word/document.xml", "<p><t>So far</t><")
	for _, c := range []struct {
		name, mediaType string
		content         []byte
		want            parts
		outcome         extract.Outcome
	}{
		{"PDF", pdf, pdfOf("One", "", "Three"), parts{{Page: 1, Text: "One"}, {Page: 3, Text: "Three"}}, extract.Whole},
		{"a scan", pdf, pdfOf(""), nil, extract.NoText},
		{"a damaged PDF", pdf, []byte("%PDF-1.4 and no more"), nil, extract.Unreadable},
		{"Word", archive, word, parts{{Text: "Kündigung <now>\nSecret"}}, extract.Whole},
		{"Excel", archive, workbook(t), parts{{Sheet: "Q3", Text: "Rabatt 15%"}}, extract.Whole},
		{"slides", archive, slides, parts{{Page: 1, Text: "Agenda"}, {Page: 2, Text: "moved down"}}, extract.Whole},
		{"OpenDocument", archive, sheets, parts{{Sheet: "契約", Text: "a bc"}}, extract.Whole},
		{"broken XML", archive, broken, parts{{Text: "So far"}}, extract.Partial},
		{"another archive", archive, zipOf(t, "a.txt", "text"), nil, extract.Unsupported},
		{"UTF-8", text, []byte("\ufeffKöln\x00Bonn"), parts{{Text: "Köln Bonn"}}, extract.Whole},
		{"UTF-16", text, []byte("\xff\xfeK\x00\xf6\x00"), parts{{Text: "Kö"}}, extract.Whole},
		{"UTF-8 with a stray byte", text, []byte("Köln \xff"), parts{{Text: "Köln ÿ"}}, extract.Whole},
		{"Windows-1252", text, []byte("K\xf6ln;5 \x80"), parts{{Text: "Köln;5 €"}}, extract.Whole},
	} {
		if got, outcome := read(t, c.mediaType, c.content); !slices.Equal(got, c.want) || outcome != c.outcome {
			t.Errorf("%s: %s, %+v", c.name, outcome, got)
		}
	}
}

func TestALongTextIsDividedBetweenWords(t *testing.T) {
	t.Parallel()
	const words = 20_000
	parts, outcome := read(t, "text/plain", bytes.Repeat([]byte("größer "), words))
	found := 0
	for _, p := range parts {
		found += strings.Count(p.Text, "größer")
	}
	if len(parts) < 2 || found != words || outcome != extract.Whole {
		t.Errorf("%s: %d words in %d parts", outcome, found, len(parts))
	}
}

func TestASmallFileDoesNotFillTheDatabase(t *testing.T) {
	t.Parallel()
	bomb := zipOf(t, "word/document.xml", "<d>"+strings.Repeat("<p><t>again and again</t></p>", 200_000)+"</d>")
	parts, outcome := read(t, "application/zip", bomb)
	size := 0
	for _, p := range parts {
		size += len(p.Text)
	}
	if outcome != extract.Partial || size > 60*len(bomb) {
		t.Errorf("%s: %d bytes of text from %d", outcome, size, len(bomb))
	}
}

func TestAFileThatStorageDoesNotDeliverIsNotJudged(t *testing.T) {
	t.Parallel()
	away := errors.New("the bucket is away")
	f := extract.File{Type: "text/plain", Size: 10, Content: iotest.ErrReader(away)}
	if _, outcome, err := extract.Text(t.Context(), f, ""); !errors.Is(err, away) {
		t.Errorf("%q, %v", outcome, err)
	}
	f.Size = extract.MaxSize + 1
	if _, outcome, err := extract.Text(t.Context(), f, ""); outcome != extract.TooLarge || err != nil {
		t.Errorf("a file that is too large: %q, %v", outcome, err)
	}
}
