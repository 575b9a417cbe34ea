package charts

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// withGlobal returns the stack and the operator with one global value.
func withGlobal(t *testing.T, name string, value any) []*release {
	t.Helper()
	values := map[string]any{"global": map[string]any{name: value}}
	return []*release{rendered(t, install{values: values, offline: true}), rendered(t, install{chart: Operator, release: Operator, values: values})}
}

func TestEveryContainerThatConnectsToOthersTrustsTheCompanysAuthorities(t *testing.T) {
	t.Parallel()
	var trusting []string
	releases := withGlobal(t, "trustedCAs", "company")
	for _, r := range releases {
		obey(t, r)
		for _, w := range workloads(r) {
			for _, c := range w.containers() {
				if slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool {
					return m.Name == "trusted-cas" && slices.Contains(c.Env, corev1.EnvVar{Name: "SSL_CERT_DIR", Value: m.MountPath})
				}) {
					trusting = append(trusting, component(w)+"/"+c.Name)
				}
			}
		}
	}
	slices.Sort(trusting)
	want := []string{
		"gateway/gateway", "note/migrate", "note/note", "noteworks-operator-backup/backup", "noteworks-operator/operator",
		"user/migrate", "user/user", "user/workspaces",
	}
	if !slices.Equal(trusting, want) {
		t.Errorf("got  %q\nwant %q", trusting, want)
	}
	if stacks := environment(t, releases[1], Operator)["STACK_VALUES"]; !strings.Contains(stacks, "trustedCAs: company") {
		t.Errorf("dedicated stacks get %q", stacks)
	}
}

// OpenShift refuses a pod with ids outside the range of its namespace.
func TestWithAssignedIDsNoPodNamesOne(t *testing.T) {
	t.Parallel()
	releases := withGlobal(t, "assignedIDs", true)
	for _, r := range releases {
		for _, w := range workloads(r) {
			text, err := jsonOf(w.object)
			if err != nil {
				t.Fatal(err)
			}
			for _, field := range []string{`"runAsUser"`, `"runAsGroup"`, `"fsGroup"`} {
				if strings.Contains(text, field) {
					t.Errorf("%s has %s", w, field)
				}
			}
		}
	}
	if stacks := environment(t, releases[1], Operator)["STACK_VALUES"]; !strings.Contains(stacks, "assignedIDs: true") {
		t.Errorf("dedicated stacks get %q", stacks)
	}
}

func TestWhoMayAskDNSMayAskThatOfOpenShift(t *testing.T) {
	t.Parallel()
	for _, r := range withGlobal(t, "assignedIDs", true) {
		for _, p := range policies(r) {
			open := func(port int32) bool {
				return slices.ContainsFunc(openings(p, networkingv1.PolicyTypeEgress), func(o opening) bool {
					return slices.ContainsFunc(o.ports, func(p networkingv1.NetworkPolicyPort) bool { return p.Port.IntVal == port })
				})
			}
			if open(53) != open(5353) {
				t.Errorf("%s opens port 53: %v, and 5353: %v", p.Name, open(53), open(5353))
			}
		}
	}
}

// Envoy ends each request after 15 seconds, unless its rule says otherwise.
func TestTheRouteLetsDownloadsTakeTheirTime(t *testing.T) {
	t.Parallel()
	values := map[string]any{}
	set(values, []string{"gateway", "route"}, map[string]any{"enabled": true, "parentRefs": []any{map[string]any{"name": "public"}}})
	route, found := named[*gatewayv1.HTTPRoute](rendered(t, install{values: values}), "noteworks-gateway")
	if !found {
		t.Fatal("there is no route")
	}
	for i, rule := range route.Spec.Rules {
		if rule.Timeouts == nil || *rule.Timeouts.Request != "0s" {
			t.Errorf("rule %d has a timeout", i)
		}
	}
}

func TestARouteToJaegerTellsTheAppItsAddress(t *testing.T) {
	t.Parallel()
	values := map[string]any{"jaeger": map[string]any{
		"route":         map[string]any{"enabled": true, "parentRefs": []any{map[string]any{"name": "internal"}}},
		"networkPolicy": map[string]any{"queryFrom": []any{map[string]any{"namespaceSelector": map[string]any{}}}},
	}}
	refused(t, install{values: values}, "global.tracing.jaegerUrl")

	set(values, []string{"global", "tracing", "jaegerUrl"}, "https://jaeger.example.org:8443")
	r := rendered(t, install{values: values})
	route, found := named[*gatewayv1.HTTPRoute](r, "noteworks-jaeger")
	if !found || !slices.Equal(route.Spec.Hostnames, []gatewayv1.Hostname{"jaeger.example.org"}) {
		t.Errorf("the route is %+v", route)
	}
	if got := environment(t, r, "noteworks-user")["JAEGER_URL"]; got != "https://jaeger.example.org:8443" {
		t.Errorf("JAEGER_URL is %q", got)
	}
}

func TestMonitorsAndRulesGetTheLabelThatPrometheusSelects(t *testing.T) {
	t.Parallel()
	monitoring := parsed(t, "serviceMonitor=true,prometheusRules=true,labels.release=prometheus")
	labelled := map[string]int{}
	for _, r := range withGlobal(t, "monitoring", monitoring) {
		for _, o := range r.objects {
			if o.meta().GetLabels()["release"] == "prometheus" {
				labelled[o.kind()]++
			}
		}
	}
	if labelled["PodMonitor"] != 5 || labelled["PrometheusRule"] != 2 {
		t.Errorf("the label is on %v", labelled)
	}
}

func TestASidecarAVolumeAndASettingFromASecretAlsoServeTheMigration(t *testing.T) {
	t.Parallel()
	values := parsed(t, "sidecars[0].name=proxy,extraVolumes[0].name=client,extraVolumeMounts[0].name=client,"+
		"extraVolumes[0].secret.secretName=client,"+
		"extraEnv[0].name=DATABASE_URL,extraEnv[0].valueFrom.secretKeyRef.name=own")
	r := rendered(t, install{chart: Umbrella + "/charts/note", values: values})
	if faults := slices.Concat(repeatedEnvironment(r), looseVolumes(r), unrestrictedPods(r)); len(faults) > 0 {
		t.Error(faults)
	}
	containers := one(t, r, "note").containers()
	if first := containers[0]; first.Name != "proxy" || *first.RestartPolicy != corev1.ContainerRestartPolicyAlways {
		t.Errorf("the first container is %+v", first)
	}
	for _, c := range containers[1:] {
		hasSetting := slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == "DATABASE_URL" })
		if !hasSetting || c.VolumeMounts[0].Name != "client" {
			t.Errorf("%s has %v and %v", c.Name, c.Env, c.VolumeMounts)
		}
	}
}

func TestThePolicyOpensThePortsOfURLsWithIPv6Addresses(t *testing.T) {
	t.Parallel()
	values := parsed(t, `global.nats.url=nats://[2001:db8::1]\,nats://[2001:db8::2]:4223,`+
		"files.url=s3://files?endpoint=http%3A%2F%2F%5B2001:db8::3%5D%3A9000")
	policy := policies(rendered(t, install{chart: Umbrella + "/charts/note", values: values}))[0]
	var ports []int
	for _, o := range openings(policy, networkingv1.PolicyTypeEgress) {
		ports = append(ports, o.ports[0].Port.IntValue())
	}
	for _, want := range []int{4222, 4223, 9000} {
		if !slices.Contains(ports, want) {
			t.Errorf("%d is not among %v", want, ports)
		}
	}
}
