package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/types"
	"strings"
)

// conditions lists the reasons in the constant blocks of the files args, or with "events" as the first
// argument the events. "Stalled" comes from IsStalled, and "Reconciling" from the end of a comment.
func conditions(args []string, _ string) (string, error) {
	events := args[0] == "events"
	table, title := header("reason", "also", "meaning, and what to do"), "Reasons of "
	if events {
		table, title, args = header("event", "meaning"), "Events ", args[1:]
	}
	var constants []*ast.ValueSpec
	stalled := map[string]bool{}
	for _, path := range args {
		file, err := parse(path)
		if err != nil {
			return "", err
		}
		for _, block := range all[*ast.GenDecl](file) {
			if strings.HasPrefix(block.Doc.Text(), title) {
				constants = append(constants, all[*ast.ValueSpec](block)...)
			}
		}
		addStalled(stalled, file)
	}
	listed := map[string]bool{}
	for _, c := range constants {
		// An alias such as stack.SlugTaken has the name of its value, and the only comment.
		name := c.Names[0].Name
		reason := cmp.Or(strings.Join(literals(c), ""), strings.TrimPrefix(name, "Reason"))
		meaning, reconciling := strings.CutSuffix(summary(c.Doc), " (Reconciling)")
		switch {
		case listed[reason]:
		case meaning == "":
			return "", fmt.Errorf("%s needs a comment", name)
		case events:
			table += row(quoted(reason), meaning)
		case stalled[name]:
			table += row(quoted(reason), "Stalled", meaning)
		case reconciling:
			table += row(quoted(reason), "Reconciling", meaning)
		default:
			table += row(quoted(reason), "", meaning)
		}
		listed[reason] = true
	}
	return table, nil
}

// addStalled adds the names of the constants that the file's IsStalled lists.
func addStalled(names map[string]bool, file *ast.File) {
	for _, f := range all[*ast.FuncDecl](file) {
		if f.Name.Name == "IsStalled" {
			for _, name := range all[*ast.CaseClause](f)[0].List {
				names[strings.TrimPrefix(types.ExprString(name), "stack.")] = true
			}
		}
	}
}
