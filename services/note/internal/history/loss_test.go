package history

import (
	"strings"
	"testing"

	"noteworks.dev/test/growth"
)

func TestALaterTextReplacesAnEarlierOneOnlyIfLittleIsLost(t *testing.T) {
	t.Parallel()
	const (
		first  = "The offer is valid until Friday, and we deliver within two weeks after the order.\n\n"
		second = "Ann calls the customer on Monday, and asks whether the price is still too high.\n\n"
		third  = "Ben writes the contract, and sends it to the lawyer before the end of the month.\n\n"
		text   = first + second + third
	)
	long := strings.Repeat(text, 100)
	for name, c := range map[string]struct {
		earlier, later string
		little         bool
	}{
		"nothing was there":           {"", text, true},
		"a word was completed":        {"Hel", "Hello", true},
		"Japanese was inserted":       {"明日は会議です。", "明日は大事な会議です。", true},
		"a mistake was corrected":     {text + "Tpyo", text + "Typo", true},
		"text was added at both ends": {text, "Notes\n\n" + text + "More.", true},
		"a paragraph was moved":       {text, second + third + first, false},
		"all was deleted":             {text, "", false},
		"a short note was replaced":   {"PIN 4711", "PIN 1234", false},
		"a paragraph was replaced":    {text, first + third + strings.ToUpper(text), false},
		"a long note lost a sentence": {long + second + long, long + long, false},
		"a repetition was deleted":    {"A " + text + text + "Z", "B " + text + "Y", false},
		"the words were rearranged": {
			second, "high.\n\ntoo still is price the whether asks and Monday, on customer the calls Ann", false,
		},
		"a file was removed": {long + "![](/files/0198c5a0-0000-7000-8000-000000000001)", long, false},
		"a column was shifted by a row": {
			strings.Repeat("| apples | 10 |\n| pears | 20 |\n| plums | 30 |\n", 10),
			strings.Repeat("| apples | 20 |\n| pears | 30 |\n| plums | 10 |\n", 10), false,
		},
		"lines were put in another order": {
			text + strings.Repeat("- 10\n- 20\n- 30\n", 10), text + strings.Repeat("- 30\n- 20\n- 10\n", 10), false,
		},
		"a file was replaced": {
			long + "![](/files/0198c5a0-0000-7000-8000-000000000001)\n" + text,
			long + "![](/files/0198c5a0-0000-7000-8000-000000000002)\n" + text, false,
		},
	} {
		if got := losesLittle(c.earlier, c.later); got != c.little {
			t.Errorf("%s: got %t, with %d bytes lost", name, got, lostBytes(c.earlier, c.later))
		}
	}
}

func BenchmarkGrowth(b *testing.B) {
	growth.Check(b, map[string]func(string){"lostBytes": func(text string) { lostBytes("a"+text+"b", "c"+text+"d") }})
}
