package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Access holds the addresses and the token of the services that run on a data directory. While they
// run, it is stored there, readable only for its owner.
type Access struct {
	Token string `json:"token"`
	// Installation is the id that its archives name.
	Installation string `json:"installation"`
	// Services maps each service to the URL of its internal port.
	Services map[string]string `json:"services"`
	// Operations maps each service to the URL of its port with /livez, /readyz and /metrics.
	Operations map[string]string `json:"operations"`
	// Workspaces maps each slug to its address on this machine.
	Workspaces map[string]string `json:"workspaces"`
}

func accessFile(data string) string { return filepath.Join(data, "admin.json") }

// Grant writes access into the data directory atomically.
func Grant(data string, access Access) error {
	content, err := json.MarshalIndent(access, "", "  ")
	if err != nil {
		return fmt.Errorf("write the commands' access: %w", err)
	}
	next := accessFile(data) + ".new"
	if err := os.WriteFile(next, content, 0o600); err != nil {
		return fmt.Errorf("write the commands' access: %w", err)
	}
	if err := os.Rename(next, accessFile(data)); err != nil {
		return fmt.Errorf("write the commands' access: %w", err)
	}
	return nil
}

// Revoke deletes the file.
func Revoke(data string) error {
	if err := os.Remove(accessFile(data)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("remove the commands' access: %w", err)
	}
	return nil
}

func readAccess(data string) (Access, error) {
	var access Access
	content, err := os.ReadFile(accessFile(data))
	if errors.Is(err, fs.ErrNotExist) {
		return access, fmt.Errorf("no Noteworks runs on the data directory %q: start it, or choose another one "+
			"with --data, or a service on a cluster with --server and --token-file", data)
	}
	if err != nil {
		return access, fmt.Errorf("read the address of the running Noteworks: %w", err)
	}
	if err := json.Unmarshal(content, &access); err != nil {
		return access, fmt.Errorf("%s is damaged; the next start of Noteworks replaces it: %w", accessFile(data), err)
	}
	return access, nil
}
