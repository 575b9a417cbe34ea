package world

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

// Text is what the seeded notes are made of: paragraphs of real English, from the comments of Go's standard
// library, which every machine that runs this has.
type Text []string

// paragraphs is the length of a Text. Each seeded note has two of them.
const paragraphs = 6_000

// ReadText returns the same paragraphs in each run.
func ReadText(ctx context.Context) (Text, error) {
	root, err := exec.CommandContext(ctx, "go", "env", "GOROOT").Output()
	if err != nil {
		return nil, fmt.Errorf("find Go's source: %w", err)
	}
	var (
		source  = os.DirFS(strings.TrimSpace(string(root)) + "/src")
		comment = regexp.MustCompile(`(?m)^(?:// [A-Za-z][ -~]*\n){3,6}`)
		found   = map[string]bool{}
	)
	err = fs.WalkDir(source, ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && (path == "cmd" || entry.Name() == "testdata") {
			return fs.SkipDir
		}
		if err != nil || entry.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		code, err := fs.ReadFile(source, path)
		for _, lines := range comment.FindAllString(string(code), -1) {
			if words := strings.Fields(strings.ReplaceAll(lines, "// ", "")); len(words) >= 20 && words[0] != "Copyright" {
				found[strings.Join(words, " ")] = true
			}
		}
		return err
	})
	all := slices.Sorted(maps.Keys(found))
	rand.New(rand.NewPCG(7, 7)).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:min(len(all), paragraphs)], err
}

// WordsIn returns twenty words, each of which about one in so many notes has.
func (t Text) WordsIn(oneIn int) []string {
	counts, word := map[string]float64{}, regexp.MustCompile(`\b[a-z]{5,}\b`)
	for _, paragraph := range t {
		for _, w := range slices.Compact(slices.Sorted(slices.Values(word.FindAllString(paragraph, -1)))) {
			counts[w]++
		}
	}
	wanted := float64(len(t)) / 2 / float64(oneIn)
	return slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(cmp.Compare(math.Abs(counts[a]-wanted), math.Abs(counts[b]-wanted)), strings.Compare(a, b))
	})[:20]
}

// Beginning returns the first words of a paragraph, as a title or a question.
func (t Text) Beginning(paragraph, words int) string {
	return strings.Join(strings.Fields(t[paragraph%len(t)])[:words], " ")
}
