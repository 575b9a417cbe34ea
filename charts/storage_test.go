package charts

import (
	"reflect"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

const postgresChart = Umbrella + "/charts/postgres"

func TestFromThreeInstancesACommitWaitsForAReplicaUnlessTheSpecDecides(t *testing.T) {
	t.Parallel()
	for set, want := range map[string]*cnpgSynchronous{
		"instances=2":            nil,
		"instances=3":            {Method: "any", Number: 1, DataDurability: "required", FailoverQuorum: true},
		"instances=5":            {Method: "any", Number: 2, DataDurability: "required", FailoverQuorum: true},
		"spec.instances=2":       nil,
		"spec.minSyncReplicas=1": nil,
		"spec.maxSyncReplicas=0": nil,

		"spec.postgresql.synchronous.method=first": {Method: "first"},
	} {
		r := rendered(t, install{chart: postgresChart, values: parsed(t, "mode=cloudnativepg,cloudnativepg."+set)})
		spec := all[*cnpgCluster](r)[0].Spec
		if !reflect.DeepEqual(spec.PostgreSQL.Synchronous, want) || spec.PrimaryUpdateMethod != "switchover" {
			t.Errorf("%s: %+v, and updates by %q", set, spec.PostgreSQL.Synchronous, spec.PrimaryUpdateMethod)
		}
	}
}

func TestSettingsOfPostgreSQLKeepTheirValues(t *testing.T) {
	t.Parallel()
	settings := map[string]any{"temp_file_limit": 1e7, "jit": false, "log_line_prefix": `it's \`}
	r := rendered(t, install{chart: postgresChart, values: map[string]any{"settings": settings}})
	text := all[*corev1.ConfigMap](r)[0].Data["postgresql.conf"]
	for _, line := range []string{`temp_file_limit = '10000000'`, `jit = 'false'`, `log_line_prefix = 'it''s \\'`} {
		if !strings.Contains(text, line) {
			t.Errorf("%s is missing in:\n%s", line, text)
		}
	}
}

func TestAnotherSizeOfAVolumeStopsTheUpgradeWithAdvice(t *testing.T) {
	t.Parallel()
	in := install{values: parsed(t, "global.nats.replicas=3")}
	in.cluster, in.upgrade = rendered(t, in).objects, true
	in.values = parsed(t, "postgres.persistence.size=8192Mi")
	rendered(t, in)
	in.values = parsed(t, "postgres.persistence.size=1Gi")
	refused(t, in, "cannot shrink", "8Gi")
	in.values = parsed(t, "nats.persistence.size=1Ti")
	refused(t, in, "patch pvc data-noteworks-nats-2", "delete statefulset noteworks-nats --cascade=orphan")
}

// The kubelet evicts a pod whose logs and emptyDirs exceed its limit. Some nodes keep five logs of 50 MB.
func TestTheEphemeralStorageHoldsLogsAndAllEmptyDirs(t *testing.T) {
	t.Parallel()
	const noVolumes = "noteworks.nats.persistence.enabled=false,noteworks.postgres.persistence.enabled=false"
	r := rendered(t, install{chart: platform, values: parsed(t, withRegistry+noVolumes), offline: true})
	for _, w := range workloads(r) {
		need := resource.MustParse("250Mi")
		for _, v := range w.template.Spec.Volumes {
			if v.EmptyDir != nil {
				need.Add(*v.EmptyDir.SizeLimit)
			}
		}
		if limit := w.template.Spec.Containers[0].Resources.Limits.StorageEphemeral(); limit.Cmp(need) < 0 {
			t.Errorf("%s needs %s, and has %s", w, &need, limit)
		}
	}
}

func TestASinglePodReleasesTheVolumeWithFilesBeforeTheNextOneNeedsIt(t *testing.T) {
	t.Parallel()
	for replicas, want := range map[string]int{"1": 1, "2": 0} {
		values := parsed(t, "files.existingClaim=files,replicas="+replicas)
		d := all[*appsv1.Deployment](rendered(t, install{chart: Umbrella + "/charts/note", values: values}))[0]
		if got := d.Spec.Strategy.RollingUpdate.MaxUnavailable.IntValue(); got != want {
			t.Errorf("of %s pods, %d may be unavailable", replicas, got)
		}
	}
}
