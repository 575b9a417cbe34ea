package edit

import (
	"regexp"
	"strings"
)

var itemOrRow = regexp.MustCompile(`^\s*(?:[-*+] |\d+[.)] |\|)`)

// Appending returns the change that adds more to the end of a Markdown text: in the next line if it continues a list or
// a table, and otherwise after an empty one.
func Appending(text, more string) Change {
	text = PlainBreaks(text)
	written := strings.TrimRight(text, "\n")
	breaks := 2
	switch last := written[strings.LastIndexByte(written, '\n')+1:]; {
	case written == "":
		breaks = 0
	case itemOrRow.MatchString(last) && itemOrRow.MatchString(more):
		breaks = 1
	}
	breaks -= len(text) - len(written) + len(more) - len(strings.TrimLeft(more, "\n"))
	end := Length(text)
	return Replace(end, end, end, strings.Repeat("\n", max(0, breaks))+more)
}
