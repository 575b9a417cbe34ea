package local

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
)

// Programs are the compiled programs of a Spread.
type Programs struct{ dir string }

// BuildPrograms compiles the services, the NATS server and the program that runs PostgreSQL into
// dir. It works in any directory of the module.
func BuildPrograms(ctx context.Context, dir string) (Programs, error) {
	for name, pkg := range map[string]string{
		"user": "noteworks.dev/services/user", "note": "noteworks.dev/services/note", "gateway": "noteworks.dev/services/gateway",
		"nats": "github.com/nats-io/nats-server/v2", "postgres": postgresPackage,
	} {
		out, err := exec.CommandContext(ctx, "go", "build", "-o", filepath.Join(dir, name), pkg).CombinedOutput()
		if err != nil {
			return Programs{}, fmt.Errorf("build %s: %w\n%s", name, err, out)
		}
	}
	return Programs{dir}, nil
}

func (p Programs) path(name string) string { return filepath.Join(p.dir, name) }
