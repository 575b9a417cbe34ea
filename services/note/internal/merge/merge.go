// Package merge merges a late change of a text: one whose author could not see what was saved meanwhile.
//
// It guarantees:
//   - Every unit of the result is one that somebody saw. A unit is a sentence, a heading, a table's cell or a
//     line of code. One of more than 1,000 characters is compared by words.
//   - Each key of the front matter is a unit, with its whole value.
//   - A line with a label such as "Ben:" in all three texts begins a unit.
//   - A task's box, date and assignees merge with each other, but not with a change of its words.
//   - Changes to different units merge, and the same change on both sides counts once.
//   - Where both have changed a unit differently, the saved one stays, and the late one is returned as a conflict.
//   - A unit follows its heading, item or column. If that is gone or has another shape, it is a conflict.
//   - Numbered lists count on, and footnotes and link definitions keep their meaning.
//   - The result passes the checks of check.go and checkplace.go. Otherwise the saved text stays, and the whole late
//     change is one conflict. Accepting all conflicts loses no word and doubles no unit either.
//   - Time and memory grow with the size of the texts. Above 50,000 lines, the units are lines, as in diff3.
//
// A line break in a paragraph ends no sentence. Nor does a full stop that may belong to an abbreviation, unless one of
// the texts shows that it does. A line that starts with a time such as 09:00 begins a unit if its paragraph begins with
// one or has two. Equal units are told apart by their places, and a unit that both sides have moved keeps its saved
// place. Up to 8 kB of new sentences behind one that both have replaced belong to its conflict.
//
// The three texts are parsed into trees of nodes. match pairs the nodes into units, arrange builds the result's
// tree of them, and write turns it into text. A block that both sides have changed takes the same steps with its
// sentences or lines.
//
// The merge runs once, and looks for no moved words. Mend a wrong merge by a check, never by another rule of likeness:
// on real edits, such rules doubled more text than they saved.
//
// Imports the packages edit, frontmatter and markdown, and Unicode's segmentation. Knows nothing of notes or
// storage.
package merge

import (
	"context"
	"strings"
	"unicode/utf8"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/api/frontmatter"
)

const (
	// maxUnit is the number of characters up to which a unit is never divided.
	maxUnit = 1000
	// maxAttempts limits how often a merge tries again with larger units.
	maxAttempts = 4
	// maxUnits limits the lines of a text and the sentences of a paragraph. Each needs about 1 kB in a merge.
	maxUnits = 50_000
)

// Merge adds to savedText the change that turns baseText into lateText. It fails only if ctx ends.
func Merge(ctx context.Context, baseText, lateText, savedText string) (Result, error) {
	whole := texts{edit.PlainBreaks(baseText), edit.PlainBreaks(lateText), edit.PlainBreaks(savedText)}
	if text, ok := whole.agree(); ok {
		return resultOf([]piece{agreed(text)}, whole), nil
	}
	at := run{ctx: ctx, sections: keptSections{}}
	var blocks [3]frontmatter.Block
	var t texts
	for s, text := range whole {
		blocks[s] = frontmatter.Find(text)
		t[s] = text[len(blocks[s].Text):]
	}
	r := resultOf(mergeAll(blocks, t, at), whole)
	if err := ctx.Err(); err != nil {
		return Result{}, err
	}
	return newChecker(whole).checked(ctx, r), ctx.Err()
}

// run is what a part of a merge gets from the one around it.
type run struct {
	ctx      context.Context //nolint:containedctx // it lasts for one call of Merge
	depth    int             // of merges within others: of quotes, of suggested tables, and of repeated ones
	sections keptSections
}

func (r run) deeper() run {
	r.depth++
	return r
}

// stopped reports whether Merge is going to discard the result.
func (r run) stopped() bool { return r.ctx.Err() != nil }

// mergeAll merges the front matter, and the texts below it.
func mergeAll(blocks [3]frontmatter.Block, t texts, at run) []piece {
	pieces := mergeProperties(blocks)
	if text, ok := t.agree(); ok {
		return append(pieces, agreed(text))
	}
	return append(pieces, mergeParts(t, at.sections.parse, at)...)
}

// mergeParts merges texts by the nodes that parse finds.
func mergeParts(t texts, parse parser, at run) []piece {
	var roots [3]*node
	for s, text := range t {
		if at.stopped() {
			return nil
		}
		if strings.Count(text, "\n") >= maxUnits {
			return mergeTokens(t, linesOf)
		}
		roots[s] = parse(text)
		if len(roots[s].children) > maxUnits {
			return mergeTokens(t, spacedSentences)
		}
	}
	return mergeTrees(t, roots, parse, at)
}

func mergeTrees(t texts, roots [3]*node, parse parser, at run) []piece {
	alignLabels(roots)
	root := newUnits(roots[base])
	for _, s := range changed() {
		match(root, s, roots[s])
	}
	for _, n := range roots[base].all() {
		if n.kind == kindTable && n.unit.isInAll() {
			alignColumns(n.unit, at)
		}
	}
	addUnits(root)
	for _, s := range changed() {
		separateReplaced(root, s)
		followSentences(root, s)
	}
	separateOrphans(root, at)
	markContinuations(root)
	keepPlainHeadings(root)
	for range maxAttempts {
		if at.stopped() {
			return nil
		}
		arrange(root)
		if at.depth < maxDepth && at.sections.addContested(root, t) {
			return mergeParts(t, parse, at.deeper())
		}
		w := write(root, at)
		misplaced := w.misplaced(parse)
		if len(misplaced) == 0 {
			return w.pieces
		}
		if !suggestAdditions(misplaced) && !collapseOwners(misplaced) {
			break
		}
	}
	return conflict(t)
}

// suggestAdditions makes suggestions of those blocks that the late side has added. It reports whether there was any.
func suggestAdditions(units []*unit) (found bool) {
	for _, u := range units {
		if u.in[saved] == nil && u.in[late].kind != kindSentence && !u.hasSavedBelow() {
			u.in[late].unfit, found = true, true
		}
	}
	return found
}

// collapseOwners makes one unit of the heading, item or table around each of some units. It reports whether there
// was any.
func collapseOwners(units []*unit) (found bool) {
	for _, u := range units {
		owner := u.parent
		for owner != nil && (!owner.isInAll() || !owner.shape().kind.hasText()) {
			owner = owner.parent
		}
		if owner != nil {
			owner.collapse(owner.each((*node).wholeText))
			found = true
		}
	}
	return found
}

// mergeUnit merges the text of a unit, without those below it.
func mergeUnit(u *unit, at run) []piece {
	if !u.isInAll() {
		if t := u.each(textOf); u.in[late] != nil && u.in[saved] != nil {
			return conflict(t) // none if they are equal
		}
		return []piece{agreed(u.shape().text)}
	}
	t := u.each(textOf)
	text, ok := t.agree()
	if ok && !u.in[late].unfit {
		return []piece{agreed(text)}
	}
	switch u.shape().kind {
	case kindItem:
		return mergeItem(t, at)
	case kindParagraph:
		return mergeParts(t, sentenceParser(t), at)
	case kindCode:
		return mergeParts(t, parseLines, at)
	case kindTable, kindRow:
		if isAnotherRow(u, late) || isAnotherRow(u, saved) {
			return conflict(t)
		}
		return mergeRow(t, u.in[late].unfit)
	case kindQuote:
		return mergeQuote(t, at)
	case kindOpaque:
		return conflict(t)
	default:
		return mergeWhole(t)
	}
}

// mergeWhole merges a sentence, heading, cell or line of code.
func mergeWhole(t texts) []piece {
	if text, ok := t.agree(); ok {
		return []piece{agreed(text)}
	}
	if utf8.RuneCountInString(t[base]) > maxUnit {
		return mergeTokens(t, spacedWords)
	}
	return conflict(t)
}

// mergeQuote merges the blocks in a quote.
func mergeQuote(t texts, at run) []piece {
	marker := indentOf(t[base]) + ">"
	var inner texts
	for s, text := range t {
		if at.depth >= maxDepth || strings.Count("\n"+text, "\n"+marker) != strings.Count(text, "\n")+1 {
			return mergeWhole(t)
		}
		inner[s] = strings.ReplaceAll(text[len(marker):], "\n"+marker, "\n")
	}
	all := []piece{agreed(marker)}
	for _, p := range mergeParts(inner, at.sections.parse, at.deeper()) {
		p.text = strings.ReplaceAll(p.text, "\n", "\n"+marker)
		p.late = strings.ReplaceAll(p.late, "\n", "\n"+marker)
		all = append(all, p)
	}
	return all
}
