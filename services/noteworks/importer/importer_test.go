package importer

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestAScriptThatNeverWaitsIsStopped(t *testing.T) {
	t.Parallel()
	node := FindNode(t.Context(), "node")
	if node == "" {
		t.Fatal("Node.js is not on the PATH")
	}
	for name, engine := range map[string]struct{ node, script string }{
		"built in": {"", `function bring() { hostProgress("", 0); for (;;); }`},
		"Node.js":  {node, `require("fs").writeSync(1, '{"name":"hostProgress","args":["",0]}\n'); for (;;);`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			script := filepath.Join(t.TempDir(), "import.js")
			if err := os.WriteFile(script, []byte(engine.script), 0o600); err != nil {
				t.Fatal(err)
			}
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			_, err := Run(ctx, script, nil, Target{Node: engine.node, Progress: func(string, float64) { stop() }})
			if !errors.Is(err, ErrStopped) {
				t.Errorf("got %v, want ErrStopped", err)
			}
		})
	}
}
