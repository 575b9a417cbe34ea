package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/types"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
)

// setting is a field with an env tag.
type setting struct{ name, fallback, comment string }

// settings lists the settings of the structs args, such as services/user/server.Config.
//
// A field's comment begins a row, which includes the following fields without a comment. The comment may end
// with "Default: …." if the tag does not say it, and then with "Single binary: …." unless that is "no".
func settings(args []string, prose string) (string, error) {
	var rows [][]setting
	listed := map[string]bool{}
	for _, name := range args {
		found, err := settingsOf(name, "", prose)
		if err != nil {
			return "", err
		}
		for _, s := range found {
			switch {
			case listed[strings.TrimSuffix(s.name, "_FILE")], strings.HasPrefix(s.name, "OTEL_"): // see the prose
			case s.comment != "":
				rows = append(rows, []setting{s})
			case rows == nil:
				return "", fmt.Errorf("%s needs a comment", s.name)
			default:
				rows[len(rows)-1] = append(rows[len(rows)-1], s)
			}
			listed[s.name] = true
		}
	}
	table := header("setting", "default", "single binary", "meaning")
	for _, group := range rows {
		table += settingsRow(group)
	}
	return table, nil
}

func settingsRow(group []setting) string {
	var names, defaults []string
	for _, s := range group {
		names, defaults = append(names, s.name), append(defaults, s.fallback)
	}
	if len(slices.Compact(slices.Clone(defaults))) == 1 {
		defaults = defaults[:1]
	}
	meaning, single, _ := strings.Cut(group[0].comment, " Single binary: ")
	meaning, fallback, _ := strings.Cut(meaning, " Default: ")
	return row(quoted(names...), cmp.Or(strings.TrimSuffix(fallback, "."), strings.Join(defaults, ", ")),
		cmp.Or(strings.TrimSuffix(single, "."), "no"), meaning)
}

// settingsOf returns the settings of a struct and of the structs in it, except those that have a table of their own.
func settingsOf(name, prefix, prose string) ([]setting, error) {
	file, fields, err := findStruct(name)
	if err != nil {
		return nil, err
	}
	var found []setting
	for _, field := range fields {
		var tag reflect.StructTag
		if field.Tag != nil {
			tag = reflect.StructTag(literals(field.Tag)[0])
		}
		env, _, _ := strings.Cut(tag.Get("env"), ",")
		inner := typeName(field.Type, file, name)
		if env != "" && env != "-" {
			found = append(found, setting{prefix + env, defaultOf(field, tag), summary(field.Doc)})
		} else if env == "" && inner != "" && !strings.Contains(prose, " "+inner+" ") {
			more, err := settingsOf(inner, prefix+tag.Get("envPrefix"), prose)
			if err != nil {
				return nil, err
			}
			if field.Doc != nil && more != nil { // says what this service uses the struct for
				more[0].comment = summary(field.Doc)
			}
			found = append(found, more...)
		}
	}
	return found, nil
}

func defaultOf(field *ast.Field, tag reflect.StructTag) string {
	switch {
	case tag.Get("envDefault") != "":
		return quoted(tag.Get("envDefault"))
	case strings.HasSuffix(tag.Get("env"), ",required"):
		return "required"
	case types.ExprString(field.Type) == "bool":
		return "`false`"
	}
	return "none"
}

// typeName returns "folder.Type" for an exported type of this module that the struct outer uses, or "".
func typeName(typ ast.Expr, file *ast.File, outer string) string {
	if id, is := typ.(*ast.Ident); is && id.IsExported() {
		return strings.TrimSuffix(outer, path.Ext(outer)) + "." + id.Name
	}
	pkg, name, _ := strings.Cut(types.ExprString(typ), ".")
	for _, spec := range file.Imports {
		if folder, is := strings.CutPrefix(literals(spec)[0], "noteworks.dev/"); is && path.Base(folder) == pkg {
			return folder + "." + name
		}
	}
	return ""
}

func findStruct(name string) (*ast.File, []*ast.Field, error) {
	folder, typ, _ := strings.Cut(name, ".")
	paths, _ := filepath.Glob(folder + "/*.go")
	for _, path := range paths {
		file, err := parse(path)
		if err != nil {
			return nil, nil, err
		}
		for _, spec := range all[*ast.TypeSpec](file) {
			if s, is := spec.Type.(*ast.StructType); is && spec.Name.Name == typ {
				return file, s.Fields.List, nil
			}
		}
	}
	return nil, nil, fmt.Errorf("there is no struct %s", name)
}
