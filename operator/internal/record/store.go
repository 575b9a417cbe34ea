package record

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/report"
	"noteworks.dev/operator/internal/stack"
)

const (
	labelRecord    = "noteworks.dev/record"
	labelNamespace = "noteworks.dev/workspace-namespace"
	labelName      = "noteworks.dev/workspace-name"
	labelSlug      = "noteworks.dev/slug"
	// recordKey has the Record. Releases before 0.5.0 wrote a NoteWorkspace to legacyKey, one for each name.
	recordKey, legacyKey = "record", "workspace"

	// Records are not cached, so a write must not wait for the cache.
	uncached = client.DisableReadYourWritesConsistency
)

// Store keeps the records in the operator's namespace.
type Store struct {
	Client client.Client
	// Live reads from the API server.
	Live      client.Reader
	Namespace string
}

func nameOf(namespace, slug string) string { return "noteworks-data." + namespace + "." + slug }

// Get returns the record of a slug. If there is none, it has only the namespace and the slug.
func (s Store) Get(ctx context.Context, namespace, slug string) (*Record, error) {
	stored := &corev1.ConfigMap{}
	err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: nameOf(namespace, slug)}, stored)
	if apierrors.IsNotFound(err) {
		return &Record{Namespace: namespace, Slug: slug}, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the record: %w", err)
	}
	return parse(stored)
}

// List returns the records whose owner has this name, or all for the zero key. If some cannot be read, it returns
// the others with the error.
func (s Store) List(ctx context.Context, owner client.ObjectKey) ([]*Record, error) {
	labels := client.MatchingLabels{labelRecord: "true"}
	if owner.Name != "" {
		labels[labelNamespace], labels[labelName] = owner.Namespace, owner.Name
	}
	var list corev1.ConfigMapList
	if err := s.Live.List(ctx, &list, client.InNamespace(s.Namespace), labels); err != nil {
		return nil, fmt.Errorf("list the records: %w", err)
	}
	var all []*Record
	var failed error
	for i := range list.Items {
		r, err := parse(&list.Items[i])
		if err != nil {
			failed = errors.Join(failed, err)
			continue
		}
		all = append(all, r)
	}
	return all, failed
}

// IsEmpty reports whether there is no record at all.
func (s Store) IsEmpty(ctx context.Context) (bool, error) {
	var list corev1.ConfigMapList
	err := s.Live.List(ctx, &list, client.InNamespace(s.Namespace), client.HasLabels{labelRecord}, client.Limit(1))
	return len(list.Items) == 0 && list.Continue == "", err
}

func parse(stored *corev1.ConfigMap) (r *Record, err error) {
	r = &Record{stored: stored}
	if r.IsLegacy() {
		var ws v1alpha1.NoteWorkspace
		err = json.Unmarshal([]byte(stored.Data[legacyKey]), &ws)
		r.Namespace, r.Slug, r.Isolation = ws.Namespace, ws.SlugOrName(), ws.Spec.Isolation
		r.Owner = Owner{ws.Name, ws.UID}
	} else {
		err = json.Unmarshal([]byte(stored.Data[recordKey]), r)
	}
	if err != nil {
		return nil, fmt.Errorf("read the ConfigMap %s: %w", stored.Name, err)
	}
	return r, nil
}

// Exists reports whether r has been stored.
func (r *Record) Exists() bool { return r.stored != nil }

// IsLegacy reports whether a release before 0.5.0 wrote r. It knows only an object, and is never saved again.
func (r *Record) IsLegacy() bool { return r.Exists() && r.stored.Data[legacyKey] != "" }

// Save writes r if it has changed, or deletes it if it has ended. If somebody else has changed it since it was read,
// the error is a conflict.
func (s Store) Save(ctx context.Context, r *Record) error {
	if r.ended {
		return s.Delete(ctx, r)
	}
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	if r.IsLegacy() || r.Exists() && r.stored.Data[recordKey] == string(text) {
		return nil
	}
	next := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: nameOf(r.Namespace, r.Slug)}}
	if r.Exists() {
		next = r.stored.DeepCopy()
	}
	next.Data = map[string]string{recordKey: string(text)}
	next.Labels = map[string]string{
		labelRecord: "true", stack.ManagedByLabel: stack.FieldOwner,
		labelNamespace: r.Namespace, labelName: r.Owner.Name, labelSlug: r.Slug,
	}
	if next.OwnerReferences, err = s.ownersOf(ctx, r); err != nil {
		return err
	}
	if r.Exists() {
		patch := client.MergeFromWithOptions(r.stored, client.MergeFromWithOptimisticLock{})
		err = s.Client.Patch(report.Changing(ctx), next, patch, uncached)
	} else {
		err = s.Client.Create(report.Changing(ctx), next, uncached)
	}
	if apierrors.IsAlreadyExists(err) || r.Exists() && apierrors.IsNotFound(err) {
		return apierrors.NewConflict(corev1.Resource("configmaps"), next.Name, err)
	}
	if err != nil {
		return fmt.Errorf("write the record: %w", err)
	}
	r.stored = next
	return nil
}

// ownersOf lets the garbage collector delete the record with the namespace that has all of its data.
func (s Store) ownersOf(ctx context.Context, r *Record) ([]metav1.OwnerReference, error) {
	if !r.IsDedicated() || r.Moving() {
		return nil, nil
	}
	if r.Exists() && len(r.stored.OwnerReferences) > 0 {
		return r.stored.OwnerReferences, nil
	}
	var namespace corev1.Namespace
	if err := s.Live.Get(ctx, client.ObjectKey{Name: r.Namespace}, &namespace); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return []metav1.OwnerReference{{APIVersion: "v1", Kind: "Namespace", Name: namespace.Name, UID: namespace.UID}}, nil
}

// Delete deletes r, if it exists.
func (s Store) Delete(ctx context.Context, r *Record) error {
	if !r.Exists() {
		return nil
	}
	err := s.Client.Delete(ctx, r.stored, client.Preconditions{UID: &r.stored.UID}, uncached)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete the record: %w", err)
	}
	return nil
}
