package fold_test

import (
	"testing"

	"noteworks.dev/services/api/fold"
)

func TestDifferencesThatPeopleDoNotMeanAreRemoved(t *testing.T) {
	t.Parallel()
	for in, want := range map[string]string{
		"":                    "",
		"  Plan \t B\n":       "plan b",
		"Crème Brûlée":        "creme brulee",
		"cre\u0300me":         "creme",
		"ÅNGSTRÖM":            "angstrom",
		"ＦＵＬＬ　width":          "full width",
		"ﬁne":                 "fine",
		"季度计划":                "季度计划",
		"がぎ":                  "がぎ",
		"한국어":                 "한국어",
		"Ёлка":                "елка",
		"ЖУК":                 "жук",
		"½ ℃":                 "1⁄2 °c",
		"naïve — C++ & Go!":   "naive - c++ & go!",
		"Straße ſein":         "strasse sein",
		"Łódź, Ærøskøbing":    "lodz, aeroskobing",
		"ΟΔΟΣ οδός":           "οδοσ οδοσ",
		"الْكِتَابُ كـتاب أب": "الكتاب كتاب اب",
		"“don’t”":             `"don't"`,
		"👩🏽\u200d💻❤\ufe0f":    "👩💻❤",
		"a\u00adb c\x00d":     "ab c d",
	} {
		if got := fold.Text(in); got != want {
			t.Errorf("fold.Text(%q) = %q, want %q", in, got, want)
		}
	}
}
