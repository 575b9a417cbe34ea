//go:build e2e

package e2e

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"k8s.io/client-go/tools/clientcmd"
)

// documented returns the commands in a section of a page of the manual.
func documented(t *testing.T, root, page, heading string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, page))
	must(t, err)
	_, section, _ := strings.Cut(string(text), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	found := commands(section)
	if found == "" {
		t.Fatalf("%s has no commands under %q", page, heading)
	}
	return found
}

var fencedCode = regexp.MustCompile("(?ms)^```.*?^```")

// commands returns the indented lines of a text, except those of examples in fences.
func commands(text string) string {
	var found []string
	for line := range strings.Lines(fencedCode.ReplaceAllString(text, "")) {
		if command, is := strings.CutPrefix(line, "    "); is {
			found = append(found, command)
		}
	}
	return strings.Join(found, "")
}

// shell runs commands in a folder, with kubectl and helm for the stack's namespace.
func (s *stack) shell(t *testing.T, folder, script string) {
	t.Helper()
	if out, err := s.command(context.WithoutCancel(t.Context()), t, folder, script).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

// refuses requires that commands fail with these words, and returns their output.
func (s *stack) refuses(t *testing.T, script, words string) string {
	t.Helper()
	out, err := s.command(t.Context(), t, t.TempDir(), script).CombinedOutput()
	if err == nil || !strings.Contains(string(out), words) {
		t.Fatalf("it should fail with %q: %v\n%s", words, err, out)
	}
	return string(out)
}

// command is shell for a caller that judges the result.
func (s *stack) command(ctx context.Context, t *testing.T, folder, script string) *exec.Cmd {
	t.Helper()
	config, err := clientcmd.LoadFromFile(os.Getenv("KUBECONFIG"))
	must(t, err)
	config.Contexts[config.CurrentContext].Namespace = s.namespace
	file := filepath.Join(t.TempDir(), "kubeconfig")
	must(t, clientcmd.WriteToFile(*config, file))
	for _, part := range []string{"charts", "dist"} {
		if err := os.Symlink(filepath.Join(s.root, part), filepath.Join(folder, part)); !os.IsExist(err) {
			must(t, err)
		}
	}
	cmd := exec.CommandContext(ctx, "bash", "-euxo", "pipefail", "-c", script)
	cmd.Dir = folder
	tools := filepath.Join(s.root, ".tools/bin") + ":" + filepath.Join(s.root, ".tools/kubernetes/bin")
	cmd.Env = append(os.Environ(), "KUBECONFIG="+file, "PATH="+tools+":"+os.Getenv("PATH"))
	// The manual's commands get the profile dev, and the workspace in which the tests' people sign up.
	const workspace = ` --set-json noteworks.user.workspaces=[{"slug":"default","owner":{"email":"a@example.com"}}]`
	cmd.Env = append(cmd.Env, "CHART="+platformChart("dev")+workspace)
	return cmd
}
