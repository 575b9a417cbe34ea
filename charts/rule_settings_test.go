package charts

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// falseAddresses finds URLs in variables and Secrets that name a Service of the namespace which
// does not exist or lacks the port.
func falseAddresses(r *release) []string {
	faults := faultsOf(r, func(w workload, fault func(string, ...any)) {
		for _, c := range w.containers() {
			for _, e := range c.Env {
				for _, why := range unreachable(r, e.Value) {
					fault("%s: %s", e.Name, why)
				}
			}
		}
	})
	for secret, data := range secretData(r) {
		for key, value := range data {
			for _, why := range unreachable(r, value) {
				faults = append(faults, fmt.Sprintf("Secret %s: %s: %s", secret, key, why))
			}
		}
	}
	return faults
}

func unreachable(r *release, value string) []string {
	var faults []string
	for part := range strings.SplitSeq(value, ",") {
		u, err := url.Parse(part)
		if err != nil || u.Host == "" || u.Hostname() == "localhost" || u.Scheme == "s3" {
			continue // not in the cluster; S3 has a bucket where others have a host
		}
		name := strings.TrimSuffix(strings.TrimSuffix(u.Hostname(), ".cluster.local"), "."+namespace+".svc")
		if strings.Contains(name, ".") || r.alone() && strings.HasPrefix(name, r.release) {
			continue // outside the namespace
		}
		if port := u.Port(); !listens(r, name, port) {
			faults = append(faults, fmt.Sprintf("no Service %s has port %q", name, port))
		}
	}
	return faults
}

// listens reports whether a Service has a port. For a headless Service, its pods must have it.
func listens(r *release, name, port string) bool {
	if cluster, found := strings.CutSuffix(name, "-rw"); found {
		if _, operated := named[*cnpgCluster](r, cluster); operated {
			return port == "5432"
		}
	}
	s, found := named[*corev1.Service](r, name)
	if !found {
		return false
	}
	if s.Spec.ClusterIP == corev1.ClusterIPNone {
		for _, w := range selectedBy(r, labels.SelectorFromSet(s.Spec.Selector)) {
			if _, has := w.port(port); !has {
				return false
			}
		}
		return true
	}
	return slices.ContainsFunc(s.Spec.Ports, func(p corev1.ServicePort) bool { return portNumber(p.Port) == port })
}

// unknownSettings finds environment variables that our own programs do not read. A service ignores
// unknown variables, so nobody would notice a misspelt one.
func unknownSettings(r *release) []string {
	// Variables of Go and of the S3 client, and those used in others.
	runtimes := []string{"POD_NAME", "GOMEMLIMIT", "GOMAXPROCS", "SSL_CERT_DIR", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"}
	runtimes = append(runtimes, "OTEL_EXPORTER_OTLP_HEADERS") // OpenTelemetry's exporter reads it
	runtimes = append(runtimes, "HTTPS_PROXY", "NO_PROXY")
	return faultsOf(r, func(w workload, fault func(string, ...any)) {
		program := component(w)
		read, ours := settings()[program]
		if !ours {
			return
		}
		read = slices.Concat(read, runtimes)
		for _, c := range w.containers() {
			for _, e := range c.Env {
				if !slices.Contains(read, e.Name) && !slices.Contains(read, strings.TrimSuffix(e.Name, "_FILE")) {
					fault("container %s sets %s, which %s does not read", c.Name, e.Name, program)
				}
			}
		}
	})
}

// settings contains the variables that each program reads.
//
//nolint:gochecknoglobals // made once, and only read
var settings = sync.OnceValue(func() map[string][]string {
	type program struct{ Settings map[string]bool }
	var keys struct {
		program
		Stack struct{ User, Note, Gateway program }
	}
	text, err := fs.ReadFile(FS(), Operator+"/files/keys.json")
	if err != nil || json.Unmarshal(text, &keys) != nil {
		panic("keys.json cannot be read")
	}
	names := func(p program) []string { return slices.Collect(maps.Keys(p.Settings)) }
	return map[string][]string{
		Operator: names(keys.program),
		"user":   names(keys.Stack.User), "note": names(keys.Stack.Note), "gateway": names(keys.Stack.Gateway),
	}
})
