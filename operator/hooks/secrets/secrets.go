// Package secrets creates the Secrets of a release whose charts were rendered without a cluster, as by
// `helm template` and Argo CD. It runs in the Job of charts/kit/_secrets.tpl. Imports client-go.
// Knows no workspace.
package secrets

import (
	"context"
	"crypto/rand"
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"
)

// Description is how a chart describes a Secret.
type Description struct {
	Name   string            `json:"name"`
	Type   corev1.SecretType `json:"type"`
	Labels map[string]string `json:"labels"`
	// Data may contain references such as ${name/key}: the value of that key in the cluster. A missing
	// one is generated if its Secret is among the described ones.
	Data map[string]string `json:"data"`
}

var reference = regexp.MustCompile(`\$\{([a-z0-9.-]+)/([\w.-]+)\}`)

// Apply creates the Secrets or brings them up to date, and never replaces a password. While another
// Secret that they refer to is missing, it writes nothing. After an error it can be called again.
func Apply(ctx context.Context, cluster typed.SecretInterface, described []Description) error {
	v := values{cluster: cluster, described: described, stored: map[string]*corev1.Secret{}, generated: map[string]string{}}
	wanted := make([]*corev1.Secret, len(described))
	for i, d := range described {
		var err error
		if wanted[i], err = v.fill(ctx, d); err != nil {
			return err
		}
	}
	for _, s := range wanted {
		var err error
		if s.ResourceVersion == "" {
			_, err = cluster.Create(ctx, s, metav1.CreateOptions{})
		} else {
			_, err = cluster.Update(ctx, s, metav1.UpdateOptions{})
		}
		if err != nil {
			return fmt.Errorf("write the Secret %s: %w", s.Name, err)
		}
	}
	return nil
}

// values resolves references, each to the same value throughout.
type values struct {
	cluster   typed.SecretInterface
	described []Description
	stored    map[string]*corev1.Secret // by name
	generated map[string]string         // by reference
}

// fill returns the Secret as it should be.
func (v values) fill(ctx context.Context, d Description) (*corev1.Secret, error) {
	stored, err := v.read(ctx, d.Name)
	if err != nil {
		return nil, err
	}
	s := stored.DeepCopy()
	s.Type, s.Labels, s.StringData = d.Type, labels.Merge(s.Labels, d.Labels), map[string]string{}
	// No rendering contains the Secret, so a tool that finds it by its labels would delete it.
	s.Annotations = labels.Merge(s.Annotations, labels.Set{
		"helm.sh/resource-policy":            "keep",
		"argocd.argoproj.io/sync-options":    "Prune=false,Delete=false",
		"argocd.argoproj.io/compare-options": "IgnoreExtraneous",
	})
	for key, text := range d.Data {
		s.StringData[key] = reference.ReplaceAllStringFunc(text, func(found string) string {
			value, failed := v.resolve(ctx, found)
			if failed != nil {
				err = failed
			}
			return value
		})
	}
	return s, err
}

func (v values) resolve(ctx context.Context, ref string) (string, error) {
	parts := reference.FindStringSubmatch(ref)
	name, key := parts[1], parts[2]
	stored, err := v.read(ctx, name)
	if err != nil {
		return "", err
	}
	if value := stored.Data[key]; len(value) > 0 {
		return string(value), nil
	}
	if !slices.ContainsFunc(v.described, func(d Description) bool { return d.Name == name }) {
		return "", fmt.Errorf("the Secret %s with the key %s does not exist: create it", name, key)
	}
	if v.generated[ref] == "" {
		v.generated[ref] = "n" + (rand.Text() + rand.Text())[:39] // a letter first, so that it never needs quotes
	}
	return v.generated[ref], nil
}

// read returns a Secret with only a name if there is none.
func (v values) read(ctx context.Context, name string) (*corev1.Secret, error) {
	if v.stored[name] != nil {
		return v.stored[name], nil
	}
	s, err := v.cluster.Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		s, err = &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}}, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the Secret %s: %w", name, err)
	}
	v.stored[name] = s
	return s, nil
}
