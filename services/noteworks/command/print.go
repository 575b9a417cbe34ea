package command

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"unicode"
)

// Table prints rows in aligned columns.
type Table struct{ lines []string }

// NewTable returns a table with these headings, if any.
func NewTable(heads ...string) *Table {
	t := &Table{}
	if len(heads) > 0 {
		t.lines = append(t.lines, strings.Join(heads, "\t"))
	}
	return t
}

// Row adds a row. It prints an empty cell as a dash, so that programs can split the columns.
func (t *Table) Row(cells ...any) {
	texts := make([]string, len(cells))
	for i, cell := range cells {
		if texts[i] = Printable(fmt.Sprint(cell)); texts[i] == "" {
			texts[i] = "-"
		}
	}
	t.lines = append(t.lines, strings.Join(texts, "\t"))
}

// Print writes the table. It ignores errors, because there is no other place to report them.
func (t *Table) Print(w io.Writer) {
	aligned := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, line := range t.lines {
		_, _ = fmt.Fprintln(aligned, line)
	}
	_ = aligned.Flush()
}

// Printable replaces control characters and line breaks, so that text cannot control the terminal.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return unicode.ReplacementChar
		}
		return r
	}, strings.ToValidUTF8(text, string(unicode.ReplacementChar)))
}

// PrintableLines is Printable for each line of text.
func PrintableLines(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = Printable(line)
	}
	return strings.Join(lines, "\n")
}
