package search

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"noteworks.dev/services/api/fold"
	"noteworks.dev/services/note/internal/extract"
)

func TestTheTermsOfAFileEndAtThePartWhoseWordsDoNotFit(t *testing.T) {
	t.Parallel()
	parts := make([]string, 40)
	for n := range 20_000 {
		parts[n/500] += fmt.Sprintf("%060d ", n)
	}
	all, each := FileTerms("", parts)
	if last := fmt.Sprintf("%060d", len(each)*500-1); len(each) == len(parts) || !strings.Contains(all, last) {
		t.Errorf("%d parts", len(each))
	}
}

func TestAnArabicWordWithALigatureIsFoundAsItIsTyped(t *testing.T) {
	t.Parallel()
	all, _ := FileTerms("", []string{"خالل اإلنتاجية"})
	for _, typed := range []string{"خلال", "الإنتاجية"} {
		if !strings.Contains(all, quoted(fold.Text(typed))) {
			t.Errorf("%s is not in %s", typed, all)
		}
	}
}

// BenchmarkFiles prints, for each file in the folder FILES, how many of the different words that pdftotext reads the
// index has. LibreOffice makes a PDF of each other file first.
func BenchmarkFiles(b *testing.B) {
	names, _ := filepath.Glob(filepath.Join(os.Getenv("FILES"), "*.*"))
	if os.Getenv("FILES") == "" || len(names) == 0 {
		b.Fatal("FILES names no folder with PDF and office files")
	}
	cache := b.TempDir()
	words, indexed := map[bool]int{}, map[bool]int{} // by whether the files are PDFs
	defer func() {
		const total = "PDF: %d of %d words; others: %d of %d\n"
		_, _ = fmt.Fprintf(os.Stdout, total, indexed[true], words[true], indexed[false], words[false])
	}()
	for _, name := range names {
		b.Run(filepath.Base(name), func(b *testing.B) {
			began := time.Now()
			theirs := document{terms: map[string]*term{}}
			theirs.add('C', referenceText(b, name))
			theirTime := time.Since(began)
			var terms string
			for b.Loop() {
				terms = termsOfFile(b, name, cache)
			}
			found := 0
			for _, t := range theirs.order {
				if strings.Contains(terms, quoted(t.text)) {
					found++
				}
			}
			isPDF := filepath.Ext(name) == ".pdf"
			words[isPDF], indexed[isPDF] = words[isPDF]+len(theirs.order), indexed[isPDF]+found
			b.ReportMetric(float64(len(theirs.order)), "words")
			b.ReportMetric(100*float64(found)/float64(max(len(theirs.order), 1)), "%found")
			b.ReportMetric(float64(b.Elapsed())/float64(b.N)/float64(theirTime), "x-their-time")
		})
	}
}

func termsOfFile(b *testing.B, name, cache string) string {
	b.Helper()
	content, err := os.ReadFile(name)
	if err != nil {
		b.Fatal(err)
	}
	kind := http.DetectContentType(content)
	f := extract.File{Type: kind, Size: int64(len(content)), Content: bytes.NewReader(content)}
	parts, _, err := extract.Text(b.Context(), f, cache)
	if err != nil {
		b.Fatal(err)
	}
	var texts []string
	for _, p := range parts {
		texts = append(texts, p.Words())
	}
	all, _ := FileTerms("", texts)
	return all
}

func referenceText(b *testing.B, name string) string {
	b.Helper()
	run := func(program string, args ...string) string {
		out, err := exec.CommandContext(b.Context(), program, args...).Output()
		if err != nil {
			b.Fatalf("%s: %v", program, err)
		}
		return string(out)
	}
	if kind := filepath.Ext(name); kind != ".pdf" {
		folder := b.TempDir()
		run("soffice", "--headless", "--convert-to", "pdf", "--outdir", folder, name)
		name = filepath.Join(folder, strings.TrimSuffix(filepath.Base(name), kind)+".pdf")
	}
	return run("pdftotext", name, "-")
}
