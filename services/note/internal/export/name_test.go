package export

import "testing"

func TestEqualTitlesGetTheNextFreeNumber(t *testing.T) {
	t.Parallel()
	taken := names{}
	for _, c := range []struct{ title, want string }{
		{"Plan", "Plan.md"}, {"Plan 3", "Plan 3.md"}, {"plan", "plan 2.md"}, {"Plan", "Plan 4.md"}, {"Plan 2", "Plan 2 2.md"}, {"PLAN", "PLAN 5.md"},
	} {
		if got := taken.take("", c.title, ".md"); got != c.want {
			t.Errorf("%s is named %s, want %s", c.title, got, c.want)
		}
	}
}

func TestNamesDifferAndAreAllowedOnEverySystem(t *testing.T) {
	t.Parallel()
	taken := names{}
	for _, c := range []struct{ title, want string }{
		{"R\u00e9sum\u00e9", "Résumé.md"}, {"Re\u0301sume\u0301", "Résumé 2.md"}, {"Maße", "Maße.md"}, {"Masse", "Masse 2.md"}, {"MAẞE", "MAẞE 3.md"},
		{"ırmak", "ırmak.md"}, {"Irmak", "Irmak 2.md"}, {"ab", "ab.md"}, {"a\u200cb", "a\u200cb 2.md"},
		{"Con. call", "Con_. call.md"}, {"nul .txt", "nul_ .txt.md"}, {"COM¹", "COM¹_.md"}, {"conout$", "conout$_.md"}, {"Con call", "Con call.md"}, {"Contact.x", "Contact.x.md"},
	} {
		if got := taken.take("", c.title, ".md"); got != c.want {
			t.Errorf("%s is named %s, want %s", c.title, got, c.want)
		}
	}
}

// Each name that is tried allocates, so allocations count the work on any machine.
func TestANameTakesNoMoreWorkAfterThousandsOfEqualTitles(t *testing.T) { //nolint:paralleltest // it counts the allocations of the process
	taken := names{}
	untitled := func() { taken.take("", "", ".md") }
	first := testing.AllocsPerRun(10, untitled)
	for range 2_000 {
		untitled()
	}
	if later := testing.AllocsPerRun(10, untitled); later > 2*first {
		t.Errorf("a name takes %v allocations, and took %v at first", later, first)
	}
}
