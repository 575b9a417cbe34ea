package property

import (
	"encoding/json"
	"errors"
	"os"
	"slices"
	"testing"
	"time"

	"noteworks.dev/services/api/frontmatter"
)

func east() *time.Location { return time.FixedZone("", 2*60*60) }

func TestValuesSortByWhatTheyMean(t *testing.T) {
	t.Parallel()
	const file = "(/files/00000000-0000-0000-0000-000000000001)"
	var shared [][]string // with the tables in a text
	data, err := os.ReadFile("testdata/order.json")
	if err := errors.Join(err, json.Unmarshal(data, &shared)); err != nil {
		t.Fatal(err)
	}
	for _, want := range slices.Concat(shared, [][]string{
		{"2031-05-25", "2031-05-25T15:30+09:00", "2031-05-25T09:00", "2031-05-25T08:00:00Z", "2031-05-26"},
		{"a", "[b.pdf]" + file, "c", "[d](https://example.org)", "e"},
	}) {
		c := column{zone: east()}
		for _, text := range want {
			c.count(text)
		}
		got := slices.Clone(want)
		slices.Reverse(got)
		slices.SortStableFunc(got, func(a, b string) int { return c.compare(new(c.keyOf(a)), new(c.keyOf(b))) })
		if !slices.Equal(got, want) {
			t.Errorf("the order is %q, want %q", got, want)
		}
	}
}

func TestFiltersCompareDaysAndTakeAnEmptyValueForFalse(t *testing.T) {
	t.Parallel()
	all := []string{"", "false", "true", "2031-05-24", "2031-05-24T23:00Z", "2031-05-25T15:30", "2031-05-26"}
	for f, want := range map[Filter][]string{
		{Operator: Equals, Value: "false"}:            all[:2],
		{Operator: Equals, Value: "false", Not: true}: all[2:],
		{Operator: Before, Value: "2031-05-25"}:       all[3:4],
		{Operator: Equals, Value: "2031-05-25"}:       all[4:6],
		{Operator: After, Value: "2031-05-25"}:        all[6:],
	} {
		fails := func(text string) bool { return !f.holds(frontmatter.Text(text), nil, east()) }
		if got := slices.DeleteFunc(slices.Clone(all), fails); !slices.Equal(got, want) {
			t.Errorf("%+v selects %q", f, got)
		}
	}
}
