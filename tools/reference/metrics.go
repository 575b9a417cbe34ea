package main

import (
	"go/ast"
	"go/types"
	"strings"
)

// metrics lists the gauges that the file args[0] describes by prometheus.NewDesc.
func metrics(args []string, _ string) (string, error) {
	file, err := parse(args[0])
	if err != nil {
		return "", err
	}
	table := header("metric", "type", "labels", "what")
	for _, call := range all[*ast.CallExpr](file) {
		if types.ExprString(call.Fun) == "prometheus.NewDesc" {
			texts := literals(call) // name, help, labels
			table += row(quoted(texts[0]), "gauge", strings.Join(texts[2:], " "), texts[1])
		}
	}
	return table, nil
}
