package merge

import (
	"slices"
	"strings"

	"noteworks.dev/services/api/frontmatter"
)

const fenceLine = "---\n"

// keyID tells the keys of a block apart, also doubled ones. The zero keyID is the end of the block.
type keyID struct {
	name    string
	ordinal int // from 1
}

// keyed is a key in the three texts: its lines, and the comments and blank lines above them.
type keyed struct{ above, lines texts }

// mergeProperties merges front matter by its keys. Saved keys keep their order, and new late ones follow.
func mergeProperties(blocks [3]frontmatter.Block) []piece {
	if block, ok := (texts{blocks[base].Text, blocks[late].Text, blocks[saved].Text}).agree(); ok {
		if block != "" {
			block = strings.TrimSuffix(block, "\n") + "\n" // the other side may have added text
		}
		return []piece{agreed(block)}
	}
	order, keys := keysOf(blocks)
	all := []piece{agreed(fenceLine)}
	var kept, wanted strings.Builder // the keys of the result, and those after all suggestions
	for _, id := range order {
		all = append(all, mergeLines(keys[id].above)...)
		for _, p := range mergeLines(keys[id].lines) {
			all = append(all, p)
			kept.WriteString(p.text)
			wanted.WriteString(p.late)
		}
	}
	switch {
	case kept.Len() > 0:
		return append(all, agreed(fenceLine))
	case wanted.Len() > 0:
		return []piece{{late: fenceLine + wanted.String() + fenceLine}}
	}
	return nil
}

func keysOf(blocks [3]frontmatter.Block) (order []keyID, keys map[keyID]*keyed) {
	keys = map[keyID]*keyed{{}: {}}
	for _, s := range []side{saved, late, base} {
		block, counts := blocks[s], map[string]int{}
		if block.Text == "" {
			continue
		}
		end := strings.IndexByte(block.Text, '\n') + 1
		for _, e := range block.Entries {
			counts[e.Name]++
			id := keyID{e.Name, counts[e.Name]}
			if keys[id] == nil {
				keys[id] = &keyed{}
				order = append(order, id)
			}
			keys[id].above[s], keys[id].lines[s] = block.Text[end:e.From], block.Text[e.From:e.To]
			end = e.To
		}
		keys[keyID{}].above[s] = block.Text[end:block.End()]
	}
	return append(order, keyID{}), keys
}

// mergeLines merges whole lines as one unit. Their last line break keeps two conflicts apart.
func mergeLines(t texts) []piece {
	if text, ok := t.agree(); ok {
		return []piece{agreed(text)}
	}
	if slices.Contains(t[late:], "") {
		return conflict(t)
	}
	for s := range t {
		t[s] = strings.TrimSuffix(t[s], "\n")
	}
	return append(conflict(t), agreed("\n"))
}
