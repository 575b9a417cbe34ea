package merge

import (
	"slices"
	"strings"
)

// fieldsOf divides a row at its pipes. The first and the last field are blank if it has outer ones.
func fieldsOf(row string) (fields []string) {
	start := 0
	for i := range len(row) {
		if row[i] == '|' && (i == 0 || row[i-1] != '\\') {
			fields = append(fields, row[start:i])
			start = i + 1
		}
	}
	return append(fields, row[start:])
}

// cellsOf returns the cells of a row, with their spaces.
func cellsOf(row string) []string {
	cells := fieldsOf(row)
	if len(cells) > 1 && isBlank(cells[len(cells)-1]) {
		cells = cells[:len(cells)-1]
	}
	if len(cells) > 1 && isBlank(cells[0]) {
		cells = cells[1:]
	}
	return cells
}

// unpadded returns a cell without its padding, which in the delimiter row is made of dashes.
func unpadded(cell string) string {
	if cell = strings.TrimSpace(cell); delimiterRow.MatchString(cell) {
		return cell[:1] + "-" + cell[len(cell)-1:]
	}
	return cell
}

// isAnotherRow reports whether a side has replaced a row, so that the other side's cells do not belong in it.
func isAnotherRow(u *unit, s side) bool {
	return u.in[s].replaced && unpadded(cellsOf(u.in[s].text)[0]) != unpadded(cellsOf(u.in[base].text)[0])
}

// mergeRow suggests the further cells that orphans has given the late row, and merges the others.
func mergeRow(rows texts, hasOrphans bool) []piece {
	ours, last := fieldsOf(rows[late]), len(fieldsOf(rows[base]))-1
	if !hasOrphans || len(ours) <= last+1 {
		return mergeCells(rows)
	}
	rows[late] = strings.Join(ours[:last], "|") + "|"
	further := strings.Join(ours[last:], "|")
	if len(fieldsOf(rows[saved])) == last-1 { // it has no outer pipes
		rows[base], rows[late] = strings.Join(cellsOf(rows[base]), "|"), strings.Join(cellsOf(rows[late]), "|")
		further = "|" + further
	}
	return append(mergeCells(rows), piece{late: further})
}

// mergeCells merges a row cell by cell, if it has the same shape in all texts.
func mergeCells(rows texts) (all []piece) {
	old, ours, theirs := fieldsOf(rows[base]), fieldsOf(rows[late]), fieldsOf(rows[saved])
	if len(ours) != len(old) || len(theirs) != len(old) {
		return conflict(rows)
	}
	for i := range old {
		cell := texts{old[i], ours[i], theirs[i]}
		if _, ok := cell.agree(); !ok { // other padding is no change
			switch {
			case unpadded(ours[i]) == unpadded(old[i]) || unpadded(ours[i]) == unpadded(theirs[i]):
				cell[late] = cell[saved]
			case unpadded(theirs[i]) == unpadded(old[i]):
				cell[saved] = cell[late]
			}
		}
		all = append(all, agreed("|"))
		all = append(all, mergeWhole(cell)...)
	}
	return all[1:]
}

// columnsOf returns a node for each column of a table. Its start is the column's index.
func columnsOf(table *node) *node {
	root := &node{kind: kindRoot}
	header, _, _ := strings.Cut(table.text, "\n")
	for i, name := range cellsOf(header) {
		column := &node{kind: kindSentence, text: strings.TrimSpace(name), start: i, parent: root}
		root.children = append(root.children, column)
	}
	return root
}

// valueAt returns "" if a row has no such cell.
func valueAt(cells []string, column int) string {
	if column >= len(cells) {
		return ""
	}
	return strings.TrimSpace(cells[column])
}

// table is one that all texts have.
type table struct {
	*unit
	cells   map[*node][]string // of each row, as it was written
	columns *unit
}

// maxCells limits the size of a table whose columns are merged, because short rows are filled.
const maxCells = 200_000

// alignColumns gives a table the same columns in all texts, so that its rows can be merged cell by cell.
func alignColumns(u *unit, at run) {
	whole := u.each((*node).wholeText)
	_, agrees := whole.agree()
	if agrees {
		return
	}
	t := table{unit: u, cells: map[*node][]string{}, columns: newUnits(columnsOf(u.in[base]))}
	for _, row := range slices.Concat(u.in[base].children, u.in[late].children, u.in[saved].children) {
		t.cells[row] = cellsOf(row.text)
	}
	if len(t.cells)*strings.Count(u.in[late].text+u.in[saved].text, "|")/4 > maxCells {
		u.collapse(whole)
		return
	}
	t.mergeColumns()
	for s := range u.in {
		t.rewrite(side(s))
	}
	for _, s := range changed() {
		match(u, s, u.in[s])
	}
	if slices.ContainsFunc(t.columns.children, isDisputed) {
		u.collapse(whole)
		return
	}
	for _, row := range u.in[late].children {
		if orphans := t.orphans(row, late); orphans != "" {
			row.text += orphans
			row.unfit = true
		}
	}
	isOrphaned := func(row *node) bool { return t.orphans(row, saved) != "" }
	if slices.ContainsFunc(u.in[saved].children, isOrphaned) {
		if at.depth < maxDepth {
			whole[late] = t.merged(at)
		}
		u.collapse(whole)
	}
}

// merged returns the rewritten table with the changes of both sides, so that accepting it only deletes columns.
func (t table) merged(at run) string {
	dedented := func(n *node) string { return strings.ReplaceAll(n.wholeText(), "\n"+n.marker, "\n") }
	pieces := mergeParts(t.each(dedented), at.sections.parse, at.deeper())
	return strings.ReplaceAll(joined(pieces, lateOf), "\n", "\n"+t.in[late].marker)
}

func isDisputed(u *unit) bool { return u.presence != present }

func (t table) mergeColumns() {
	for _, s := range changed() {
		match(t.columns, s, columnsOf(t.in[s]))
		for _, column := range t.columns.in[s].children {
			if u := column.unit; u != nil && u.isWrittenBy(s) && !t.keepsValues(u, s) {
				u.in[s], column.unit = nil, nil // another column, not another name
			}
		}
	}
	addUnits(t.columns)
	arrange(t.columns)
}

// keepsValues reports whether a side has kept at least half of a column's values.
func (t table) keepsValues(column *unit, s side) bool {
	values := func(s side) []string {
		all := mapNodes(t.in[s].children, func(row *node) string { return valueAt(t.cells[row], column.in[s].start) })
		return slices.DeleteFunc(all, isBlank)
	}
	return len(values(base)) == 0 || similarity(values(base), values(s)) >= 0.5
}

// rewrite gives one side's table the merged columns.
func (t table) rewrite(s side) {
	own := t.columns.in[s].children
	if slices.EqualFunc(own, t.columns.children, func(n *node, u *unit) bool { return n.unit == u }) {
		return
	}
	rewritten := func(cells []string, missing string) string {
		var all []string
		for _, column := range t.columns.children {
			if n := column.in[s]; n != nil && n.start < len(cells) {
				all = append(all, cells[n.start])
			} else {
				all = append(all, missing)
			}
		}
		return "|" + strings.Join(append(all, cells[min(len(own), len(cells)):]...), "|") + "|"
	}
	n := t.in[s]
	header, delimiter, _ := strings.Cut(n.text, "\n")
	n.text = rewritten(cellsOf(header), "  ") + "\n" + indentOf(delimiter) + rewritten(cellsOf(delimiter), " --- ")
	for _, row := range n.children {
		row.text = rewritten(t.cells[row], "  ")
	}
}

// orphans returns a row's new values in columns that the other side has deleted, as further cells that name them.
func (t table) orphans(row *node, s side) (cells string) {
	for _, column := range t.columns.in[s].children {
		value := valueAt(t.cells[row], column.start)
		if column.unit.presence != absent || value == "" {
			continue
		}
		if row.unit == nil || value != valueAt(t.cells[row.unit.in[base]], column.unit.in[base].start) {
			cells += " " + column.text + ": " + value + " |"
		}
	}
	return cells
}
