package publish

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
)

// folderFilter selects the children of a note.
const folderFilter = "file.inFolder(this.file.folder)"

// withoutSettings removes the settings of views, which name properties and values. A view of all children keeps
// the folder's filter. Any other becomes empty, and lists nothing: its rows would tell what their properties are.
func withoutSettings(body string) (public string, hidesRows bool) {
	public = markdown.ReplaceViews(body, func(settings string) string {
		if listsAllChildren(settings) {
			return "filters: " + folderFilter
		}
		hidesRows = true
		return ""
	})
	return public, hidesRows
}

// view has the settings that choose rows.
type view struct {
	Type    string
	Filters yaml.Node
	Limit   string
}

func listsAllChildren(settings string) bool {
	var base struct {
		Filters yaml.Node
		Views   []view
	}
	var document yaml.Node
	if len(settings) > frontmatter.MaxSize || yaml.Unmarshal([]byte(settings), &document) != nil {
		return false
	}
	if hasAlias(&document) || document.Decode(&base) != nil {
		return false
	}
	if len(base.Views) == 0 {
		base.Views = []view{{Type: "table"}}
	}
	shared := slices.Compact(conditionsIn(&base.Filters))
	for _, v := range base.Views {
		conditions := slices.Compact(slices.Concat(shared, conditionsIn(&v.Filters)))
		isKnown := v.Type == "table" || v.Type == "kanban"
		if !isKnown || v.Limit != "" || !slices.Equal(conditions, []string{folderFilter}) {
			return false
		}
	}
	return true
}

func hasAlias(n *yaml.Node) bool {
	return n.Kind == yaml.AliasNode || slices.ContainsFunc(n.Content, hasAlias)
}

// conditionsIn returns the expressions that must all hold, without spaces. Any other YAML is an empty one.
func conditionsIn(filters *yaml.Node) (all []string) {
	if filters.Value == "" && len(filters.Content) == 0 {
		return nil
	}
	isAnd := filters.Kind == yaml.MappingNode && len(filters.Content) == 2 &&
		filters.Content[0].Value == "and" && filters.Content[1].Kind == yaml.SequenceNode
	if !isAnd {
		return []string{strings.Join(strings.Fields(filters.Value), "")}
	}
	for _, part := range filters.Content[1].Content {
		all = append(all, conditionsIn(part)...)
	}
	return all
}
