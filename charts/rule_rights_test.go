package charts

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
)

// excessiveRights finds rights that make a stolen token dangerous: wildcards, changing rights,
// reading all Secrets, tokens of other accounts, access to other pods.
func excessiveRights(r *release) []string {
	var faults []string
	for owner, rules := range rights(r) {
		for _, rule := range rules {
			for _, why := range excesses(rule) {
				faults = append(faults, owner+": "+why)
			}
		}
	}
	return faults
}

// rights returns the rules of each role.
func rights(r *release) map[string][]rbacv1.PolicyRule {
	found := map[string][]rbacv1.PolicyRule{}
	for _, role := range all[*rbacv1.ClusterRole](r) {
		found["ClusterRole "+role.Name] = role.Rules
	}
	for _, role := range all[*rbacv1.Role](r) {
		found["Role "+role.Name] = role.Rules
	}
	return found
}

func excesses(rule rbacv1.PolicyRule) []string {
	var faults []string
	for _, words := range [][]string{rule.APIGroups, rule.Resources, rule.Verbs, rule.NonResourceURLs} {
		if slices.ContainsFunc(words, func(word string) bool { return strings.Contains(word, "*") }) {
			faults = append(faults, fmt.Sprintf("a wildcard in %q", words))
		}
	}
	for _, verb := range []string{"escalate", "bind", "impersonate"} {
		if slices.Contains(rule.Verbs, verb) {
			faults = append(faults, "it may "+verb)
		}
	}
	if slices.Contains(rule.APIGroups, rbacv1.GroupName) {
		faults = append(faults, "it may change rights")
	}
	for _, verb := range []string{"list", "watch", "deletecollection"} {
		if slices.Contains(rule.Resources, "secrets") && slices.Contains(rule.Verbs, verb) {
			faults = append(faults, "it may "+verb+" Secrets, which shows or removes all of them")
		}
	}
	for _, resource := range rule.Resources {
		if slices.Contains([]string{"pods/exec", "pods/attach", "pods/ephemeralcontainers", "nodes/proxy"}, resource) {
			faults = append(faults, "it may get into pods: "+resource)
		}
		if resource == "serviceaccounts/token" && len(rule.ResourceNames) != 1 {
			faults = append(faults, "it may have tokens of any account")
		}
	}
	return faults
}

// Tests the rule itself, because no release of ours breaks it.
func TestExcessiveRightsAreNoticed(t *testing.T) {
	t.Parallel()
	for says, rule := range map[string]rbacv1.PolicyRule{
		"wildcard":              {APIGroups: []string{"*"}, Resources: []string{"pods"}, Verbs: []string{"get"}},
		"a wildcard in [\"*\"]": {APIGroups: []string{""}, Resources: []string{"pods"}, Verbs: []string{"*"}},
		"list Secrets":          {APIGroups: []string{""}, Resources: []string{"configmaps", "secrets"}, Verbs: []string{"get", "list"}},
		"tokens of any account": {APIGroups: []string{""}, Resources: []string{"serviceaccounts/token"}, Verbs: []string{"create"}},
		"may change rights":     {APIGroups: []string{rbacv1.GroupName}, Resources: []string{"roles"}, Verbs: []string{"create"}},
		"may impersonate":       {APIGroups: []string{""}, Resources: []string{"users"}, Verbs: []string{"impersonate"}},
		"may get into pods":     {APIGroups: []string{""}, Resources: []string{"pods/exec"}, Verbs: []string{"create"}},
	} {
		if faults := strings.Join(excesses(rule), "\n"); !strings.Contains(faults, says) {
			t.Errorf("%q is missing in: %s", says, faults)
		}
	}
}

// The operator's account has one ClusterRole and one Role. The chart binds the roles for users to
// nobody.
func TestTheOperatorIsGivenItsOwnRightsOnly(t *testing.T) {
	t.Parallel()
	r := rendered(t, install{chart: Operator, release: Operator})
	var given []string
	for _, b := range all[*rbacv1.ClusterRoleBinding](r) {
		given = append(given, b.RoleRef.Kind+" "+b.RoleRef.Name)
	}
	for _, b := range all[*rbacv1.RoleBinding](r) {
		given = append(given, b.RoleRef.Kind+" "+b.RoleRef.Name)
	}
	if want := []string{"ClusterRole noteworks-operator", "Role noteworks-operator"}; !slices.Equal(given, want) {
		t.Errorf("got %q, want %q", given, want)
	}
}

func TestAConfinedOperatorReadsNoSecretAndWritesOnlyOurKindsElsewhere(t *testing.T) {
	t.Parallel()
	r := rendered(t, install{chart: Operator, release: Operator, values: parsed(t, "namespaces={a,b}"), offline: true})
	roles := rights(r)
	for _, b := range all[*rbacv1.ClusterRoleBinding](r) {
		for _, rule := range roles["ClusterRole "+b.RoleRef.Name] {
			writes := slices.ContainsFunc(rule.Verbs, func(verb string) bool {
				return !slices.Contains([]string{"get", "list", "watch"}, verb)
			})
			ours := slices.Equal(rule.APIGroups, []string{"noteworks.dev"}) ||
				slices.Equal(rule.Resources, []string{"events"})
			if slices.Contains(rule.Resources, "secrets") || writes && !ours {
				t.Errorf("in all namespaces, it has %+v", rule)
			}
		}
	}
	var bound []string
	for _, b := range all[*rbacv1.RoleBinding](r) {
		if b.RoleRef.Kind == "ClusterRole" {
			bound = append(bound, b.Namespace)
		}
	}
	if want := []string{"a", "b", namespace}; !slices.Equal(bound, want) {
		t.Errorf("it may work in %q, want %q", bound, want)
	}
}
