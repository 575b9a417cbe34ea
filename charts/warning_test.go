package charts

import (
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
)

func TestAProbableMistakeInstallsWithAWarning(t *testing.T) {
	t.Parallel()
	const stacks = "noteworks-operator.stacks.values."
	for set, want := range map[string]string{
		"noteworks.note.settings.TRASH_RETENTON=1h":                       "note.settings.TRASH_RETENTON is no setting",
		"noteworks.gateway.settings.TRASH_RETENTION=1h":                   "TRASH_RETENTION is no setting",
		"noteworks.note.settings.TRASH_RETENTION=30d":                     "the largest unit of a duration is h",
		"noteworks-operator.settings.WORKER=1":                            "settings.WORKER is no setting",
		stacks + "user.smpt.host=x":                                       "stacks.values.user.smpt is no value",
		stacks + "user.settings.SMPT_HOST=x":                              "user.settings.SMPT_HOST is no setting",
		stacks + "postgres.image.tag=19.1":                                "names PostgreSQL 19",
		"noteworks-operator.defaults.backup.schedule=0 24 * * *":          "has 24 where 0 to 23",
		"noteworks-operator.defaults.backup.schedule=0 3 0 * *":           "has 0 where 1 to 31",
		stacks + "postgres.image=postgres:18":                             "postgres.image should be a map",
		"global.imageMirror=mirror,noteworks.postgres.mode=cloudnativepg": "cloudnativepg.imageName",

		"noteworks.note.settings.TRASH_RETENTION=1h,noteworks.user.settings.GOMAXPROCS=2": "",
		stacks + "postgres.settings.work_mem=8MB," + stacks + "note.podLabels.a=b":        "",
		"noteworks-operator.defaults.backup.schedule=*/90 3 * * 7":                        "",
	} {
		notes := rendered(t, install{chart: platform, values: parsed(t, withRegistry+set)}).notes
		if strings.Contains(notes, "WARNING") != (want != "") || !strings.Contains(notes, want) {
			t.Errorf("%s: want %q in:\n%s", set, want, notes)
		}
	}
}

func TestTheProfileDevKeepsTheAddressesOfAnIngress(t *testing.T) {
	t.Parallel()
	for file, want := range map[string]string{"values-ingress.yaml": "https ", "values-kind.yaml": "http 8080"} {
		values := parsed(t, withRegistry+"global.baseDomain=notes.test")
		for _, name := range []string{"values-dev.yaml", file} {
			more, err := common.ReadValuesFile(filepath.Join(platform, name))
			if err != nil {
				t.Fatal(err)
			}
			values = util.CoalesceTables(values, plain(t, more))
		}
		env := environment(t, rendered(t, install{chart: platform, values: values}), "noteworks-operator")
		if got := env["PUBLIC_SCHEME"] + " " + env["PUBLIC_PORT"]; got != want {
			t.Errorf("with %s, addresses have %q", file, got)
		}
	}
}

func TestPostgreSQLKeepsItsMajorVersionWithOrWithoutACluster(t *testing.T) {
	t.Parallel()
	for _, offline := range []bool{false, true} {
		with := func(set string) install { return install{values: parsed(t, set), offline: offline} }
		refused(t, with("postgres.image.tag=19.1"), "cannot open the data of 18")
		refused(t, with("postgres.majorVersion=17"), "cannot open the data of 17")
		rendered(t, with("postgres.image.tag=18.7-trixie"))
		rendered(t, with("postgres.image.tag=19.1,postgres.majorVersion=19"))
	}
}
