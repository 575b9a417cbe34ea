package stack

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
)

// Apply creates or updates the stack of ws and returns its state. Problems that users can solve are
// in the State; errors are those that a retry can solve. It never waits: call it again when an
// object of the stack changes, and from time to time.
//
// A stack whose upgrade is queued or held stays at its version. Until the upgrade, Apply checks its
// objects but does not repair them, and ignores changes of the spec, because this program contains
// the charts of its own version only. Suspending works at once. A paused stack is only checked.
func (e *Engine) Apply(ctx context.Context, ws *v1alpha1.NoteWorkspace) (State, error) {
	p, err := e.parent(ctx, ws)
	if err != nil {
		return State{}, err
	}
	other, err := e.takenBy(ctx, p, ws)
	if err != nil || other != "" {
		return State{Reason: SlugTaken, Message: fmt.Sprintf("NoteWorkspace %s of this namespace has a stack for the slug %s: delete one of the two, or choose another slug",
			other, ws.SlugOrName())}, err
	}
	state, err := e.applyOwned(ctx, ws, &p)
	state.Version = versionOf(p.whole)
	if invalid, is := errors.AsType[invalidError](err); is {
		state.Reason, state.Message = Invalid, invalid.sentence
		return state, nil
	}
	return state, err
}

// applyOwned is Apply for the workspace that owns the stack.
func (e *Engine) applyOwned(ctx context.Context, ws *v1alpha1.NoteWorkspace, p *parent) (State, error) {
	if err := e.checkRehearsal(ws); err != nil {
		return State{}, err
	}
	if ws.IsPaused() && p.ownerUID == ws.UID && !e.config.Rehearsal { // which must stop its mail
		return e.check(ctx, ws, p)
	}
	secrets := e.secrets(ws)
	secrets.neverReady = p.whole == ""
	named, state, err := external(ctx, ws, secrets)
	if err != nil || state.Reason != "" {
		return state, err
	}
	if err := e.copyPullSecrets(ctx, ws, secrets); err != nil {
		return State{}, err
	}
	if state, stays, err := e.stays(ctx, ws, p); err != nil || stays {
		return state, err
	}
	image, err := e.runningImage(ctx, ws, p)
	if err != nil {
		return State{}, err
	}
	objects, err := e.render(ctx, ws, merged(image, e.charts.values(ws, named)), secrets)
	if err != nil {
		return State{}, err
	}
	if err := e.known(objects); err != nil {
		return State{}, err
	}
	remembered, err := e.remember(ctx, ws, p, objects)
	if err != nil {
		return State{}, err
	}
	live, applied, err := e.applyAll(ctx, objects, secrets)
	if err != nil {
		return State{Changed: remembered || applied}, err
	}
	pruned, err := e.prune(ctx, ws, p, objects)
	if err != nil {
		return State{Changed: true}, err
	}
	state, err = e.assess(ctx, ws, p, live)
	state.Overridden = strings.Join(overridden(specValues(ws, named), e.charts.over, ""), ", ")
	state.Changed = state.Changed || remembered || applied || pruned
	return state, err
}

func (e *Engine) secrets(ws *v1alpha1.NoteWorkspace) *secrets {
	return &secrets{client: e.client, namespace: ws.Namespace, found: map[string]*corev1.Secret{}}
}

// external reads the Secrets that the spec names. If one is incomplete, the State has a reason and
// says what is missing.
func external(ctx context.Context, ws *v1alpha1.NoteWorkspace, secrets *secrets) (map[string]*corev1.Secret, State, error) {
	found := map[string]*corev1.Secret{}
	for _, n := range needs(ws) {
		secret, err := secrets.get(ctx, n.secret)
		if err != nil {
			return nil, State{}, err
		}
		if text := n.missing(secret, ws.Namespace); text != "" {
			return nil, State{Reason: SecretMissing, Message: text}, nil
		}
		found[n.secret] = secret
	}
	return found, State{}, nil
}

// runningImage returns the values that keep the image of a CloudNativePG cluster. With Helm, the chart looks it up.
func (e *Engine) runningImage(ctx context.Context, ws *v1alpha1.NoteWorkspace, p *parent) (values, error) {
	at := slices.IndexFunc(p.objects, func(r ref) bool { return r.gvk().GroupKind() == cloudNativePG })
	if at < 0 {
		return values{}, nil
	}
	cluster, err := e.live(ctx, p.objects[at], ws.Namespace, nil)
	if cluster == nil {
		return values{}, err
	}
	name, _, err := unstructured.NestedString(cluster.Object, "spec", "imageName")
	return values{"postgres": values{"cloudnativepg": values{"imageName": name}}}, err
}

// stays decides whether the stack stays at its version for now, and then returns the state of the
// existing objects. Otherwise it records the start of the upgrade in p.
func (e *Engine) stays(ctx context.Context, ws *v1alpha1.NoteWorkspace, p *parent) (State, bool, error) {
	if p.revision == e.revision {
		return State{}, false, nil
	}
	if p.revision == "" || p.ownerUID == "" || ws.Spec.Suspended || e.config.Rehearsal {
		p.revision, p.started, p.wasWhole = e.revision, e.config.Now(), false
		return State{}, false, nil
	}
	fleet, err := e.fleet(ctx)
	if err != nil {
		return State{}, false, err
	}
	state, err := e.check(ctx, ws, p)
	if err != nil {
		return State{}, false, err
	}
	w := rollout{target: e.revision, atOnce: e.config.UpgradeAtOnce, timeout: e.config.UpgradeTimeout}
	goes, reason, message := w.decide(ws.Namespace+"/"+ws.Name, fleet, e.config.Now())
	if !goes {
		if state.Ready {
			return State{Ready: true, Reason: reason, Message: message}, true, nil
		}
		state.Message += "; it " + message
		return state, true, nil
	}
	p.revision, p.started, p.wasWhole = e.revision, e.config.Now(), state.Ready
	return State{}, false, nil
}

// known returns an error if the cluster lacks the kind of an object. It runs before any object is
// applied.
func (e *Engine) known(objects []*unstructured.Unstructured) error {
	for _, o := range objects {
		kind := o.GroupVersionKind()
		_, err := e.client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
		if meta.IsNoMatchError(err) && kind.GroupKind() == cloudNativePG {
			return invalidError{"profile ha needs the CloudNativePG operator, which this cluster does not have: install it, set spec.dedicated.postgres to your own PostgreSQL, or choose profile small"}
		}
		if meta.IsNoMatchError(err) && kind.Group == monitoringGroup {
			return invalidError{"this cluster has no kind " + kind.Kind + ": install the Prometheus Operator, " +
				"or remove global.monitoring from the operator's value stacks.values"}
		}
		if meta.IsNoMatchError(err) {
			return invalidError{fmt.Sprintf("this cluster has no kind %s in %s: install the operator that defines it", kind.Kind, kind.GroupVersion())}
		}
		if err != nil {
			return fmt.Errorf("kind %s: %w", kind, err)
		}
	}
	return nil
}

// remember records the stack's owner and objects, old and new, before anything is applied. So no
// object is forgotten after a crash.
func (e *Engine) remember(ctx context.Context, ws *v1alpha1.NoteWorkspace, p *parent, objects []*unstructured.Unstructured) (bool, error) {
	p.owner, p.ownerUID, p.slug, p.suspended = ws.Name, ws.UID, ws.SlugOrName(), ws.Spec.Suspended
	all := map[string]ref{}
	for _, r := range p.objects {
		all[r.id()] = r
	}
	for _, o := range objects {
		all[refOf(o).id()] = refOf(o)
	}
	p.objects = slices.Collect(maps.Values(all))
	return e.save(ctx, ws, p)
}

// applyAll applies the objects that differ from the rendered ones, and returns all as they are in
// the cluster.
func (e *Engine) applyAll(ctx context.Context, objects []*unstructured.Unstructured, secrets *secrets) (live []*unstructured.Unstructured, changed bool, err error) {
	for _, want := range objects {
		have, err := e.live(ctx, refOf(want), want.GetNamespace(), secrets)
		if err != nil {
			return nil, changed, err
		}
		if have == nil || have.GetDeletionTimestamp() == nil && !unchanged(want, have) {
			changed = true
			if have, err = e.apply(ctx, want, have); err != nil {
				return nil, changed, err
			}
		}
		live = append(live, have)
	}
	return live, changed, nil
}

// unchanged reports whether an object in the cluster is as it was rendered. Our field manager owns
// every field we applied, until somebody else changes or removes the field. If the rendering itself
// loses a field, its digest changes.
func unchanged(want, have *unstructured.Unstructured) bool {
	if have.GetAnnotations()[renderedAnnotation] != want.GetAnnotations()[renderedAnnotation] {
		return false
	}
	for _, entry := range have.GetManagedFields() {
		if entry.Manager == FieldOwner && entry.Operation == metav1.ManagedFieldsOperationApply && entry.Subresource == "" && entry.FieldsV1 != nil {
			var owned map[string]any
			return json.Unmarshal(entry.FieldsV1.GetRawBytes(), &owned) == nil && ownsObject(want.Object, owned)
		}
	}
	return false
}

func ownsObject(want, owned map[string]any) bool {
	for key, value := range want {
		if key == "metadata" {
			metadata, _ := value.(map[string]any)
			value = map[string]any{"labels": metadata["labels"], "annotations": metadata["annotations"], "ownerReferences": metadata["ownerReferences"]}
		}
		if key != "apiVersion" && key != "kind" && !owns(map[string]any{key: value}, owned) {
			return false
		}
	}
	return true
}

// owns reports whether owned, a set of fields in the format of managedFields, contains each field
// of want. An empty set owns all fields below it.
func owns(want any, owned map[string]any) bool {
	if len(owned) == 0 {
		return true
	}
	switch want := want.(type) {
	case map[string]any:
		for key, value := range want {
			inner, has := owned["f:"+key].(map[string]any)
			if !has && !isEmpty(value) || has && !owns(value, inner) {
				return false
			}
		}
	case []any:
		for _, item := range want {
			if !slices.ContainsFunc(slices.Collect(maps.Keys(owned)), func(key string) bool {
				inner, _ := owned[key].(map[string]any)
				return isItem(item, key) && owns(item, inner)
			}) {
				return false
			}
		}
	}
	return true
}

// isItem reports whether a key of managedFields, such as k:{"name":"user"} or v:"a", belongs to
// this list item. A key field that the item lacks has the API server's default.
func isItem(item any, key string) bool {
	kind, text, _ := strings.Cut(key, ":")
	var of any
	if json.Unmarshal([]byte(text), &of) != nil {
		return false
	}
	if kind == "v" {
		return fmt.Sprint(of) == fmt.Sprint(item)
	}
	fields, isKey := of.(map[string]any)
	have, isMap := item.(map[string]any)
	if kind != "k" || !isKey || !isMap {
		return false
	}
	for name, value := range fields {
		if own, says := have[name]; says && fmt.Sprint(own) != fmt.Sprint(value) {
			return false
		}
	}
	return true
}

func isEmpty(value any) bool {
	switch value := value.(type) {
	case nil:
		return true
	case map[string]any:
		return len(value) == 0
	case []any:
		return len(value) == 0
	}
	return false
}

// apply applies an object and returns the result. have is the existing object or nil.
func (e *Engine) apply(ctx context.Context, want, have *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	applied := want.DeepCopy()
	err := e.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner(FieldOwner), client.ForceOwnership)
	if err == nil {
		return applied, nil
	}
	if apierrors.IsInvalid(err) && have != nil && want.GetKind() == "StatefulSet" {
		return e.grow(ctx, want, have)
	}
	if apierrors.IsInvalid(err) || apierrors.IsForbidden(err) {
		return nil, invalidError{err.Error()}
	}
	return nil, fmt.Errorf("apply %s: %w", called(want), err)
}

// live returns an object from the cluster, or nil.
func (e *Engine) live(ctx context.Context, r ref, namespace string, secrets *secrets) (*unstructured.Unstructured, error) {
	if r.gvk() == corev1.SchemeGroupVersion.WithKind("Secret") {
		secret, err := secrets.get(ctx, r.name)
		if err != nil || secret == nil {
			return nil, err
		}
		return unstructuredOf(secret, r)
	}
	var object client.Object = &unstructured.Unstructured{}
	if typed, err := e.client.Scheme().New(r.gvk()); err == nil {
		// The cache holds typed objects.
		if typed, is := typed.(client.Object); is {
			object = typed
		}
	}
	object.GetObjectKind().SetGroupVersionKind(r.gvk())
	err := e.client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: r.name}, object)
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil, nil //nolint:nilnil // there is none, which is no error
	}
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", r.kind, r.name, err)
	}
	return unstructuredOf(object, r)
}

func unstructuredOf(o client.Object, r ref) (*unstructured.Unstructured, error) {
	if already, is := o.(*unstructured.Unstructured); is {
		return already, nil
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", r.kind, r.name, err)
	}
	found := &unstructured.Unstructured{Object: content}
	found.SetGroupVersionKind(r.gvk())
	return found, nil
}

// check returns the state of the objects that exist, and changes nothing.
func (e *Engine) check(ctx context.Context, ws *v1alpha1.NoteWorkspace, p *parent) (State, error) {
	secrets := e.secrets(ws)
	var found []*unstructured.Unstructured
	for _, r := range p.objects {
		o, err := e.live(ctx, r, ws.Namespace, secrets)
		if err != nil {
			return State{}, err
		}
		if o != nil {
			found = append(found, o)
		}
	}
	return e.stateOf(ctx, ws, found)
}

// assess returns the stack's state. When the stack is ready, it records its revision.
func (e *Engine) assess(ctx context.Context, ws *v1alpha1.NoteWorkspace, p *parent, live []*unstructured.Unstructured) (State, error) {
	state, err := e.stateOf(ctx, ws, live)
	if err != nil {
		return State{}, err
	}
	upgrading := p.whole != "" && p.whole != p.revision
	if state.Ready || state.Reason == Suspended && upgrading {
		p.whole, p.started, p.wasWhole = p.revision, time.Time{}, false
		state.Changed, err = e.save(ctx, ws, p)
		return state, err
	}
	if !upgrading || ws.Spec.Suspended {
		return state, nil
	}
	if state.Reason == Progressing {
		state.Reason = Upgrading
	}
	state.Message = fmt.Sprintf("upgrading from %s to %s: %s", versionOf(p.whole), versionOf(p.revision), state.Message)
	if p.wasWhole && e.config.Now().Sub(p.started) > e.config.UpgradeTimeout {
		state.Message += "; the upgrades of other stacks wait until this one is ready"
	}
	return state, nil
}

// stateOf returns the stack's state from its objects, pods and volume claims.
func (e *Engine) stateOf(ctx context.Context, ws *v1alpha1.NoteWorkspace, live []*unstructured.Unstructured) (State, error) {
	var pods corev1.PodList
	var claims corev1.PersistentVolumeClaimList
	for _, list := range []client.ObjectList{&pods, &claims} {
		if err := e.client.List(ctx, list, client.InNamespace(ws.Namespace), client.MatchingLabels{Label: Name(ws)}); err != nil {
			return State{}, fmt.Errorf("list %T: %w", list, err)
		}
	}
	if ws.Spec.Suspended {
		return judgeSuspended(pods.Items), nil
	}
	return judge(live, pods.Items, claims.Items), nil
}
