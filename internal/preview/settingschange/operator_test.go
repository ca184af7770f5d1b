package settingschange_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/settingschange"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func TestDisabledReleases(t *testing.T) {
	const harbor = "apl-harbor-operator apl-harbor-operator-artifacts harbor harbor-artifacts harbor-otomi-db"
	perhapsHarbor := strings.ReplaceAll(harbor, " ", "? ") + "?"
	on, off := spec("enabled: true"), spec("enabled: false")
	for name, tt := range map[string]struct {
		base, edits files
		want        string
	}{
		"an app goes with its database and its artifacts": {edits: files{harborSettings: off}, want: harbor},
		"helmfile reads the string no as false":           {edits: files{harborSettings: spec("enabled: no")}, want: harbor},
		"a second file is merged over the first":          {edits: files{"env/apps/secrets.harbor.yaml": off}, want: harbor},
		"a removed file leaves the default, which is off": {edits: files{harborSettings: gone}, want: perhapsHarbor},
		"no known operator reads apps.yaml in its place": {
			edits: files{harborSettings: gone, layout.AppsFile: "apps: {harbor: {enabled: true}}\n"}, want: perhapsHarbor,
		},
		"a later operator can read apps.yaml": {
			base:  files{harborSettings: gone, layout.AppsFile: "apps: {harbor: {enabled: true}}\n"},
			edits: files{layout.AppsFile: "apps: {harbor: {enabled: false}}\n"}, want: perhapsHarbor,
		},
		"an app that is on by default survives its file": {base: files{"env/apps/prometheus.yaml": on}, edits: files{"env/apps/prometheus.yaml": gone}},
		"an app that was off by default is not deleted":  {edits: files{"env/apps/gitea.yaml": off}},
		"an app in git was on, whatever the default":     {base: files{harborSettings: gone}, edits: files{harborSettings: off}, want: "harbor"},
		"a broken file stops the operator":               {edits: files{harborSettings: "spec: [\n"}},
		"a broken file hides no other flag":              {base: files{"env/apps/loki.yaml": "spec: [\n"}, edits: files{harborSettings: off}, want: harbor},
		"enabling deletes nothing":                       {base: files{harborSettings: off}, edits: files{harborSettings: on}},
		"a release stays while one of its flags is on": {
			base:  files{"env/apps/loki.yaml": on, "env/apps/otel.yaml": on},
			edits: files{"env/apps/loki.yaml": off}, want: "loki loki-artifacts",
		},
		"a flag can be outside env/apps": {
			base:  files{layout.SettingsFile: spec("hasExternalDNS: true")},
			edits: files{layout.SettingsFile: spec("hasExternalDNS: false")}, want: "external-dns external-dns-artifacts",
		},
		"a flag can be an item of a list": {
			base:  files{layout.AlertsFile: spec("receivers: [msteams]")},
			edits: files{layout.AlertsFile: spec("receivers: [slack]")}, want: "prometheus-msteams prometheus-msteams-artifacts",
		},
		"a team has flags of its own": {
			edits: files{"env/teams/red/settings.yaml": spec("managedMonitoring: {grafana: false, alertmanager: false}")},
			want:  "grafana-dashboards-red prometheus-red",
		},
		"the releases of a removed team stay": {edits: files{"env/teams/red/settings.yaml": gone}},
	} {
		t.Run(name, func(t *testing.T) {
			result := follow(t, platform(t).with(tt.base), tt.edits, nil)
			if diff := cmp.Diff(tt.want, deletions(result)); diff != "" {
				t.Error(diff)
			}
			if len(result.NotCompared) == 0 {
				t.Error("the edit counts as compared")
			}
		})
	}
}

func TestDeletionNamesItsSetting(t *testing.T) {
	d := follow(t, platform(t), files{harborSettings: spec("memory: 1Gi", "enabled: false")}, nil).Deleted[0]
	want := settingschange.Deletion{ID: d.ID, Why: "apps.harbor.enabled is off", File: harborSettings, Line: 4}
	if diff := cmp.Diff(want, d); diff != "" {
		t.Error(diff)
	}
}

func TestEveryChangedFileIsAccountedFor(t *testing.T) {
	const (
		notCompared = "not compared"
		explained   = "explained"
		unloaded    = "unloaded"
		ignored     = ""
	)
	for name, tt := range map[string]struct{ file, text, want string }{
		"a setting of an app":            {harborSettings, spec("enabled: true", "memory: 2Gi"), notCompared},
		"the version":                    {layout.SettingsFile, spec("version: v2"), notCompared},
		"a database":                     {"env/databases/harbor.yaml", spec("size: 1Gi"), notCompared},
		"a catalog":                      {"env/catalogs/own.yaml", spec("branch: main"), notCompared},
		"a user":                         {"env/users/ann.yaml", spec("email: ann@example.test"), notCompared},
		"any file makes a team":          {"env/teams/blue/.gitkeep", "", notCompared},
		"a second document":              {harborSettings, spec("enabled: true", "memory: 1Gi") + "---\na: b\n", notCompared},
		"comments, order and quotes":     {harborSettings, "# Ours.\nspec: {memory: '1Gi', enabled: true}\nkind: AplApp\n", explained},
		"the values of a workload":       {"env/teams/red/workloadValues/shop.yaml", "replicas: 2\n", unloaded},
		"a name that the operator omits": {"env/apps/gitea.yml", spec("enabled: true"), unloaded},
		"a text for people":              {"env/teams/red/README.md", "Red.\n", ignored},
		"a value file":                   {harborCustom, "a: b\n", ignored},
	} {
		t.Run(name, func(t *testing.T) {
			result := follow(t, platform(t), files{tt.file: tt.text}, nil)
			got := map[string][]string{notCompared: paths(result.NotCompared), explained: result.Explained, unloaded: paths(result.Unloaded)}
			want := map[string][]string{notCompared: nil, explained: nil, unloaded: nil}
			if tt.want != ignored {
				want[tt.want] = []string{tt.file}
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestOtherReposHaveNoOperator(t *testing.T) {
	base := files{"env/apps/shop.yaml": "kind: ConfigMap\n"}
	result := follow(t, base, files{"env/apps/shop.yaml": "kind: Service\n"}, &smallCore{})
	if len(result.NotCompared)+len(result.Explained)+len(result.Unloaded) > 0 {
		t.Errorf("got %+v, want nothing", result)
	}
}
