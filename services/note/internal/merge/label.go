package merge

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

// reference matches inline code, or brackets and what follows them: a second pair, or the start of an address.
var reference = regexp.MustCompile("`[^`]+`" + `|\[(\^[^\[\]]+)\]|\[([^\[\]]*)\](?:\[([^\[\]^]*)\]|\()?`)

// label is that of a footnote or of a link's definition, in lower case, in each text that has it.
type label struct {
	names       texts
	definitions [3]*node
}

// alignLabels gives each definition the same label in all texts, and different definitions different ones. A
// definition that one side has deleted stays if the other side refers to it anew.
func alignLabels(roots [3]*node) {
	labels := labelsOf(roots)
	if len(labels) == 0 {
		return
	}
	names := finalNames(labels)
	var uses [3]map[string]int
	for s, root := range roots {
		renamed := map[string]string{}
		for i, l := range labels {
			if l.names[s] != "" && l.names[s] != names[i] {
				renamed[l.names[s]] = names[i]
			}
		}
		uses[s] = relabel(root, renamed)
	}
	for _, l := range labels {
		for _, s := range changed() {
			if n := l.definitions[s]; n != nil {
				n.needed = uses[s][l.names[s]] > uses[base][l.names[base]]
			}
		}
	}
}

// labelsOf knows a definition by its content, and otherwise by its label in the base.
func labelsOf(roots [3]*node) (all []*label) {
	known := map[string]*label{}
	for s, root := range roots {
		var unknown []*node
		for _, n := range definitionsIn(root) {
			name, content := definitionIn(n)
			if !known[name+content].take(s, n) && !known[content].take(s, n) {
				unknown = append(unknown, n)
			}
		}
		for _, n := range unknown {
			name, content := definitionIn(n)
			if known[name].take(s, n) {
				continue
			}
			l := &label{}
			l.take(s, n)
			all = append(all, l)
			known[name+content] = l
			if side(s) == base {
				known[name], known[content] = l, l
			}
		}
	}
	return all
}

// definitionsIn returns the first definition of each label. Markdown ignores further ones.
func definitionsIn(root *node) (all []*node) {
	seen := map[string]bool{"": true}
	for _, n := range root.all() {
		if name, _ := definitionIn(n); !seen[name] {
			seen[name] = true
			all = append(all, n)
		}
	}
	return all
}

// definitionIn returns "" for other nodes. The content begins with "]:".
func definitionIn(n *node) (name, content string) {
	found := definition.FindStringSubmatch(n.text)
	if n.kind != kindParagraph || found == nil {
		return "", ""
	}
	return strings.ToLower(found[1]), n.text[len(found[0])-2:]
}

// take makes n the label's definition in a side, unless it has one. l may be nil.
func (l *label) take(s int, n *node) bool {
	if l == nil || l.definitions[s] != nil {
		return false
	}
	l.definitions[s] = n
	l.names[s], _ = definitionIn(n)
	return true
}

// finalNames returns the labels of the result. Saved ones stay, unless only the late side has chosen a free one.
func finalNames(labels []*label) []string {
	taken, used := map[string]bool{"": true}, map[string]bool{}
	for _, l := range labels {
		taken[l.names[saved]] = true
		used[l.names[late]] = true
	}
	names, number := make([]string, len(labels)), 0
	for i, l := range labels {
		name := l.names[saved]
		if (name == "" || name == l.names[base]) && !taken[l.names[late]] {
			name = l.names[late]
		}
		for stem := strings.TrimRight(max(l.names[late], l.names[base]), digits); name == ""; {
			number++
			if free := stem + strconv.Itoa(number); !taken[free] && !used[free] {
				name = free
			}
		}
		names[i], taken[name] = name, true
	}
	return names
}

// relabel renames labels outside code, and returns how often each old one occurs.
func relabel(root *node, renamed map[string]string) map[string]int {
	uses := map[string]int{}
	rename := func(found string) string {
		parts := reference.FindStringSubmatch(found)
		footnote, text, name := parts[1], parts[2], parts[3]
		name = strings.ToLower(cmp.Or(footnote, name, text))
		uses[name]++
		switch {
		case renamed[name] == "" || strings.HasSuffix(found, "("):
			return found
		case footnote != "":
			return "[" + renamed[name] + "]"
		}
		return "[" + text + "][" + renamed[name] + "]"
	}
	for _, n := range root.all() {
		if name, content := definitionIn(n); renamed[name] != "" {
			n.text = "[" + renamed[name] + reference.ReplaceAllStringFunc(content, rename)
			uses[name]++
		} else if n.kind != kindCode {
			n.text = reference.ReplaceAllStringFunc(n.text, rename)
		}
	}
	return uses
}
