package note

import (
	"iter"
	"regexp"
	"strings"
)

// Line is a line of a note's body, with its line break.
type Line struct {
	Text   string
	Offset int // in bytes
	// A heading has a Level from 1 to 6, and its words.
	Level   int
	Heading string
	// Fenced is set from the line after an opening code fence to the closing one.
	Fenced bool
}

var (
	headingLine = regexp.MustCompile(`^ {0,3}(#{1,6})[ \t]+(.*?)(?:[ \t]+#+)?\s*$`)
	fenceLine   = regexp.MustCompile("^ {0,3}(```+|~~~+)")
)

// Lines yields the lines of Markdown. A comment in a block of code is not a heading.
func Lines(body string) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		offset, fence := 0, ""
		for text := range strings.Lines(body) {
			line := Line{Text: text, Offset: offset, Fenced: fence != ""}
			offset += len(text)
			if rest := strings.TrimLeft(text, " "); rest != "" && strings.IndexByte("`~#", rest[0]) >= 0 {
				fence = line.readMarks(fence)
			}
			if !yield(line) {
				return
			}
		}
	}
}

// readMarks reads a line that may be a heading or a fence. It returns the fence that is open after it.
func (l *Line) readMarks(fence string) string {
	if marks := fenceLine.FindStringSubmatch(l.Text); marks != nil && fence == "" {
		return marks[1]
	} else if marks != nil && strings.HasPrefix(marks[1], fence) {
		return ""
	}
	start := Beginning(l.Text, 2*ExcerptLength) // the pattern is slow on a long line
	if found := headingLine.FindStringSubmatch(start); found != nil && fence == "" {
		l.Level, l.Heading = len(found[1]), Beginning(found[2], ExcerptLength)
	}
	return fence
}
