// Package growth checks that reading a text costs time in proportion to its size. Each package that reads what
// people write has a BenchmarkGrowth, and `make fuzz` runs them.
//
// Test-only. Imports the standard library.
package growth

import (
	"cmp"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

const (
	// size is that of the larger text, in bytes.
	size = 60_000
	// maxRatio is how many times the CPU a text of ten times the size may cost.
	maxRatio = 20
	// noise is the cost below which the ratio tells more about caches than about the code.
	noise = 10 * time.Millisecond
)

// Shape is a text of any size: a start, one piece repeated, another piece repeated, and an end.
type Shape struct{ Start, First, Second, End string }

// Text returns the text of about this many bytes.
func (s Shape) Text(size int) string {
	half := func(piece string) string { return strings.Repeat(piece, size/2/len(piece)) }
	return s.Start + half(s.First) + half(s.Second) + s.End
}

// ID is in the links of the texts.
const ID = "0190aaaa-0000-7000-8000-000000000001"

// Mention is one of the pieces.
const Mention = "[@A](/people/" + ID + ")"

// Worst returns the shapes that need a limit or special care in the services.
func Worst() []Shape {
	return []Shape{
		{"---\nkey: ", "word ", "\n  a", "\n---\n"},
		{"---\n", "id: 1\n", "a:\n", "---\n"},
		{Mention + "\n\n[a]: /", "b", "\n[a]", ""},
	}
}

// suspects returns more shapes in which each second piece could make a function read all the first ones again.
func suspects() []Shape {
	return []Shape{
		{"- [ ] ", "word ", Mention, ""},
		{"[a]: /", "b", "\n- [ ] [a]", ""},
		{"# ", "word ", "\n- [ ] a", ""},
		{"# ", "word ", "\n## a\n\nb\n\nb\n", ""},
		{"- ", "word ", "\n  - [ ] a", ""},
		{"|a|\n|-|\n", "|a", "\n|a|", ""},
		{"", "- ", "a\n", ""},
		{"", " ", "[", ""},
		{"", "--\na:\n--\n", "a\n", ""},
		{"# ", " ", "- ", ""},
		{"", "\n---\na", "\n---\n---\na:", ""},
		{"<details>\n", ".", " ", ""},
		{"A.", ")", " ", "B"},
		{"A．", " \u0301", "1", ""},
		{"A.[^", "a", "b", "] B"},
		{"---\nkey: ", "Go. ", " ", "\n```\n"},
	}
}

//nolint:gosec // a failure prints its shape
func random() Shape {
	starts := []string{
		"", "", "", "---\n", "---\nkey: ", "---\nkey:\n", "```base\n", "```\n", "- [ ] ", "> ", "# ", "|a|\n|-|\n",
		"[", "[a](", "[a]: /", "$$\n", "<details>\n", "[^a]: ", "https://a.b/",
	}
	pieces := append(strings.Split(" \t\n\r*_`~=$[](){}<>!#&|\\\"':,.-@a1é語\u0301👍", ""),
		"word ", "Go. ", "a\n", "a\n\n", "\n  a", "\n- a", "\n  - a", "\n1. a", "\n- [ ] a", "\n> ", "\n# a", "- ",
		"\n---", "\nid: 1", ": ", " #", "**a", "*a ", "_a ", "`a", "``` ", "\n```", "\n```base\na\n```", "$a ", "[a]",
		"[a](", "![", "](", "[^a]", "\n[a]: /b", "\n[^a]: b", "|a", "|-", "\n|a|", "<img ", "<a", "&amp;",
		"> ", "https://a.b ", " 📅 2031-01-15", "[f](/files/"+ID+")", Mention, "\n"+Mention)
	ends := []string{"", "", "\n---\n", "\n```\n", ")", "x"}
	one := func(of []string) string { return of[rand.N(len(of))] }
	return Shape{one(starts), one(pieces), one(pieces), one(ends)}
}

// Check gives each function the known shapes, and then random ones for the time in the variable FUZZTIME.
func Check(b *testing.B, functions map[string]func(text string)) {
	b.Helper()
	duration, err := time.ParseDuration(cmp.Or(os.Getenv("FUZZTIME"), "5s"))
	if err != nil {
		b.Fatal(err)
	}
	for _, name := range slices.Sorted(maps.Keys(functions)) {
		b.Run(name, func(b *testing.B) {
			worst, shapes := 0.0, 0.0
			try := func(s Shape) {
				ratio, cost := measure(functions[name], s)
				worst = max(worst, ratio)
				shapes++
				if ratio > maxRatio {
					b.Errorf("%q: %d kB cost %v, which is %.0f times a tenth", s, size/1000, cost, ratio)
				}
			}
			for _, s := range append(Worst(), suspects()...) {
				try(s)
			}
			for end := cpuTime() + duration; cpuTime() < end; {
				try(random())
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(shapes, "shapes")
			b.ReportMetric(worst, "worst-ratio")
		})
	}
}

// measure returns the cost of the larger text, and its ratio to that of a tenth; 0 if it is too cheap to tell. A high
// ratio is measured again, because other programs can disturb it.
func measure(read func(string), s Shape) (ratio float64, cost time.Duration) {
	cost = math.MaxInt64
	for range 3 {
		cost = min(cost, costOf(read, s.Text(size), 1))
		if cost < noise {
			return 0, cost
		}
		runtime.GC()
		ratio = float64(cost) / float64(costOf(read, s.Text(size/10), 5))
		if ratio <= maxRatio || cost > time.Second && ratio > 2*maxRatio {
			break
		}
	}
	if ratio > maxRatio && cost < 20*noise && isStep(cost, costOf(read, s.Text(3*size), 1)) {
		return 0, cost
	}
	return ratio, cost
}

// isStep reports whether the cost grows in proportion from here. A long text may be read in another way: regexp has a
// faster engine for short ones.
func isStep(cost, ofTriple time.Duration) bool { return ofTriple > 2*cost && ofTriple < 5*cost }

// costOf returns the mean of some calls. It leaves out the garbage collector, which small texts never start.
func costOf(read func(string), text string, calls int) time.Duration {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(1 << 30))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	began := cpuTime()
	for range calls {
		read(text)
	}
	return (cpuTime() - began) / time.Duration(calls)
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // it fails only for wrong arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
