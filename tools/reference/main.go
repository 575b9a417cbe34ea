// Command reference writes the tables of docs/reference from the Go sources. Run it in the repository's root.
//
// A page asks for a table with "<!-- generated from SOURCE… -->", and the table ends at "<!-- end -->".
// Comments that become cells are Markdown, with links relative to docs/reference.
package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"regexp"
	"strconv"
	"strings"
)

func main() {
	for name, table := range map[string]tableFunc{
		"conditions": conditions, "errors": errorCodes, "metrics": metrics, "settings": settings,
	} {
		if err := update("docs/reference/"+name+".md", table); err != nil {
			fmt.Fprintf(os.Stderr, "reference: %s.md: %v\n", name, err)
			os.Exit(1)
		}
	}
}

// tableFunc returns the table for the arguments of a marker. prose is the page without its generated parts.
type tableFunc func(args []string, prose string) (string, error)

var generated = regexp.MustCompile(`(?s)(<!-- generated from (.*?) -->\n).*?<!-- end -->`)

func update(path string, table tableFunc) error {
	page, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	prose := generated.ReplaceAllString(string(page), "$1")
	text := generated.ReplaceAllStringFunc(string(page), func(block string) string {
		marker := generated.FindStringSubmatch(block)
		rows, tableErr := table(strings.Fields(marker[2]), prose)
		err = errors.Join(err, tableErr)
		return marker[1] + "\n" + rows + "\n<!-- end -->"
	})
	if err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o644)
}

func parse(path string) (*ast.File, error) {
	return parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments|parser.SkipObjectResolution)
}

// all returns the nodes of type T below root, in source order.
func all[T ast.Node](root ast.Node) (found []T) {
	for node := range ast.Preorder(root) {
		if n, is := node.(T); is {
			found = append(found, n)
		}
	}
	return found
}

// literals returns the values of the string literals below root.
func literals(root ast.Node) (values []string) {
	for _, literal := range all[*ast.BasicLit](root) {
		if value, err := strconv.Unquote(literal.Value); err == nil {
			values = append(values, value)
		}
	}
	return values
}

// summary returns a comment's first paragraph as one line. Further paragraphs are for developers.
func summary(doc *ast.CommentGroup) string {
	first, _, _ := strings.Cut(doc.Text(), "\n\n")
	return strings.Join(strings.Fields(first), " ")
}

func header(titles ...string) string {
	return row(titles...) + strings.Repeat("| --- ", len(titles)) + "|\n"
}

func row(cells ...string) string {
	return strings.ReplaceAll("| "+strings.Join(cells, " | ")+" |\n", "|  |", "| |")
}

func quoted(names ...string) string { return "`" + strings.Join(names, "`, `") + "`" }
