package mergetest

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	extast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"
)

var word = regexp.MustCompile(`https://[^)\s]*|\[[ x]*\]|\d[\d,.]*\d|\p{Katakana}+|\p{Latin}+`)

func wordsOf(texts ...string) map[string]int {
	all := map[string]int{}
	for _, w := range word.FindAllString(strings.Join(texts, "\n"), -1) {
		all[w]++
	}
	return all
}

// Check returns an error if a merged text, with the texts of its suggestions, has invented or lost a word.
func (c *Case) Check(merged string, suggested []string) error {
	if problem := c.problem(merged, suggested); problem != "" {
		return fmt.Errorf("%s\nbase:\n%s\nlate:\n%s\nsaved:\n%s", problem, c.Base, c.Late, c.Saved)
	}
	return nil
}

func (c *Case) problem(merged string, suggested []string) string {
	base, late, saved := wordsOf(c.Base), wordsOf(c.Late), wordsOf(c.Saved)
	got, offered := wordsOf(merged), wordsOf(suggested...)
	for _, w := range slices.Sorted(maps.Keys(wordsOf(merged, c.Late, c.Saved))) {
		switch {
		case late[w]+saved[w] == 0:
			return fmt.Sprintf("nobody has %q", w)
		case base[w] == 0 && saved[w] > 0 && got[w] == 0:
			return fmt.Sprintf("the saved %q is lost", w)
		case base[w] == 0 && got[w]+offered[w] == 0:
			return fmt.Sprintf("the late %q is neither in the text nor suggested", w)
		}
	}
	for _, w := range c.Untouched {
		if got[w] != 1 {
			return fmt.Sprintf("the untouched %q is there %d times", w, got[w])
		}
	}
	if c.Unrelated && len(suggested) > 0 {
		return fmt.Sprintf("unrelated changes conflict: %q", suggested)
	}
	return ""
}

// CheckSentences returns an error unless somebody saw each sentence, heading, cell and line of code of a merged
// text in its place, and each new one is there or in the text with all suggestions accepted.
func (c *Case) CheckSentences(merged, accepted string) error {
	base, late, saved := unitsOf(c.Base), unitsOf(c.Late), unitsOf(c.Saved)
	got, offered := unitsOf(merged), unitsOf(accepted)
	for u := range got {
		if !late[u] && !saved[u] {
			return fmt.Errorf("nobody saw %q", u)
		}
	}
	for u := range saved {
		if !base[u] && !got[u] {
			return fmt.Errorf("the saved %q is lost", u)
		}
	}
	for u := range late {
		withoutItsColumn := strings.Contains(accepted, u.column+": "+u.text)
		if !base[u] && !got[u] && !offered[u] && !withoutItsColumn {
			return fmt.Errorf("the late %q is neither in the text nor suggested", u)
		}
	}
	return nil
}

// unit is a text with the names of what it belongs to.
type unit struct{ text, heading, parent, column string }

var (
	name        = regexp.MustCompile(`wé\pL+`)
	sentenceEnd = regexp.MustCompile(`(wé\pL+\.|。)\s*`)
	number      = regexp.MustCompile(`(?m)^(\d+)\. |^[^\s\d]`)
)

// unitsOf reads a text with a Markdown library.
func unitsOf(markdown string) map[unit]bool {
	source, all, heading := []byte(markdown), map[unit]bool{}, ""
	content := func(n ast.Node) string { return string(n.Lines().Value(source)) }
	add := func(parent, column string, texts ...string) {
		for _, text := range texts {
			if text = strings.TrimSpace(text); text != "" {
				all[unit{text, heading, name.FindString(parent), column}] = true
			}
		}
	}
	root := goldmark.New(goldmark.WithExtensions(extension.Table)).Parser().Parse(text.NewReader(source))
	_ = ast.Walk(root, func(n ast.Node, _ bool) (ast.WalkStatus, error) { // this function returns no error
		switch n.Kind() {
		case ast.KindHeading:
			heading = name.FindString(content(n))
			add("", "", content(n))
		case ast.KindParagraph, ast.KindTextBlock:
			add(content(parentItem(n)), "", strings.Split(sentenceEnd.ReplaceAllString(content(n), "$1|"), "|")...)
		case ast.KindFencedCodeBlock:
			add("", "code", strings.Split(content(n), "\n")...)
		case extast.KindTableRow, extast.KindTableHeader:
			header := n.Parent().FirstChild().FirstChild()
			for cell := n.FirstChild(); cell != nil; cell, header = cell.NextSibling(), header.NextSibling() {
				add(content(n.FirstChild()), content(header), content(cell))
			}
		}
		return ast.WalkContinue, nil
	})
	add("", "wrong number", wrongNumbers(markdown)...)
	return all
}

// parentItem returns the text of the item above that of a paragraph, or an empty one.
func parentItem(paragraph ast.Node) ast.Node {
	if item := paragraph.Parent(); item.Kind() == ast.KindListItem && item.Parent().Parent().Kind() == item.Kind() {
		return item.Parent().Parent().FirstChild()
	}
	return ast.NewTextBlock()
}

func wrongNumbers(markdown string) (all []string) {
	next := 1
	for _, found := range number.FindAllStringSubmatch(markdown, -1) {
		if found[1] == "" {
			next = 0
		} else if found[1] != fmt.Sprint(next) {
			all = append(all, found[1])
		}
		next++
	}
	return all
}
