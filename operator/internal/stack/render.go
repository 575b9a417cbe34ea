package stack

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"
	releaseutil "helm.sh/helm/v4/pkg/release/v1/util"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"noteworks.dev/charts"
	"noteworks.dev/operator/api/v1alpha1"
)

const (
	// Label is on all objects of a stack, including pods and volume claims, and on the ConfigMap
	// that records it. Its value is the release's name.
	Label = "noteworks.dev/stack"
	// The digest of the object as it was last rendered and applied.
	renderedAnnotation = "noteworks.dev/rendered"
	// ManagedByLabel has the value FieldOwner on all objects that the operator creates.
	ManagedByLabel = "app.kubernetes.io/managed-by"
	keepAnnotation = "helm.sh/resource-policy"
	hibernation    = "cnpg.io/hibernation"
	// The API group of the Prometheus Operator.
	monitoringGroup = "monitoring.coreos.com"
)

// A rendering is a cached result, with the digest of its input.
type rendering struct {
	digest  string
	seen    map[string]string // the Secrets that the charts looked up: a digest of each one's data; empty if it did not exist
	objects []*unstructured.Unstructured
}

// invalidError is the message of the charts or the API server about an invalid spec.
type invalidError struct{ sentence string }

func (e invalidError) Error() string { return e.sentence }

// render returns the objects of the stack of ws in the order to apply them. The objects are shared:
// copy them before you change them.
func (e *Engine) render(ctx context.Context, ws *v1alpha1.NoteWorkspace, of values, secrets *secrets) ([]*unstructured.Unstructured, error) {
	settings, err := json.Marshal([]any{e.revision, ws.UID, ws.Name, ws.Spec.Suspended, of})
	if err != nil {
		return nil, fmt.Errorf("values: %w", err)
	}
	key, sum := client.ObjectKeyFromObject(ws), digest(settings)
	e.mu.Lock()
	had := e.rendered[key]
	e.mu.Unlock()
	if had.digest == sum {
		if same, err := secrets.same(ctx, had.seen); err != nil || same {
			return had.objects, err
		}
	}
	seen := &lookup{ctx: ctx, secrets: secrets, prefix: Name(ws) + "-", seen: map[string]string{}}
	objects, err := template(ws, of, seen)
	if err != nil {
		return nil, errors.Join(seen.failed, err)
	}
	for _, o := range objects {
		if err := finish(ws, o); err != nil {
			return nil, err
		}
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.rendered[key] = rendering{digest: sum, seen: seen.seen, objects: objects}
	return objects, nil
}

// template renders the charts as `helm install` does.
func template(ws *v1alpha1.NoteWorkspace, of values, cluster engine.ClientProvider) ([]*unstructured.Unstructured, error) {
	chart, err := charts.Load(charts.Umbrella)
	if err != nil {
		return nil, err
	}
	if err := chartutil.ProcessDependencies(chart, of); err != nil {
		return nil, refused(err)
	}
	options := common.ReleaseOptions{Name: Name(ws), Namespace: ws.Namespace, Revision: 1, IsInstall: true}
	top, err := util.ToRenderValues(chart, of, options, nil)
	if err != nil {
		return nil, invalidError{"spec.dedicated or the operator's stacks.values are wrong: " + refused(err).Error()}
	}
	files, err := engine.RenderWithClientProvider(chart, top, cluster)
	if err != nil {
		return nil, refused(err)
	}
	maps.DeleteFunc(files, func(name, _ string) bool { return strings.HasSuffix(name, "/NOTES.txt") })
	_, manifests, err := releaseutil.SortManifests(files, nil, releaseutil.InstallOrder)
	if err != nil {
		return nil, fmt.Errorf("rendered charts: %w", err)
	}
	needPods := []string{"HorizontalPodAutoscaler", "PodDisruptionBudget", "PrometheusRule"}
	var objects []*unstructured.Unstructured
	for _, m := range manifests {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(m.Content), o); err != nil {
			return nil, fmt.Errorf("rendered %s: %w", m.Name, err)
		}
		if !ws.Spec.Suspended || !slices.Contains(needPods, o.GetKind()) {
			objects = append(objects, o)
		}
	}
	return objects, nil
}

// refused extracts the chart's own message from the engine's error.
func refused(err error) error {
	where := regexp.MustCompile(`(?s)^.*(execution error at|error calling fail:|error calling include:) (\([^)]*\): )?`)
	return invalidError{where.ReplaceAllString(err.Error(), "")}
}

// finish adds the stack's labels, owner reference and digest to a rendered object.
func finish(ws *v1alpha1.NoteWorkspace, o *unstructured.Unstructured) error {
	release := Name(ws)
	o.SetNamespace(ws.Namespace)
	label(o.Object, map[string]string{ManagedByLabel: FieldOwner, Label: release, partOfLabel: setID(ws)},
		"metadata", "labels")
	if !kept(o) {
		// If the operator does not delete the object, the garbage collector does.
		o.SetOwnerReferences([]metav1.OwnerReference{{
			APIVersion: v1alpha1.GroupVersion.String(), Kind: "NoteWorkspace", Name: ws.Name, UID: ws.UID, Controller: new(true),
		}})
	}
	mine := map[string]string{Label: release}
	switch o.GroupVersionKind().GroupKind() {
	case schema.GroupKind{Group: "apps", Kind: "Deployment"}, schema.GroupKind{Group: "apps", Kind: "StatefulSet"}:
		label(o.Object, mine, "spec", "template", "metadata", "labels")
		templates, _, _ := unstructured.NestedSlice(o.Object, "spec", "volumeClaimTemplates")
		for _, t := range templates {
			label(t.(map[string]any), mine, "metadata", "labels") //nolint:errcheck,forcetypeassert // rendered so
		}
		if len(templates) > 0 {
			_ = unstructured.SetNestedSlice(o.Object, templates, "spec", "volumeClaimTemplates")
		}
		if ws.Spec.Suspended {
			_ = unstructured.SetNestedField(o.Object, int64(0), "spec", "replicas")
		}
	case cloudNativePG:
		label(o.Object, mine, "spec", "inheritedMetadata", "labels")
		label(o.Object, map[string]string{hibernation: map[bool]string{true: "on", false: "off"}[ws.Spec.Suspended]}, "metadata", "annotations")
	}
	text, err := o.MarshalJSON()
	if err != nil {
		return fmt.Errorf("%s: %w", called(o), err)
	}
	label(o.Object, map[string]string{renderedAnnotation: digest(text)[:32]}, "metadata", "annotations")
	return nil
}

// cloudNativePG is the kind of PostgreSQL clusters that the CloudNativePG operator runs.
//
//nolint:gochecknoglobals // a constant, had Go constant structs
var cloudNativePG = schema.GroupKind{Group: "postgresql.cnpg.io", Kind: "Cluster"}

// label adds entries to the string map at a path.
func label(object map[string]any, add map[string]string, path ...string) {
	have, _, _ := unstructured.NestedStringMap(object, path...)
	if have == nil {
		have = map[string]string{}
	}
	maps.Copy(have, add)
	_ = unstructured.SetNestedStringMap(object, have, path...) // cannot fail: the charts render only maps on this path
}

// kept reports whether an object outlives its stack.
func kept(o *unstructured.Unstructured) bool {
	return o.GetAnnotations()[keepAnnotation] == "keep" || o.GetKind() == "PersistentVolumeClaim"
}

// called returns an object's kind and name, such as Service acme-nw-user.
func called(o client.Object) string {
	return o.GetObjectKind().GroupVersionKind().Kind + " " + o.GetName()
}

// secrets reads the Secrets of one namespace by name, each only once.
type secrets struct {
	client    client.Client
	namespace string
	found     map[string]*corev1.Secret
	// neverReady means that the stack has no data yet, so the chart may change its kind of database.
	neverReady bool
}

// get returns nil if there is no Secret with this name.
func (s *secrets) get(ctx context.Context, name string) (*corev1.Secret, error) {
	if secret, known := s.found[name]; known {
		return secret, nil
	}
	secret := &corev1.Secret{}
	err := s.client.Get(ctx, client.ObjectKey{Namespace: s.namespace, Name: name}, secret)
	if apierrors.IsNotFound(err) {
		secret, err = nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read Secret %s: %w", name, err)
	}
	s.found[name] = secret
	return secret, nil
}

// same reports whether the looked up Secrets are unchanged.
func (s *secrets) same(ctx context.Context, seen map[string]string) (bool, error) {
	for name, was := range seen {
		secret, err := s.get(ctx, name)
		if err != nil {
			return false, err
		}
		if dataDigest(secret) != was {
			return false, nil
		}
	}
	return true, nil
}

func dataDigest(secret *corev1.Secret) string {
	if secret == nil {
		return ""
	}
	var parts [][]byte
	for _, key := range slices.Sorted(maps.Keys(secret.Data)) {
		parts = append(parts, []byte(key), secret.Data[key])
	}
	return digest(parts...)
}

// lookup gives the charts access to the release's own Secrets only.
type lookup struct {
	ctx     context.Context
	secrets *secrets
	prefix  string
	seen    map[string]string
	failed  error // an error of the API server, not of the spec
}

var _ engine.ClientProvider = &lookup{}

func (l *lookup) GetClientFor(apiVersion, kind string) (dynamic.NamespaceableResourceInterface, bool, error) {
	if apiVersion == "v1" && kind == "Service" {
		return noServices{}, true, nil
	}
	if apiVersion != "v1" || kind != "Secret" {
		return nil, false, fmt.Errorf("charts may look up Secrets, not %s of %s", kind, apiVersion)
	}
	return lookupSecrets{lookup: l}, true, nil
}

// noServices answers the question by which the charts learn that there is a cluster.
type noServices struct {
	dynamic.NamespaceableResourceInterface
}

func (s noServices) Namespace(string) dynamic.ResourceInterface { return s }

func (noServices) List(context.Context, metav1.ListOptions) (*unstructured.UnstructuredList, error) {
	return &unstructured.UnstructuredList{Object: map[string]any{"kind": "ServiceList"}}, nil
}

// lookupSecrets implements only Get, which rendering calls.
type lookupSecrets struct {
	dynamic.NamespaceableResourceInterface
	lookup *lookup
}

func (s lookupSecrets) Namespace(namespace string) dynamic.ResourceInterface {
	if namespace != s.lookup.secrets.namespace {
		s.lookup.prefix = "/" // no Secret's name begins like this
	}
	return s
}

func (s lookupSecrets) List(context.Context, metav1.ListOptions) (*unstructured.UnstructuredList, error) {
	return nil, errors.New("charts may look up a Secret by its name only")
}

// Get ignores its context and uses that of the caller of render.
func (s lookupSecrets) Get(_ context.Context, name string, _ metav1.GetOptions, _ ...string) (*unstructured.Unstructured, error) {
	l := s.lookup
	if !strings.HasPrefix(name, l.prefix) {
		return nil, fmt.Errorf("charts may look up Secrets of their release, not %s", name)
	}
	secret, err := l.secrets.get(l.ctx, name)
	if err != nil {
		l.failed = err
		return nil, err
	}
	l.seen[name] = dataDigest(secret)
	if secret == nil {
		return nil, apierrors.NewNotFound(corev1.Resource("secrets"), name)
	}
	if l.secrets.neverReady {
		secret = secret.DeepCopy()
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, "noteworks.dev/change-to", "any")
	}
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(secret)
	return &unstructured.Unstructured{Object: object}, err
}
