package image

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// versionVariable is the variable that contains a program's released version.
const versionVariable = "noteworks.dev/services/internal/version.released"

// compile builds the programs of all recipes for one architecture into dir, by name. A single call
// of the go command compiles shared packages once and uses all cores.
//
// The same sources, version and Go release give the same bytes on every machine: the programs
// contain no paths (-trimpath) and no state of the repository (-buildvcs=false), and the machine's
// Go settings are ignored. The commit is a label of the image, because in the program it would
// change the layer with each commit.
func (o *Options) compile(ctx context.Context, arch, dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	args := []string{
		"build", "-trimpath", "-buildvcs=false", "-tags=nomsgpack", "-mod=readonly",
		"-o", dir + string(filepath.Separator),
		"-ldflags", "-s -w -buildid= -X " + versionVariable + "=" + o.Version,
	}
	for _, r := range o.Recipes {
		args = append(args, r.Package)
	}
	if said, err := o.goCommand(ctx, arch, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("build for %s: %w\n%s", arch, err, said)
	}
	return nil
}

func (o *Options) goCommand(ctx context.Context, arch string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = o.Root
	cmd.Env = append(os.Environ(),
		"CGO_ENABLED=0", "GOOS=linux", "GOARCH="+arch, "GOAMD64=v1", "GOARM64=v8.0",
		"GOFLAGS=", "GOEXPERIMENT=", "GOFIPS140=off", "GOWORK=off")
	return cmd
}
