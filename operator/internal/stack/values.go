package stack

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	apijson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/yaml"

	"noteworks.dev/charts"
	"noteworks.dev/operator/api/v1alpha1"
)

type values = map[string]any

// A platform is what all dedicated stacks have in common.
type platform struct {
	profiles map[v1alpha1.Profile]values
	under    values // values that the workspace's own override
	over     values // values that override the workspace's own
	forced   values // values that override all others
	// The version, and a digest of the charts and the values above. Stacks with another revision
	// are upgraded.
	revision string
}

func loadPlatform(c Config) (platform, error) {
	p := platform{profiles: map[v1alpha1.Profile]values{}, under: platformValues(c)}
	for _, profile := range []v1alpha1.Profile{v1alpha1.ProfileDev, v1alpha1.ProfileSmall, v1alpha1.ProfileHA} {
		text, err := fs.ReadFile(charts.FS(), charts.Umbrella+"/values-"+string(profile)+".yaml")
		if err != nil {
			return platform{}, err
		}
		if p.profiles[profile], err = parse(text); err != nil {
			return platform{}, fmt.Errorf("profile %s: %w", profile, err)
		}
	}
	over, err := json.Marshal(c.Values)
	if err != nil {
		return platform{}, fmt.Errorf("values of the platform: %w", err)
	}
	if p.over, err = parse(over); err != nil {
		return platform{}, fmt.Errorf("values of the platform: %w", err)
	}
	if c.Rehearsal {
		p.forced = values{"global": values{"rehearsal": true}}
		overlay(p.under, p.forced) // so that it changes the revision
	}
	under, err := json.Marshal(p.under)
	if err != nil {
		return platform{}, fmt.Errorf("settings of the platform: %w", err)
	}
	files, err := chartFiles()
	if err != nil {
		return platform{}, err
	}
	p.revision = c.Version + "-" + digest(under, over, files)[:digestLength]
	return p, nil
}

// parse reads YAML or JSON and keeps whole numbers as integers.
func parse(text []byte) (values, error) {
	asJSON, err := yaml.YAMLToJSON(text)
	if err != nil {
		return nil, err
	}
	var of values
	err = apijson.Unmarshal(asJSON, &of)
	return of, err
}

// versionOf returns the version that a revision begins with.
func versionOf(revision string) string {
	return revision[:max(0, strings.LastIndexByte(revision, '-'))]
}

// chartFiles returns the names and contents of all files of the charts, concatenated.
func chartFiles() ([]byte, error) {
	var all []byte
	err := fs.WalkDir(charts.FS(), charts.Umbrella, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(charts.FS(), path)
		all = append(append(all, path...), text...)
		return err
	})
	return all, err
}

// platformValues returns the platform's settings as chart values, and those that every stack of an
// operator has: the operator registers workspaces, backs them up and creates routes, and the stack has
// no Jaeger.
func platformValues(c Config) values {
	global := values{"tracing": values{"enabled": hasEndpoint(c.Values)}}
	for key, value := range map[string]string{
		"imageRegistry": c.ImageRegistry, "imageTag": c.ImageTag, "imagePullPolicy": c.PullPolicy, "baseDomain": c.BaseDomain,
	} {
		if value != "" {
			global[key] = value
		}
	}
	if len(c.PullSecrets) > 0 {
		var names []any
		for _, name := range c.PullSecrets {
			names = append(names, values{"name": name})
		}
		global["imagePullSecrets"] = names
	}
	user, note := values{"workspaces": []any{}}, values{}
	for _, service := range []values{user, note} {
		if c.OperatorNamespace == "" {
			break
		}
		service["rpc"] = values{"callers": values{"operator": c.OperatorNamespace + "/" + c.OperatorServiceAccount}}
		service["networkPolicy"] = values{"rpcFrom": []any{values{
			"namespaceSelector": values{"matchLabels": values{corev1.LabelMetadataName: c.OperatorNamespace}},
			"podSelector": values{"matchExpressions": []any{values{
				"key": "app.kubernetes.io/name", "operator": "In", "values": []any{"noteworks-operator", "noteworks-operator-backup"},
			}}},
		}}}
	}
	gateway := values{"route": values{"enabled": false}, "ingress": values{"enabled": false}}
	if c.PlatformNamespace != "" {
		gateway["forwardedFrom"] = []any{values{
			"namespaceSelector": values{"matchLabels": values{corev1.LabelMetadataName: c.PlatformNamespace}},
			"podSelector":       values{"matchLabels": values{"app.kubernetes.io/instance": c.PlatformRelease, "app.kubernetes.io/component": "gateway"}},
		}}
	}
	return values{
		"global":  global,
		"user":    user,
		"note":    note,
		"gateway": gateway,
		"jaeger":  values{"enabled": false},
	}
}

// hasEndpoint reports whether the values name a trace collector.
func hasEndpoint(of values) bool {
	global, _ := of["global"].(values)
	tracing, _ := global["tracing"].(values)
	endpoint, _ := tracing["endpoint"].(string)
	return endpoint != ""
}

// values returns the chart values for ws. external are the Secrets that its spec names.
func (p platform) values(ws *v1alpha1.NoteWorkspace, external map[string]*corev1.Secret) values {
	profile := p.profiles[dedicated(ws).Profile]
	return merged(profile, p.under, audiences(ws), specValues(ws, external), p.over, p.forced)
}

// specValues returns the values that spec.dedicated sets besides the profile.
func specValues(ws *v1alpha1.NoteWorkspace, external map[string]*corev1.Secret) values {
	spec := dedicated(ws)
	return merged(resources(spec.Resources), storage(spec.Storage),
		externalPostgres(spec.Postgres, external), externalNATS(spec.NATS, external))
}

func merged(layers ...values) values {
	all := values{}
	for _, layer := range layers {
		overlay(all, layer)
	}
	return all
}

// overridden returns the paths at which top has other values than under.
func overridden(under, top values, prefix string) (paths []string) {
	for _, key := range slices.Sorted(maps.Keys(under)) {
		value, isSet := top[key]
		inner, isMap := under[key].(values)
		if innerTop, _ := value.(values); isMap {
			paths = append(paths, overridden(inner, innerTop, prefix+key+".")...)
		} else if isSet && fmt.Sprint(value) != fmt.Sprint(under[key]) {
			paths = append(paths, prefix+key)
		}
	}
	return paths
}

// dedicated returns spec.dedicated with its defaults.
func dedicated(ws *v1alpha1.NoteWorkspace) v1alpha1.Dedicated {
	var spec v1alpha1.Dedicated
	if ws.Spec.Dedicated != nil {
		spec = *ws.Spec.Dedicated
	}
	if spec.Profile == "" {
		spec.Profile = v1alpha1.ProfileSmall
	}
	return spec
}

// audiences returns token audiences for this stack alone, so that its tokens are not valid for
// another.
func audiences(ws *v1alpha1.NoteWorkspace) values {
	user, note := Audience(ws), NoteAudience(ws)
	return values{
		"user": values{"rpc": values{"audience": user}, "note": values{"audience": note}},
		"note": values{"rpc": values{"audience": note}, "user": values{"audience": user}},
	}
}

func resources(r v1alpha1.ServiceResources) values {
	found := values{}
	for service, of := range map[string]*v1alpha1.Resources{"user": r.User, "note": r.Note, "gateway": r.Gateway} {
		if of != nil {
			found[service] = values{"resources": values{"requests": quantities(of.Requests), "limits": quantities(of.Limits)}}
		}
	}
	return found
}

func quantities(of corev1.ResourceList) values {
	found := values{}
	for name, quantity := range of {
		found[string(name)] = quantity.String()
	}
	return found
}

func storage(s v1alpha1.Storage) values {
	found := values{}
	for chart, size := range map[string]*resource.Quantity{"postgres": s.Postgres, "nats": s.NATS} {
		persistence := values{}
		if size != nil {
			persistence["size"] = size.String()
		}
		if s.ClassName != nil {
			persistence["storageClass"] = *s.ClassName
		}
		if len(persistence) > 0 {
			found[chart] = values{"persistence": persistence}
		}
	}
	return found
}

func externalPostgres(p *v1alpha1.ExternalPostgres, external map[string]*corev1.Secret) values {
	if p == nil {
		return nil
	}
	found := values{"postgres": values{"enabled": false}}
	for _, service := range []string{"user", "note"} {
		database := values{
			"existingSecret": p.SecretRef.Name, "urlKey": service + "-url", "migrateUrlKey": service + "-migrate-url",
		}
		// A service reads its URLs only at its start, so a change must restart the pods.
		serving, migrating := valueOf(external, p.SecretRef, service+"-url"), valueOf(external, p.SecretRef, service+"-migrate-url")
		if port := portOf(string(serving)); port != 0 {
			database["port"] = port
		}
		found[service] = values{"database": database, "podAnnotations": values{"checksum/database": digest(serving, migrating)}}
	}
	return found
}

// portOf returns the port of a URL, or 0 if it has none.
func portOf(text string) int64 {
	u, err := url.Parse(strings.TrimSpace(text))
	if err != nil {
		return 0
	}
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	if err != nil {
		return 0
	}
	return int64(port)
}

func externalNATS(n *v1alpha1.ExternalNATS, external map[string]*corev1.Secret) values {
	if n == nil {
		return nil
	}
	found := values{"nats": values{"enabled": false}, "global": values{"nats": values{"url": n.URL}}}
	for _, service := range []string{"user", "note", "gateway"} {
		found[service] = values{
			"nats":           natsLogin(service, n.SecretRef, external),
			"podAnnotations": values{"checksum/nats": digest(valueOf(external, n.SecretRef, service))},
		}
	}
	return found
}

// natsLogin returns the values with which a service signs in. They follow from the Secret's keys.
func natsLogin(service string, ref v1alpha1.SecretReference, external map[string]*corev1.Secret) values {
	has := func(key string) bool { return len(valueOf(external, ref, key)) > 0 }
	login := values{"existingSecret": ref.Name, "passwordKey": service}
	if has(service + "-username") {
		login["user"] = strings.TrimSpace(string(valueOf(external, ref, service+"-username")))
	}
	if has(service + "-creds") {
		login["credsKey"] = service + "-creds"
	}
	if has(service + "-cert") {
		login["tls"] = values{"existingSecret": ref.Name, "certKey": service + "-cert", "keyKey": service + "-key"}
		if !has(service) && !has(service+"-creds") {
			login["existingSecret"] = ""
		}
	}
	return login
}

// natsKeys returns the keys that a Secret for NATS needs: for each service a certificate's key, a
// creds file or a password. secret may be nil.
func natsKeys(secret *corev1.Secret) []string {
	has := func(key string) bool { return secret != nil && len(secret.Data[key]) > 0 }
	var keys []string
	for _, service := range []string{"user", "note", "gateway"} {
		switch {
		case has(service + "-cert"):
			keys = append(keys, service+"-key")
		case !has(service + "-creds"):
			keys = append(keys, service)
		}
	}
	return keys
}

func postgresKeys(*corev1.Secret) []string {
	return []string{"user-url", "user-migrate-url", "note-url", "note-migrate-url"}
}

func valueOf(external map[string]*corev1.Secret, ref v1alpha1.SecretReference, key string) []byte {
	if secret := external[ref.Name]; secret != nil {
		return secret.Data[key]
	}
	return nil
}

// A need is a Secret that the spec names, with its required keys.
type need struct {
	field, secret string
	keys          func(*corev1.Secret) []string
}

func needs(ws *v1alpha1.NoteWorkspace) []need {
	var found []need
	spec := dedicated(ws)
	if p := spec.Postgres; p != nil {
		found = append(found, need{"spec.dedicated.postgres.secretRef", p.SecretRef.Name, postgresKeys})
	}
	if n := spec.NATS; n != nil {
		found = append(found, need{"spec.dedicated.nats.secretRef", n.SecretRef.Name, natsKeys})
	}
	return found
}

// missing returns what the Secret lacks and what to do; empty if it is complete.
func (n need) missing(secret *corev1.Secret, namespace string) string {
	if secret == nil {
		return fmt.Sprintf("%s: there is no Secret %s in namespace %s: create it with the keys %s",
			n.field, n.secret, namespace, strings.Join(n.keys(nil), ", "))
	}
	var lacks []string
	for _, key := range n.keys(secret) {
		if len(secret.Data[key]) == 0 {
			lacks = append(lacks, key)
		}
	}
	if len(lacks) == 0 {
		return ""
	}
	return fmt.Sprintf("%s: Secret %s lacks the keys %s: add them", n.field, n.secret, strings.Join(lacks, ", "))
}

// overlay merges top into under; the values of top win.
func overlay(under, top values) {
	for key, value := range top {
		inner, isMap := value.(values)
		have, hasMap := under[key].(values)
		switch {
		case isMap && hasMap:
			overlay(have, inner)
		case isMap:
			under[key] = runtime.DeepCopyJSON(inner)
		default:
			under[key] = runtime.DeepCopyJSONValue(value)
		}
	}
}

// digest returns a hash of several texts that depends on their boundaries.
func digest(parts ...[]byte) string {
	sum := sha256.New()
	for _, part := range parts {
		_, _ = fmt.Fprintf(sum, "%d:", len(part)) // writing to a hash cannot fail
		sum.Write(part)
	}
	return hex.EncodeToString(sum.Sum(nil))
}
