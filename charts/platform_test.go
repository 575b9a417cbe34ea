package charts

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/strvals"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
)

const (
	platform     = "noteworks-platform"
	withRegistry = "global.imageRegistry=registry.example.org/team,"
)

// parsed returns the values of helm's --set.
func parsed(t *testing.T, set string) map[string]any {
	t.Helper()
	values, err := strvals.Parse(set)
	if err != nil {
		t.Fatal(err)
	}
	return values
}

func TestEachValuesFileOfThePlatformMakesAGoodRelease(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob(platform + "/values*.yaml")
	if err != nil || len(files) < 7 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			values, err := common.ReadValuesFile(file)
			if err != nil {
				t.Fatal(err)
			}
			set(values, []string{"global", "loadedImages"}, true)
			offline := filepath.Base(file) == "values.yaml" // as install.yaml
			r := rendered(t, install{chart: platform, values: values, offline: offline})
			obey(t, r)
			if strings.Contains(r.notes, "WARNING") {
				t.Error(r.notes)
			}
		})
	}
}

func TestThePartsOfThePlatformFindEachOtherUnderAnyName(t *testing.T) {
	t.Parallel()
	values := parsed(t, withRegistry+"global.baseDomain=notes.example.org")
	r := rendered(t, install{chart: platform, release: "wiki", values: values})
	for _, c := range []struct{ deployment, setting, want string }{
		{"wiki-user", "RPC_SERVICE_ACCOUNTS", "operator=team/wiki-operator,"},
		{"wiki-note", "RPC_SERVICE_ACCOUNTS", "operator=team/wiki-operator,"},
		{"wiki-user", "BASE_DOMAIN", "notes.example.org"},
		{"wiki-operator", "BASE_DOMAIN", "notes.example.org"},
		{"wiki-operator", "OPERATOR_SERVICE_ACCOUNT", "wiki-operator"},
		{"wiki-operator", "PLATFORM_RELEASE", "wiki"},
		{"wiki-operator", "PUBLIC_SCHEME", "https"},
		{"wiki-operator", "IMAGE_REGISTRY", "registry.example.org/team"},
		{"wiki-operator", "BACKUP_STORE", "file:///backups"},
		{"wiki-operator", "STACK_VALUES", "endpoint: http://wiki-jaeger.team:4318"},
	} {
		if got := environment(t, r, c.deployment)[c.setting]; !strings.Contains(got, c.want) {
			t.Errorf("%s of %s is %q, want %q", c.setting, c.deployment, got, c.want)
		}
	}
	if _, found := named[*corev1.Secret](r, "wiki-owner-default"); found {
		t.Error("it creates a workspace")
	}
}

func TestThePlatformRefusesValuesThatWouldNotWork(t *testing.T) {
	t.Parallel()
	for set, words := range map[string]string{
		"": "global.loadedImages",
		withRegistry + "postgres.mode=cloudnativepg":                "here, it is noteworks.postgres",
		withRegistry + "domain=example.org":                         "domain is unknown",
		withRegistry + "noteworks-operator.serviceAccount.name=own": "runs as team/own",
	} {
		refused(t, install{chart: platform, values: parsed(t, set)}, words)
	}
	refused(t, install{chart: platform, release: "team-note", values: parsed(t, withRegistry)}, "choose a name")
}

func TestAReleaseIsUpgradedOnlyByItsOwnChart(t *testing.T) {
	t.Parallel()
	const size = "postgres.persistence.size=1Gi" // the other chart must not advise to grow it
	values := map[string]map[string]any{
		Umbrella: parsed(t, withRegistry+size),
		platform: parsed(t, withRegistry+"noteworks."+size),
	}
	for own, other := range map[string]string{Umbrella: platform, platform: Umbrella} {
		cluster := rendered(t, install{chart: own, values: values[own]}).objects
		rendered(t, install{chart: own, values: values[own], cluster: cluster, upgrade: true})
		refused(t, install{chart: other, values: parsed(t, withRegistry), cluster: cluster, upgrade: true},
			"this is a release of the chart "+own+",")
	}
}

func TestTheOtherChartsWarnOfImagesWithoutARegistry(t *testing.T) {
	t.Parallel()
	for _, chart := range []string{Umbrella, Operator} {
		for set, want := range map[string]bool{"": true, withRegistry: false, "global.loadedImages=true": false} {
			notes := rendered(t, install{chart: chart, values: parsed(t, set)}).notes
			if strings.Contains(notes, "WARNING") != want {
				t.Errorf("%s with %q says:\n%s", chart, set, notes)
			}
		}
	}
}

func TestLoadedImagesAreNeverPulledAndTheOthersAre(t *testing.T) {
	t.Parallel()
	r := rendered(t, install{chart: platform, values: parsed(t, "global.loadedImages=true"), offline: true})
	for _, w := range workloads(r) {
		for _, c := range w.containers() {
			if strings.HasPrefix(c.Image, "noteworks/") != (c.ImagePullPolicy == corev1.PullNever) {
				t.Errorf("%s: %s has the policy %s", w, c.Image, c.ImagePullPolicy)
			}
		}
	}
}

func TestNoChartPullsOurImagesFromDockerHub(t *testing.T) {
	t.Parallel()
	const sub = Umbrella + "/charts/"
	for _, chart := range []string{Umbrella, Operator, sub + "user", sub + "nats"} {
		for _, set := range []string{"", "global.imagePullPolicy=Always,global.imageRegistry=docker.io"} {
			for _, w := range workloads(rendered(t, install{chart: chart, values: parsed(t, set), offline: true})) {
				for _, c := range w.containers() {
					if strings.Contains(c.Image, "noteworks/") != (c.ImagePullPolicy == corev1.PullNever) {
						t.Errorf("%s with %q: %s has the policy %s", w, set, c.Image, c.ImagePullPolicy)
					}
				}
			}
		}
	}
}

func TestYourOwnDatabasesGetKeysForEncryptionToo(t *testing.T) {
	t.Parallel()
	const own = "postgres.enabled=false,user.database.existingSecret=u,note.database.existingSecret=n," +
		"note.webhooks.enabled=true"
	for _, offline := range []bool{false, true} {
		r := rendered(t, install{values: parsed(t, own), offline: offline})
		var used, created string
		for file, text := range r.files {
			if strings.HasSuffix(file, "/secrets.yaml") {
				created += text
			} else {
				used += text
			}
		}
		for setting, secret := range map[string]string{
			"SIGNING_KEYS_SECRET_FILE": "-user-signing-keys", "WEBHOOKS_SECRET_FILE": "-note-webhooks",
		} {
			if !strings.Contains(used, setting) || !strings.Contains(created, secret) {
				t.Errorf("without a cluster: %v; %s or its Secret is missing", offline, setting)
			}
		}
	}
}

func TestAJobUsesTheBackupVolumeUntilItIsBound(t *testing.T) {
	t.Parallel()
	in := install{chart: Operator, values: parsed(t, "backup.volume.size=1Gi")}
	binds := func(job *batchv1.Job) bool { return claimsVolume(job.Spec.Template.Spec) }
	first := rendered(t, in)
	if !slices.ContainsFunc(all[*batchv1.Job](first), binds) {
		t.Error("no pod uses the new claim")
	}
	all[*corev1.PersistentVolumeClaim](first)[0].Status.Phase = corev1.ClaimBound
	in.cluster = first.objects
	if slices.ContainsFunc(all[*batchv1.Job](rendered(t, in)), binds) {
		t.Error("a Job uses the bound claim")
	}
}

func TestTheUserServiceTrustsTheGlobalProxiesBesideItsOwn(t *testing.T) {
	t.Parallel()
	r := rendered(t, install{values: parsed(t, "global.trustedProxies={2600:1f14::/32}")})
	var text strings.Builder
	for file, rendering := range r.files {
		if strings.Contains(file, "/user/") {
			text.WriteString(rendering)
		}
	}
	if !strings.Contains(text.String(), "127.0.0.0/8,2600:1f14::/32") {
		t.Errorf("the user service has:\n%s", &text)
	}
}
