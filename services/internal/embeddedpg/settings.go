package embeddedpg

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
)

// maxWAL is the size in bytes at which the write-ahead log stops growing. Under load, it can exceed
// that by a few files.
const maxWAL = 256 << 20

// WALGrowth returns by how many bytes the write-ahead log may still grow, with the default settings.
func (s *Server) WALGrowth() int64 {
	entries, _ := os.ReadDir(filepath.Join(s.home.cluster(), "pg_wal")) // after an error, all of it counts
	growth := int64(maxWAL)
	for _, entry := range entries {
		info, err := entry.Info()
		if err == nil && info.Mode().IsRegular() {
			growth -= info.Size()
		}
	}
	return max(growth, 0)
}

// defaults suit a server on one small machine: durable, quiet, and with little memory of its own,
// because the operating system's cache does the rest.
func defaults(major int) map[string]string {
	all := map[string]string{
		"shared_buffers":                  "32MB",
		"max_connections":                 "200",
		"max_wal_size":                    strconv.Itoa(maxWAL>>20) + "MB",
		"min_wal_size":                    "32MB",
		"wal_level":                       "minimal", // the server never has replicas
		"max_wal_senders":                 "0",
		"max_logical_replication_workers": "0",
		"io_method":                       "sync", // saves three worker processes; no large scans run here
		"jit":                             "off",  // statements are short: compilation costs more than it saves
		"huge_pages":                      "off",
		"timezone":                        "GMT", // "UTC" needs a file, which a small container may lack
		"log_timezone":                    "GMT",
		"log_line_prefix":                 "%m [%p] %q%u@%d ",
		"log_min_messages":                "warning",
		"log_min_error_statement":         "panic", // statements may contain users' texts
		"log_error_verbosity":             "terse", // so may the DETAIL of an error
		"log_checkpoints":                 "off",
		"log_disconnections":              "off",
		"log_connections":                 "",
		"client_min_messages":             "warning",
		"password_encryption":             "scram-sha-256",
		"restart_after_crash":             "on",
		"superuser_reserved_connections":  "5",
	}
	if major < 18 { // these two are new, or had another form
		delete(all, "io_method")
		delete(all, "log_connections")
	}
	return all
}

// ForTests returns settings that trade safety for speed: a crash of the operating system may
// lose data. Killing the server still loses nothing.
func ForTests() map[string]string {
	return map[string]string{
		"fsync":              "off",
		"full_page_writes":   "off",
		"max_connections":    "500",
		"autovacuum_naptime": "1h",
		"wal_keep_size":      "256MB", // a test reads its WAL, while others cause checkpoints
		"scram_iterations":   "1",     // with 4,096, connecting takes much of a test's time under the race detector

		"dynamic_shared_memory_type": "mmap", // in the data folder, so that a killed server leaves nothing elsewhere
	}
}

// arguments returns the command line. Settings that must not be overridden come last, so that they
// win.
func arguments(major int, socketDir string, overrides map[string]string) []string {
	all := defaults(major)
	maps.Copy(all, overrides)
	if major < 16 {
		delete(all, "scram_iterations") // it is new
	}
	maps.Copy(all, map[string]string{
		"listen_addresses":        "", // no TCP: the socket's directory is private
		"unix_socket_directories": socketDir,
		"unix_socket_permissions": "0700",
	})
	args := make([]string, 0, 2*len(all))
	for _, name := range slices.Sorted(maps.Keys(all)) {
		args = append(args, "-c", name+"="+all[name])
	}
	return args
}
