package main

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	errorCall = regexp.MustCompile(
		`errs\.(?:New\(errs\.Kind(\w+),|(\w+)\()\s*"([a-z-]*[a-z])",\s*(?:"(.*?[^\\])"[,)\s])?`)
	formatVerb = regexp.MustCompile(`%[.\d]*[a-z]`)
)

// errorCodes lists each code that the page does not explain by hand, from calls such as
// errs.Conflict("code", "message") below the folder args[0]. The first call gives the message.
func errorCodes(args []string, prose string) (string, error) {
	kinds, err := os.ReadFile("services/internal/errs/kind.go")
	if err != nil {
		return "", err
	}
	rows := map[string]string{}
	err = filepath.WalkDir(args[0], func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		for _, call := range errorCall.FindAllStringSubmatch(string(source), -1) {
			kind, code, message := call[1]+call[2], quoted(call[3]), strings.ReplaceAll(call[4], `\"`, `"`)
			if rows[code] == "" && !strings.Contains(prose, code) {
				_, status, _ := strings.Cut(string(kinds), `kindInfo{"`+kind+`", `)
				rows[code] = row(status[:3], code, formatVerb.ReplaceAllString(message, "…"))
			}
		}
		return err
	})
	if len(rows) == 0 {
		return "", err
	}
	table := strings.Join(slices.Sorted(maps.Values(rows)), "")
	return "## Other codes\n\n" + header("status", "code", "message") + table, err
}
