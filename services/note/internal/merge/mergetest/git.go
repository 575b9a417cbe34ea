package mergetest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// RealEdits returns the Markdown files that both parents of a merge commit have changed differently, each once. The
// first parent is the saved side.
func RealEdits(ctx context.Context, repository string) (all []Case, _ error) {
	git := func(args ...string) (string, error) {
		out, err := exec.CommandContext(ctx, "git", append([]string{"-C", repository}, args...)...).Output()
		if err != nil {
			return "", fmt.Errorf("git %s in %s: %w", args[0], repository, err)
		}
		return string(out), nil
	}
	merges, err := git("log", "--all", "--min-parents=2", "--max-parents=2", "--format=%P")
	if err != nil {
		return nil, err
	}
	seen := map[[3]string]bool{}
	for line := range strings.Lines(merges) {
		parents := strings.Fields(line)
		for _, blobs := range changedByBoth(git, parents[0], parents[1]) {
			if seen[blobs] {
				continue
			}
			seen[blobs] = true
			var c Case
			for i, text := range []*string{&c.Base, &c.Saved, &c.Late} {
				if *text, err = git("cat-file", "blob", blobs[i]); err != nil {
					return nil, err
				}
				*text = strings.ReplaceAll(*text, "\r\n", "\n")
			}
			all = append(all, c)
		}
	}
	return all, nil
}

// changedByBoth returns the blobs of each file in the base and in two commits. Commits without a base have none.
func changedByBoth(git func(...string) (string, error), saved, late string) (all [][3]string) {
	changes := func(from, to string) (order []string, blobs map[string][2]string) {
		blobs = map[string][2]string{}
		raw, _ := git("diff", "--raw", "--no-abbrev", "--no-renames", "--diff-filter=M", from+"..."+to, "--", "*.md")
		for line := range strings.Lines(raw) {
			entry, path, _ := strings.Cut(line, "\t")
			fields := strings.Fields(entry)
			order, blobs[path] = append(order, path), [2]string{fields[2], fields[3]}
		}
		return order, blobs
	}
	paths, ours := changes(saved, late)
	if len(paths) == 0 {
		return nil
	}
	_, theirs := changes(late, saved)
	for _, path := range paths {
		if other, both := theirs[path]; both && other[0] == ours[path][0] && other[1] != ours[path][1] {
			all = append(all, [3]string{other[0], other[1], ours[path][1]})
		}
	}
	return all
}

// MergeByGit runs git merge-file in a folder. text has the saved side of each conflict, and accepted the late one.
func (c *Case) MergeByGit(ctx context.Context, folder string) (text, accepted string, isClean bool, _ error) {
	for name, content := range map[string]string{"saved": c.Saved, "base": c.Base, "late": c.Late} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600); err != nil {
			return "", "", false, err
		}
	}
	run := func(options ...string) (string, error) {
		args := append([]string{"merge-file", "-p", "saved", "base", "late"}, options...)
		cmd := exec.CommandContext(ctx, "git", args...)
		cmd.Dir = folder
		out, err := cmd.Output()
		return string(out), err
	}
	if text, err := run(); err == nil {
		return text, text, true, nil
	}
	text, err := run("--ours")
	accepted, failed := run("--theirs")
	return text, accepted, false, errors.Join(err, failed)
}
