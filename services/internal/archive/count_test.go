package archive

import (
	"bytes"
	"io"
	"maps"
	"testing"
	"time"
)

func TestAnAttachedFileIsNotCountedAsATable(t *testing.T) {
	t.Parallel()
	want := map[string]int64{"people": 2}
	for release, wrong := range map[string]map[string]int64{"this one": nil, "0.7.0": {"people": 0, "log": 1}} {
		var file bytes.Buffer
		w := NewWriter(&file, Manifest{})
		for _, e := range [][2]string{
			{"data/people.jsonl", "{}\n{}\n"}, {"files/1/people.jsonl", "{}"}, {"files/2/log.jsonl", "{}\n"},
		} {
			entry, err := w.Create(e[0], time.Time{}, false)
			if err != nil {
				t.Fatal(err)
			}
			io.WriteString(entry, e[1])
		}
		w.finish()
		if !maps.Equal(w.manifest.Counts, want) {
			t.Errorf("the writer counts %v", w.manifest.Counts)
		}
		maps.Copy(w.manifest.Counts, wrong)
		if _, err := w.Close(); err != nil {
			t.Fatal(err)
		}

		r, err := OpenFrom(inMemory{bytes.NewReader(file.Bytes())}, int64(file.Len()))
		if err != nil {
			t.Fatal(err)
		}
		if !maps.Equal(r.Manifest.Counts, want) {
			t.Errorf("from %s, the reader counts %v", release, r.Manifest.Counts)
		}
	}
}

type inMemory struct{ *bytes.Reader }

func (inMemory) Close() error { return nil }
