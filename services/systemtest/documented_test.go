package systemtest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// codeIn finds the error codes in the source: in calls that create errors, and in named constants.
var codeIn = regexp.MustCompile(`errs\.[A-Z]\w+\((?:errs\.Kind\w+, )?"([a-z][a-z-]*[a-z])"|\b[cC]ode[A-Z]\w*\s+= "([a-z][a-z-]*[a-z])"`)

func TestEveryErrorCodeIsDocumented(t *testing.T) {
	t.Parallel()
	text := page(t, "reference/errors.md")
	found := 0
	eachGoFile(t, "..", func(path, source string) {
		if strings.HasSuffix(path, "_test.go") {
			return
		}
		for _, m := range codeIn.FindAllStringSubmatch(source, -1) {
			found++
			if code := m[1] + m[2]; !strings.Contains(text, "`"+code+"`") {
				t.Errorf("%s refuses with %q, which docs/reference/errors.md does not know", path, code)
			}
		}
	})
	if found < 100 {
		t.Errorf("only %d codes found in the sources", found)
	}
}

func TestEveryTestThatTheListOfBadInputNamesIsThere(t *testing.T) {
	t.Parallel()
	there := map[string]bool{}
	for _, folder := range []string{"..", "../../operator", "../../test"} {
		eachGoFile(t, folder, func(_, source string) {
			for _, m := range regexp.MustCompile(`(?m)^func ((?:Test|Fuzz)\w+)\(`).FindAllStringSubmatch(source, -1) {
				there[m[1]] = true
			}
		})
	}
	named := regexp.MustCompile("`((?:Test|Fuzz)\\w+)`").FindAllStringSubmatch(page(t, "reference/reliability-and-security.md"), -1)
	for _, m := range named {
		if !there[m[1]] {
			t.Errorf("docs/reference/reliability-and-security.md names %s, which there is not", m[1])
		}
	}
	if len(named) < 30 {
		t.Errorf("docs/reference/reliability-and-security.md names only %d tests", len(named))
	}
}

func TestEveryLinkInTheDocumentationLeadsSomewhere(t *testing.T) {
	t.Parallel()
	pages, err := filepath.Glob("../../docs/*/*.md")
	if err != nil || len(pages) == 0 {
		t.Fatal(err, len(pages))
	}
	for _, from := range append(pages, "../../README.md", "../../CHANGELOG.md", "../../CONTRIBUTING.md", "../../SECURITY.md") {
		text, err := os.ReadFile(from)
		if err != nil {
			t.Fatal(err)
		}
		for _, link := range regexp.MustCompile(`\]\(([^)\s]+)\)`).FindAllStringSubmatch(string(text), -1) {
			to, anchor, _ := strings.Cut(link[1], "#")
			if strings.Contains(to, "://") {
				continue
			}
			target := filepath.Join(filepath.Dir(from), to)
			if to == "" {
				target = from
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s: %v", from, link[1], err)
			} else if anchor != "" && !anchorsOf(t, target)[anchor] {
				t.Errorf("%s links to %s, which has no such heading", from, link[1])
			}
		}
	}
}

// anchorsOf returns the anchors of a page: GitHub's for its headings, and explicit ones.
func anchorsOf(t *testing.T, file string) map[string]bool {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]bool{}
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.+)$`).FindAllStringSubmatch(string(text), -1) {
		plain := regexp.MustCompile(`[^\w\- ]`).ReplaceAllString(strings.ToLower(heading[1]), "")
		all[strings.ReplaceAll(plain, " ", "-")] = true
	}
	for _, named := range regexp.MustCompile(`<a id="([^"]+)">`).FindAllStringSubmatch(string(text), -1) {
		all[named[1]] = true
	}
	return all
}

// page returns a page of the documentation.
func page(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../../docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func eachGoFile(t *testing.T, folder string, look func(path, source string)) {
	t.Helper()
	err := filepath.WalkDir(folder, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") {
			return err
		}
		source, err := os.ReadFile(path)
		if err == nil {
			look(path, string(source))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
