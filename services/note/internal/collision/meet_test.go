package collision_test

import (
	"strings"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/services/note/internal/collision"
)

// marked returns a text and its change, from a text with one [old>new].
func marked(text string) (string, edit.Change) {
	before, rest, _ := strings.Cut(text, "[")
	old, rest, _ := strings.Cut(rest, ">")
	inserted, after, _ := strings.Cut(rest, "]")
	base := before + old + after
	return base, edit.Replace(edit.Length(base), edit.Length(before), edit.Length(before+old), inserted)
}

func TestTwoEditsMeetInOneWordOrNumberOrAtDeletedWords(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		theirs, mine string
		want         bool
	}{
		{"We[> now] hire Tom", "We hire[> only] Tom", false},
		{"😀 We meet[> in Rome]", "😀 We meet[> today]", false},
		{"[>un]do it", "do[>ne] it", true},
		{"It is [>120]", "It is [>150]", true},
		{"It is[> 120]", "It is[> 150]", true},
		{"[>1]0.0 EUR", "0.0[>5] EUR", true},
		{"It is [>1]0 000", "It is 0 000[>5]", true},
		{"We [hire Tom >]now", "We hire[> only] Tom now", true},
		{"We hire [Tom>Max]", "We hire Tom[> Lee]", true},
		{"We hire [Tom>Max]", "We hire [>only ]Tom", true},
		{"It is [1>2]00", "It is 100[> net]", true},
		{"[We>They] hire Tom", "We hire Tom[> Lee]", false},
		{"我们[>明天]在北京开会", "我们在北京[>一起]开会", false},
		{"価格は[>百二十]円", "価格は[>百五十]円", true},
		{"[>三]百元", "百[>五]元", true},
		{"はい。[>行きます。]", "はい。[>待ちます。]", false},
	} {
		base, theirs := marked(c.theirs)
		_, mine := marked(c.mine)
		for _, pair := range [][2]edit.Change{{theirs, mine}, {mine, theirs}} {
			saved, _ := pair[0].Apply(base)
			mapped, _ := pair[1].Map(pair[0], false)
			after, err := mapped.Apply(saved)
			e := collision.Edit{Change: mapped, After: after, Earlier: []collision.Earlier{{Change: pair[0]}}}
			if err != nil || e.Meets() != c.want {
				t.Errorf("%q and %q make %q, and meet: %v (%v)", c.theirs, c.mine, after, !c.want, err)
			}
		}
	}
}

func TestATypoThatWasCorrectedIsNoDeletion(t *testing.T) {
	t.Parallel()
	_, typo := marked("We meet[> todax]")
	_, corrected := marked("We meet toda[x>y]")
	_, mine := marked("We meet today[> here]")
	earlier := []collision.Earlier{{Change: typo}, {Change: corrected}}
	e := collision.Edit{Change: mine, After: "We meet today here", Earlier: earlier}
	if e.Meets() || !e.OnlyInserts() {
		t.Errorf("they meet: %v, only inserts: %v", e.Meets(), e.OnlyInserts())
	}
}
