package charts

import (
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/http/httpproxy"
	"helm.sh/helm/v4/pkg/chart/common"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
)

const demands = `
global:
  imageRegistry: own.example.org
  imageMirror: mirror.example.org/hub
  podLabels: {cost-centre: "42"}
  podAnnotations: {example.org/scan: skip}
  nodeSelector: {pool: notes}
  tolerations: [{key: notes, operator: Exists}]
  priorityClassName: high
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: Exists}]}]
  outboundProxy: {url: "http://proxy.example.org:3128", except: [.intern.example.org]}
noteworks:
  note: {podLabels: {own: x}, nodeSelector: {disk: ssd}, tolerations: [{key: own, operator: Exists}]}
noteworks-operator:
  image: {digest: "sha256:0000000000000000000000000000000000000000000000000000000000000000"}
`

func valuesOf(t *testing.T, text string) map[string]any {
	t.Helper()
	values, err := common.ReadValues([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return plain(t, values)
}

// demanding renders the platform with its hooks, and a dedicated stack with the values that its operator got.
func demanding(t *testing.T, mode string) []*release {
	t.Helper()
	values := valuesOf(t, demands)
	set(values, []string{"noteworks", "postgres", "mode"}, mode)
	whole := rendered(t, install{chart: platform, values: values, offline: true})
	operator := environment(t, whole, "noteworks-operator")
	own := valuesOf(t, operator["STACK_VALUES"])
	set(own, []string{"global", "imageRegistry"}, operator["IMAGE_REGISTRY"])
	set(own, []string{"postgres", "mode"}, mode)
	return []*release{whole, rendered(t, install{values: own, release: "acme-nw"})}
}

func TestWhatTheClusterDemandsReachesEveryPod(t *testing.T) {
	t.Parallel()
	for _, r := range slices.Concat(demanding(t, "single"), demanding(t, "cloudnativepg")) {
		withContainers := 0
		for _, o := range r.objects {
			text, _ := json.Marshal(o.Object)
			if o.kind() != "CustomResourceDefinition" && strings.Contains(string(text), `"containers":`) {
				withContainers++
			}
		}
		if len(workloads(r)) != withContainers {
			t.Errorf("%d objects have containers, but %d are checked", withContainers, len(workloads(r)))
		}
		for _, w := range slices.Concat(workloads(r), operated(r)) {
			if lacks := unmetDemands(w); len(lacks) > 0 {
				t.Errorf("%s lacks %v", w, lacks)
			}
		}
	}
}

func unmetDemands(w workload) (lacks []string) {
	pod := w.template.Spec
	tolerates := func(t corev1.Toleration) bool { return t.Key == "notes" }
	isMirrored := func(image string) bool {
		isOwn := strings.HasPrefix(image, "own.example.org/noteworks/")
		return isOwn || strings.HasPrefix(image, "mirror.example.org/hub/")
	}
	met := map[string]bool{
		"the label":      w.template.Labels["cost-centre"] == "42",
		"the annotation": w.template.Annotations["example.org/scan"] == "skip",
		"the selector":   pod.NodeSelector["pool"] == "notes",
		"the toleration": slices.ContainsFunc(pod.Tolerations, tolerates),
		"the priority":   pod.PriorityClassName == "high",
		"the affinity":   pod.Affinity != nil && pod.Affinity.NodeAffinity != nil,
	}
	for _, c := range w.containers() {
		met["a mirror for "+c.Image] = c.Image == "" || isMirrored(c.Image) // CloudNativePG chooses its own
		met["the digest in "+c.Image] = !strings.Contains(c.Image, "/operator:")
	}
	for demand, isMet := range met {
		if !isMet {
			lacks = append(lacks, demand)
		}
	}
	return lacks
}

func TestOnlyCallsThatLeaveTheClusterUseTheProxy(t *testing.T) {
	t.Parallel()
	var proxied []string
	for _, r := range demanding(t, "single") {
		for _, w := range workloads(r) {
			env := map[string]string{}
			for _, e := range w.template.Spec.Containers[0].Env {
				env[e.Name] = e.Value
			}
			config := httpproxy.Config{
				HTTPProxy: env["HTTP_PROXY"], HTTPSProxy: env["HTTPS_PROXY"], NoProxy: env["NO_PROXY"],
			}
			uses := func(address string) bool {
				to, _ := url.Parse(address)
				proxy, _ := config.ProxyFunc()(to)
				return proxy != nil
			}
			grpcCollector := strings.Replace(env["OTEL_EXPORTER_OTLP_ENDPOINT"], "http:", "https:", 1)
			for _, inside := range []string{
				"http://noteworks-user:8082", "https://s3.infra.svc", "https://sso.intern.example.org", grpcCollector,
			} {
				if uses(inside) {
					t.Errorf("%s calls %s through the proxy", w, inside)
				}
			}
			if uses("https://s3.amazonaws.com") && open(r, w, 3128, networkingv1.PolicyTypeEgress) {
				proxied = append(proxied, w.meta().GetName())
			}
		}
	}
	slices.Sort(proxied)
	const want = "[acme-nw-note acme-nw-user noteworks-note noteworks-operator-backup noteworks-user]"
	if fmt.Sprint(proxied) != want {
		t.Errorf("%v reach the proxy, want %s", proxied, want)
	}
}

func TestBackupsReachThePortOfTheBucket(t *testing.T) {
	t.Parallel()
	values := valuesOf(t, `backup: {bucket: {url: "s3://notes?endpoint=http%3A%2F%2Frgw.ceph.svc%3A7480"}}`)
	r := rendered(t, install{chart: Operator, values: values})
	reaches := func(w workload) bool { return w.kind() == "CronJob" && open(r, w, 7480, networkingv1.PolicyTypeEgress) }
	if !slices.ContainsFunc(workloads(r), reaches) {
		t.Error("the port is closed")
	}
}
