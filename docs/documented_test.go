package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// codeIn finds the error codes in the source: in calls that create errors, and in named constants.
var codeIn = regexp.MustCompile(`errs\.[A-Z]\w+\((?:errs\.Kind\w+, )?"([a-z][a-z-]*[a-z])"|\b[cC]ode[A-Z]\w*\s+= "([a-z][a-z-]*[a-z])"`)

func TestEveryErrorCodeIsDocumented(t *testing.T) {
	t.Parallel()
	text := page(t, "reference/errors.md")
	found := 0
	eachGoFile(t, "../services", func(path, source string) {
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

// Tests that list the repository belong here: Go runs their package again whenever any file in it has changed.
const repository = ".."

var (
	markdownLink = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	markdownCode = regexp.MustCompile("(?s)```.*?```|`[^`\n]*`")
	pathOfPage   = regexp.MustCompile(`\bdocs/[\w/-]+\.(?:md|png)\b(?:#[\w-]+)?`)
)

func TestEveryLinkInTheDocumentationLeadsSomewhere(t *testing.T) {
	t.Parallel()
	found := 0
	eachSourceFile(t, func(from, text string) {
		if !strings.HasSuffix(from, ".md") {
			return
		}
		for _, link := range markdownLink.FindAllStringSubmatch(markdownCode.ReplaceAllString(text, ""), -1) {
			found++
			switch to := link[1]; {
			case strings.Contains(to, "://"):
			case strings.HasPrefix(to, "#"):
				checkTarget(t, from, from+to)
			default:
				checkTarget(t, from, filepath.Join(filepath.Dir(from), to))
			}
		}
	})
	if found < 200 {
		t.Errorf("only %d links found", found)
	}
}

func TestEveryPageThatTheSourceNamesExists(t *testing.T) {
	t.Parallel()
	found := 0
	eachSourceFile(t, func(from, text string) {
		if name := filepath.Base(from); name == "handbooks.test.ts" || name == "command.test.ts" {
			return // they import made-up handbooks, which have such a folder too
		}
		for _, path := range pathOfPage.FindAllString(text, -1) {
			found++
			checkTarget(t, from, filepath.Join(repository, path))
		}
	})
	if found < 50 {
		t.Errorf("only %d paths found", found)
	}
}

func TestTheIndexListsEveryPage(t *testing.T) {
	t.Parallel()
	index := page(t, "README.md")
	eachSourceFile(t, func(path, _ string) {
		name, inDocs := strings.CutPrefix(path, repository+"/docs/")
		if inDocs && strings.HasSuffix(name, ".md") && name != "README.md" && !strings.Contains(index, "]("+name+")") {
			t.Errorf("docs/README.md does not list %s", name)
		}
	})
}

// checkTarget requires that a file exists, and also the anchor after a "#" in target.
func checkTarget(t *testing.T, from, target string) {
	t.Helper()
	file, anchor, _ := strings.Cut(target, "#")
	if _, err := os.Stat(file); err != nil {
		t.Errorf("%s refers to %s: %v", from, target, err)
	} else if anchor != "" && !anchorsOf(t, file)[anchor] {
		t.Errorf("%s refers to %s, which has no such heading", from, target)
	}
}

// eachSourceFile visits the repository's files, except for downloads, build output, test data and the
// records of earlier releases.
func eachSourceFile(t *testing.T, visit func(path, text string)) {
	t.Helper()
	sources := []string{".ci", ".github", "charts", "config", "docs", "operator", "services", "test", "tools", "web"}
	skipped := []string{"node_modules", "dist", "screenshots", "testdata"}
	err := filepath.WalkDir(repository, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || path == repository:
			return err
		case d.IsDir() && (slices.Contains(skipped, d.Name()) || filepath.Dir(path) == repository && !slices.Contains(sources, d.Name())):
			return filepath.SkipDir
		case !d.Type().IsRegular():
			return nil
		}
		text, err := os.ReadFile(path)
		if err == nil {
			visit(path, string(text))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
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
func page(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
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

// test/e2e runs the commands of the page about installing.
func TestTheREADMEInstallsAsTheManualDoes(t *testing.T) {
	t.Parallel()
	commands := regexp.MustCompile(`(?m)^    helm .*\n    kubectl .*\n`).FindString(page(t, "../README.md"))
	if commands == "" || !strings.Contains(page(t, "operate/install.md"), "## Two commands\n\n"+commands) {
		t.Errorf("docs/operate/install.md does not begin with the README's commands:\n%s", commands)
	}
}
