package export

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"noteworks.dev/services/api/frontmatter"
	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
)

// childrenFilter selects the files in the folder that has the note's name, wherever the archive is unpacked.
const childrenFilter = `this.file.path == file.folder + ".md"`

var (
	folderFilter = regexp.MustCompile(`"?file\.inFolder\( *this\.file\.folder *\)`)
	sourceFilter = regexp.MustCompile(`file\.(?:inFolder\(|folder *==) *["']\[\]\(`)
	prefixedWord = regexp.MustCompile(`(?i)\b(?:` + prefix + `)+(?:` + ownNames + `)\b`)
	ownProperty  = regexp.MustCompile(`^(?:note\.)?((?i:` + ownNames + `))$`)
	ownSubject   = regexp.MustCompile(`^[!(\s]*(?:note\.|note\[["'])?((?i:` + ownNames + `))(?:["']\])?\s*[.=!<>]`)
)

// withPortableViews makes the views of the note at path select the same notes among the files.
// The web app's import reverses it.
func (l *layout) withPortableViews(path, body string) string {
	up := strings.Repeat("../", strings.Count(path, "/")+1) // a link is compared with those of the children
	return markdown.EditViews(body, func(settings string) string {
		isOurs := folderFilter.MatchString(settings) || sourceFilter.MatchString(settings)
		if len(settings) > frontmatter.MaxSize || !isOurs {
			return settings
		}
		settings = folderFilter.ReplaceAllStringFunc(withPrefixes(settings), func(found string) string {
			if found[0] == '"' {
				return `"` + strings.ReplaceAll(childrenFilter, `"`, "'")
			}
			return childrenFilter
		})
		return markdown.RelinkSettings(settings, func(id string) string {
			if target := l.paths[note.ID(id)]; target != "" {
				return up + escaped(target)
			}
			return ""
		})
	})
}

// withPrefixes names the properties as the exported front matter does. A word that has the prefix
// already gets another one wherever it stands, so that an import can remove one from each.
func withPrefixes(settings string) string {
	settings = prefixedWord.ReplaceAllString(settings, prefix+"$0")
	var document yaml.Node
	if yaml.Unmarshal([]byte(settings), &document) != nil {
		return settings
	}
	lines := strings.SplitAfter(settings, "\n")
	for _, use := range slices.Backward(ownNamesIn(&document, "")) {
		if use.line >= len(lines) {
			continue // YAML knows more kinds of line breaks
		}
		line := []rune(lines[use.line])
		at := min(use.column, len(line))
		lines[use.line] = string(line[:at]) + strings.Replace(string(line[at:]), use.name, prefix+use.name, 1)
	}
	return strings.Join(lines, "")
}

// nameUse is a property's name in the scalar at a line and column, which count from 0.
type nameUse struct {
	name         string
	line, column int
}

// ownNamesIn finds the properties that need a prefix in the value of a key. A filter for "tags" needs
// none, because it means the note's tags.
func ownNamesIn(n *yaml.Node, key string) (all []nameUse) {
	var found []string
	switch key {
	case "order", "property", "column", "properties", "summaries", "columnSize":
		found = ownProperty.FindStringSubmatch(n.Value)
	case "filters", "and", "or", "not":
		found = ownSubject.FindStringSubmatch(n.Value)
		if found != nil && found[1] == "tags" {
			return nil
		}
	}
	if found != nil {
		return []nameUse{{name: found[1], line: n.Line - 1, column: n.Column - 1}}
	}
	for i, child := range n.Content {
		childKey := key
		if n.Kind == yaml.MappingNode && i%2 == 1 {
			childKey = n.Content[i-1].Value
		}
		all = append(all, ownNamesIn(child, childKey)...)
	}
	return all
}
