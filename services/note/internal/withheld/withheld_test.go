package withheld_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/withheld"
)

func TestAnEditShowsWhatMovesFromTheWithheldPartToThePublicOne(t *testing.T) {
	t.Parallel()
	const block, view = "---\nPay: 5\n---\n", "```base\nfilters: Client == \"Acme\"\n```\n"
	const indented = "    ```base\n    filters: x\n    ```\n"
	for name, c := range map[string]struct {
		before, after string
		isShown       bool
	}{
		"text above the properties":     {block, "Hi\n" + block, true},
		"the same, with a new value":    {block, "Hi\n---\nPay: 6\n---\n", true},
		"the only colon is deleted":     {"----\nPay: 5\n---\n", "----\nPay 5\n---\n", true},
		"an empty line in a section":    {"----\nPay: 5\nfor Ben", "----\nPay: 5\n\nfor Ben", true},
		"a view's fence is broken":      {view, view[1:], true},
		"the same, with another limit":  {"```base\nlimit: 5\n```\n", "```bas\nlimit: 6\n```\n", true},
		"a view becomes other code":     {view, "```\n" + view, true},
		"a line gets a beginning":       {block, "Hi Pay: 5\n---\n", true},
		"a name loses its beginning":    {block, "Hi y: 5\n---\n", true},
		"each line is wrapped":          {block, "<p>---</p><p>Pay: 5</p><p>---</p>", true},
		"a view's first line is joined": {view, "```base filters: Client == \"Acme\"\n```\n", true},
		"only the value is left":        {"---\nPay: 50\n---\n", "50\n---\n", true},
		"a footnote loses its view":     {"T[^a]\n\n[^a]: N\n\n" + indented, "T[^a]\n\n[^a] N\n\n" + indented, true},
		"a value of one letter is left": {"---\nGrade: A\n---\n", "A", true},
		"the same, below a new fence":   {"---\nPay: Z\n---\nT", "---\na: 1\n---\n Z\n---\nT", true},
		"an item moves, and grows":      {"---\ntags:\n  - Zed\n---\nT\n", "---\ntags:\n---\n- Zed x\nT\n", true},
		"an inline list's item moves":   {"---\nTo: [Al, Zed Ltd]\n---\nT", "---\nTo: [Al]\n---\nT\n- Zed Ltd", true},
		"one of two equal names moves":  {"---\na:\n- n: Z\n- n: B\n---\nT", "---\na:\n- n: B\n---\nT - n: Z", true},
		"a new fence cuts a value off":  {"---\nTo: Zed\n---\nT", "---\nTo: a\n---\nZed x\n---\nT", true},
		"a value is cut in a word":      {"---\nDo: fire Zed\n---\nT\n", "re Zed\nT\n", true},
		"a value is joined to the text": {"---\nPay: 50\n---\nT", "Hi50\n---\nT", true},
		"only the letters are left":     {"---\nTo: Zed\n---\nT", "ToZedT", true},
		"the whole text is repeated":    {block + "T\n", block + "T\n" + block + "T\n", true},
		"the same, with CRLF":           {block + "T\n", block + "T\r\n---\r\nPay: 5\r\n---\r\nT\r\n", true},
		"the same, with another line":   {block + "T\n", block + "T\n---\nBy: Al\nPay: 5\n---\nT\n", true},
		"an item is joined to a word":   {"---\nto:\n- a\n- Zed\n---\nText\n", "---\nto:\n- a\n---\n- ZedText\n", true},
		"a word begins like a value":    {"---\nTo: Ann\n---\nT\n", "---\nTo: Ben\n---\nT\n\n---\nAnnual plan", false},
		"a table has a rule":            {"---\nstatus: a\n---\nT\n", "T\n\n|b|\n|---|\n\nOur status: fine", false},
		"a line ends alike by chance":   {"---\nstatus: done\n---\nT\n", "Release note\n---\nT\n", false},
		"a sentence has a lost value":   {"---\ndraft: true\n---\nT", "That is true.", false},
		"a list begins with its number": {"---\npriority: 1\n---\nT", "T\n1. Call Ben\n```\nx\n```", false},
		"a name changes":                {"---\nowner: Ann\n---\nT", "---\nby: Ann\n---\nT\nAsk: Ann", false},
		"a date moves on":               {"---\nOn: 2027-01\n---\n", "---\nOn: 2027-02\n---\n-- 2027-01", false},
		"a line is cut":                 {"----\nPay: 5 or more", "----\nPay: 5\n\nor more", true},
		"a name is used anew":           {block, "Pay: ask Ben", false},
		"a tag becomes a heading":       {"---\ntags:\n  - Plan\n---\n", "# Plan", true},
		"a list is joined":              {"---\nTo:\n  - Acme\n---\n", "--- To: - Acme ---", true},
		"the text names the old value":  {block, "---\nPay: 6\n---\nPay 5 was too little.", false},
		"typing beside a view":          {view + "Some text", view + "Some more text", false},
		"a property changes":            {block + "Text", "---\nPay: 6\n---\nText, pay: none", false},
		"the properties are deleted":    {block + "Pay: 5", "Pay: 5", false},
		"the text repeats a property":   {block, block + "Pay: 5", false},
		"a view is moved":               {view + "Text\n", "Text\n" + view, false},
		"a view is deleted":             {view + "Text", "Text", false},
		"nothing was withheld":          {"Text", "Text\n" + block, false},
	} {
		_, err := withheld.Check(c.before, edit.Between(c.before, c.after), c.after, false)
		if errors.Is(err, withheld.ErrWouldShow) != c.isShown {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestNoReplacementInAWholeTextShowsAValue(t *testing.T) {
	t.Parallel()
	for _, before := range []string{
		"---\nPay: Z\n---\nT", "---\nto:\n- Z\n---\nT\n", "--\na: 1\nZ\n\nT", "T\n```base\nb: Z\n```\n",
	} {
		for change := range editsOf(before) {
			after, err := change.Apply(before)
			if err != nil {
				t.Fatal(err)
			}
			_, err = withheld.Check(before, edit.Between(before, after), after, false)
			if err == nil && isPublic(after) {
				t.Errorf("%q becomes %q", before, after)
			}
		}
	}
}

func TestATypedEditShowsNoLetterOfAWithheldPart(t *testing.T) {
	t.Parallel()
	const text = "---\r\n🙂: 5 more\r\n---\r\nText\n```base\nlimit: 10\n```\n"
	section, view := edit.Span{From: 0, To: 18}, edit.Span{From: 32, To: 42}
	for name, c := range map[string]struct {
		change    string
		changed   []edit.Span
		isRefused bool
	}{
		"all but a word of the section": {"[[10],4,[5],27]", nil, true},
		"a view's fence and a name":     {"[24,[15],7]", nil, true},
		"the whole section":             {"[[19],27]", []edit.Span{section}, false},
		"a digit of a view":             {"[40,[1],5]", []edit.Span{view}, false},
		"a letter of the prose":         {"[21,[1],24]", nil, false},
		"a letter of each part":         {"[13,[1],26,[1],5]", []edit.Span{section, view}, false},
	} {
		change, err := edit.Parse([]byte(c.change))
		if err != nil {
			t.Fatal(err)
		}
		after, err := change.Apply(text)
		if err != nil {
			t.Fatal(err)
		}
		changed, err := withheld.CheckTyped(text, change, after, false)
		if errors.Is(err, withheld.ErrWouldShow) != c.isRefused || !slices.Equal(changed, c.changed) {
			t.Errorf("deleting %s changes %v: %v", name, changed, err)
		}
	}
}

func TestATypedEditIsCheckedAmongOtherParts(t *testing.T) {
	t.Parallel()
	const view = "```base\nfilters: x\n```\n"
	for name, c := range map[string]struct {
		before, deleted string
		isRefused       bool
	}{
		"the only colon of the first section": {"---\na: x\n---\n---\nb: y\n---\n", ":", true},
		"the blank that makes a key":          {"---\n1: `x\n---\n---\nb: y\n---\n", " ", true},
		"a letter of the first of two views":  {view + view, "e", true},
		"a digit below a quoted fence":        {"````base\nname: '```'\nlimit: 10\n````\n", "1", false},
	} {
		at := strings.Index(c.before, c.deleted)
		change, after := edit.Replace(len(c.before), at, at+1, ""), c.before[:at]+c.before[at+1:]
		changed, err := withheld.CheckTyped(c.before, change, after, false)
		if (err != nil) != c.isRefused || err == nil && len(changed) == 0 {
			t.Errorf("deleting %s changes %v: %v", name, changed, err)
		}
	}
}

func TestAMergeMayNotAddAPublicCopyOfAWithheldLine(t *testing.T) {
	t.Parallel()
	const base, own, saved = "---\nPay: 5\n---\nText", "---\nPay: 5\n\n\n---\nText", "---\nPay: 5\n---\nMore"
	if !withheld.ShownUnseen(base, own, saved, saved+"\n\nPay: 5") {
		t.Error("the copy counts as seen")
	}
}

func TestALateAuthorMayWriteAValueThatSomebodyHasRemoved(t *testing.T) {
	t.Parallel()
	const base, saved = "---\ntags:\n- x\n- draft\n---\nOne.\n", "---\ntags:\n- x\n---\nOne.\n"
	for _, added := range []string{"I read the draft.", "# Draft", "- draft"} {
		if withheld.ShownUnseen(base, base+added, saved, saved+added) {
			t.Errorf("%q is a conflict", added)
		}
	}
}
