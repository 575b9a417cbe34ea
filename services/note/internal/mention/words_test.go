package mention

import "testing"

func TestMentionsAreNotTheWordsOfALine(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"":                   false,
		"[@Ann](/people/a1)": false,
		"- [ ] [@Ann](/people/a-1), [@Team](/groups/everybody)!": false,
		`[@Ann \[ops\]](/people/a1)`:                             false,
		"[[@Ann](/people/a1)]":                                   false,
		`[\`:                                                     false,
		"Ask [@Ann](/people/a1)":                                 true,
		"[@Ann](/people/a1) 3":                                   true,
		"[@Ann](/people/a1) 見て":                                  true,
		"[see [@Ann](/people/a1)]":                               true,
		"[Plan](/n/a1)":                                          true,
		"[@](/people/a1":                                         true,
		"[@](/people/a1 or not)":                                 true,
	} {
		if got := hasWords(text); got != want {
			t.Errorf("hasWords(%q) = %t", text, got)
		}
	}
}
