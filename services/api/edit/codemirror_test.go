package edit_test

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"reflect"
	"testing"

	"noteworks.dev/services/api/edit"
	"noteworks.dev/test/testenv"
)

// codeMirror is a node process that runs testdata/codemirror.mjs.
type codeMirror struct {
	t         *testing.T
	questions *json.Encoder
	answers   *json.Decoder
}

func startCodeMirror(t *testing.T) codeMirror {
	t.Helper()
	testenv.Make(t, testenv.WebPackages)
	web := must(filepath.Abs("../../../web"))(t)
	node := exec.CommandContext(t.Context(), "node", "testdata/codemirror.mjs", filepath.Join(web, "package.json"))
	node.Stderr = t.Output()
	in, out := must(node.StdinPipe())(t), must(node.StdoutPipe())(t)
	if err := node.Start(); err != nil {
		t.Fatalf("This test needs Node.js: %v", err)
	}
	t.Cleanup(func() { _ = node.Wait() }) // the end of the test's context has killed it
	return codeMirror{t, json.NewEncoder(in), json.NewDecoder(out)}
}

func (c codeMirror) ask(question, answer any) {
	c.t.Helper()
	if err := c.questions.Encode(question); err != nil {
		c.t.Fatal(err)
	}
	if err := c.answers.Decode(answer); err != nil {
		c.t.Fatalf("no answer from node: %v", err)
	}
}

// make lets CodeMirror make a random change of text. undo is for the text after it.
func (c codeMirror) make(r random, text string) (change, undo edit.Change) {
	c.t.Helper()
	specs := make([]spec, r.IntN(5))
	for i := range specs {
		specs[i] = r.spec(text)
	}
	var made struct{ Change, Undo edit.Change }
	c.ask(map[string]any{"text": text, "specs": specs}, &made)
	return made.Change, made.Undo
}

// results are what codemirror.mjs returns for a question. Changes are compared as JSON, because
// edit.Parse would hide a difference in form.
type results struct {
	Change, Mapped, MappedBefore, Composed any
	Length, NewLength                      int
	Applied, Merged, MergedBefore          string
	Left, Right                            []int
}

type question struct {
	Text      string      `json:"text"`
	A         edit.Change `json:"a"`
	B         edit.Change `json:"b"`
	Next      edit.Change `json:"next"`
	Positions []int       `json:"positions"`
}

func (q question) results(t *testing.T) results {
	t.Helper()
	mapped, mappedBefore := must(q.A.Map(q.B, false))(t), must(q.A.Map(q.B, true))(t)
	theirs := apply(t, q.B, q.Text)
	r := results{
		Change: value(t, q.A), Length: q.A.Len(), NewLength: q.A.NewLen(),
		Applied: plain(apply(t, q.A, q.Text)),
		Mapped:  value(t, mapped), Merged: plain(apply(t, mapped, theirs)),
		MappedBefore: value(t, mappedBefore), MergedBefore: plain(apply(t, mappedBefore, theirs)),
		Composed: value(t, must(q.A.Compose(q.Next))(t)),
		Left:     []int{}, Right: []int{},
	}
	for _, p := range q.Positions {
		r.Left = append(r.Left, q.A.MapPos(p, -1))
		r.Right = append(r.Right, q.A.MapPos(p, 1))
	}
	return r
}

// value returns the change as the numbers, strings and arrays of its JSON.
func value(t *testing.T, c edit.Change) (v any) {
	t.Helper()
	if err := json.Unmarshal(must(json.Marshal(c))(t), &v); err != nil {
		t.Fatal(err)
	}
	return v
}

func TestResultsAreThoseOfCodeMirror(t *testing.T) {
	t.Parallel()
	cm := startCodeMirror(t)
	for seed := range uint64(3000) {
		r := seeded(seed)
		q := question{Text: r.text(30)}
		q.Positions = positions(q.Text)
		q.B = r.change(t, q.Text)
		if seed%2 == 0 {
			q.A = r.change(t, q.Text)
			q.Next = r.change(t, apply(t, q.A, q.Text))
		} else {
			q.A, q.Next = cm.make(r, q.Text)
		}
		if seed%3 == 0 {
			q.A, q.B = q.B, q.A
			q.Next = r.change(t, apply(t, q.A, q.Text))
		}
		var want results
		cm.ask(q, &want)
		if have := q.results(t); !reflect.DeepEqual(have, want) {
			t.Fatalf("seed %d: %s\nhave %+v\nwant %+v", seed, must(json.Marshal(q))(t), have, want)
		}
	}
}
