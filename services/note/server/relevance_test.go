package server_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"math"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"noteworks.dev/services/note/internal/note"
	"noteworks.dev/services/note/internal/param"
)

type judgedNote struct {
	Title string `json:"title"`
	Body  string `json:"body"`
}

// collection has notes, questions, and for each question the numbers of the notes that answer it.
type collection struct {
	notes     []judgedNote
	questions []string
	answers   [][]int
}

// load writes the notes, and returns a function that searches them.
func (c collection) load(w *world) (search func(q string) []int) {
	ann, numbers := w.person("Ann"), map[string]int{}
	for i, n := range c.notes {
		numbers[ann.writes(n.Title, n.Body).Id] = i
	}
	w.db.Await(w.t, "select count(*) from note_search", len(c.notes))
	return func(q string) (found []int) {
		for _, n := range ann.lists("?match=best&limit=10&q=" + url.QueryEscape(q)).Items {
			found = append(found, numbers[n.Id])
		}
		return found
	}
}

// gain returns nDCG@10: 1 if the answers come first, 0 if none is among the first ten.
func gain(found, answers []int) float64 {
	var have, best float64
	for i := range 10 {
		if i < len(found) && slices.Contains(answers, found[i]) {
			have += 1 / math.Log2(float64(i+2))
		}
		if i < len(answers) {
			best += 1 / math.Log2(float64(i+2))
		}
	}
	return have / best
}

// The notes of testdata/handbook.md begin at its top headings. Its questions are model-labelled.
func TestTheQuestionsOfANewEmployeeFindTheirPages(t *testing.T) {
	t.Parallel()
	var c collection
	for page := range strings.SplitSeq(strings.TrimPrefix(textOf(t, "testdata/handbook.md"), "# "), "\n# ") {
		title, body, _ := strings.Cut(page, "\n")
		body, asked, _ := strings.Cut(body, "\n? ")
		for question := range strings.SplitSeq(strings.TrimSpace(asked), "\n? ") {
			c.questions, c.answers = append(c.questions, question), append(c.answers, []int{len(c.notes)})
		}
		c.notes = append(c.notes, judgedNote{title, body})
	}
	search, sum := c.load(startWorld(t)), 0.0
	for i, q := range c.questions {
		found := search(q)
		if sum += gain(found, c.answers[i]); !slices.Contains(found[:min(3, len(found))], c.answers[i][0]) {
			t.Errorf("%q: %q is not among the first three of %v", q, c.notes[c.answers[i][0]].Title, found)
		}
	}
	if mean := sum / float64(len(c.questions)); mean < 0.93 {
		t.Errorf("nDCG@10 is %.3f", mean)
	}
}

func textOf(t testing.TB, pattern string) string {
	t.Helper()
	paths, _ := filepath.Glob(pattern)
	if len(paths) != 1 {
		t.Fatalf("%s names %d files, want one", pattern, len(paths))
	}
	text, err := os.ReadFile(paths[0])
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// records reads a file in the format of SMART: .I begins a record, .T its title, and .W its text.
func records(text string) (all []judgedNote) {
	field := ""
	for line := range strings.Lines(text) {
		switch line = strings.TrimSpace(line); {
		case strings.HasPrefix(line, ".I "):
			all, field = append(all, judgedNote{}), ""
		case len(line) == 2 && line[0] == '.':
			field = line
		case field == ".T":
			all[len(all)-1].Title = note.Beginning(all[len(all)-1].Title+strings.Join(strings.Fields(line), " ")+" ", note.MaxTitle)
		case field == ".W":
			all[len(all)-1].Body += line + " "
		}
	}
	return all
}

// publicCollection reads CISI or Cranfield from a folder. Questions are cut to the length that a search may have.
func publicCollection(t testing.TB, folder string) collection {
	t.Helper()
	c := collection{notes: records(textOf(t, filepath.Join(folder, "*.[aA][lL][lL]*")))}
	answers := map[int][]int{}
	for line := range strings.Lines(textOf(t, filepath.Join(folder, "*[rR][eE][lL]"))) {
		if fields := strings.Fields(line); len(fields) >= 2 {
			question, _ := strconv.Atoi(fields[0])
			answer, _ := strconv.Atoi(fields[1])
			answers[question-1] = append(answers[question-1], answer-1)
		}
	}
	for i, q := range records(textOf(t, filepath.Join(folder, "*.[qQ][rR][yY]"))) {
		if text := strings.NewReplacer(`"`, " ", " -", " ").Replace(q.Body); len(answers[i]) > 0 { // not operators
			c.questions, c.answers = append(c.questions, text[:strings.LastIndex(text[:min(len(text), param.MaxQuery)], " ")]), append(c.answers, answers[i])
		}
	}
	return c
}

// keywords returns the three rarest words of each question that some note has.
func (c collection) keywords() (all []string) {
	letters, notes := regexp.MustCompile(`[a-z]{3,}`), map[string]int{}
	wordsOf := func(text string) []string {
		return slices.Compact(slices.Sorted(slices.Values(letters.FindAllString(strings.ToLower(text), -1))))
	}
	for _, n := range c.notes {
		for _, word := range wordsOf(n.Title + " " + n.Body) {
			notes[word]++
		}
	}
	for _, q := range c.questions {
		words := slices.DeleteFunc(wordsOf(q), func(word string) bool { return notes[word] == 0 })
		slices.SortStableFunc(words, func(a, b string) int { return cmp.Compare(notes[a], notes[b]) })
		all = append(all, strings.Join(words[:min(3, len(words))], " "))
	}
	return all
}

// BenchmarkRelevance compares the search with a BM25 library on the collection in the folder $COLLECTION.
func BenchmarkRelevance(b *testing.B) {
	c := publicCollection(b, os.Getenv("COLLECTION"))
	search := c.load(startWorld(b))
	for name, queries := range map[string][]string{"questions": c.questions, "keywords": c.keywords()} {
		in, _ := json.Marshal(map[string]any{"documents": c.notes, "queries": queries})
		lunr := exec.CommandContext(b.Context(), "node", "../../../test/peers/bm25.mjs")
		lunr.Stdin, lunr.Stderr = bytes.NewReader(in), os.Stderr
		out, err := lunr.Output()
		var theirs [][]int
		if err := cmp.Or(err, json.Unmarshal(out, &theirs)); err != nil {
			b.Fatal(err)
		}
		var own, other float64
		for i, q := range queries {
			own, other = own+gain(search(q), c.answers[i]), other+gain(theirs[i], c.answers[i])
		}
		b.Logf("nDCG@10 for %d %s: %.3f, lunr %.3f, ratio %.2f", len(queries), name, own/float64(len(queries)), other/float64(len(queries)), own/other)
	}
}
