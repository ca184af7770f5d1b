package settingschange_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/settingschange"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// summary lists the overlaid files of a side, and its Applications with their revisions.
func summary(t *testing.T, side settingschange.Side) []string {
	t.Helper()
	lines := slices.Sorted(maps.Keys(side.Files))
	for _, application := range side.Applications {
		chart, err := application.ChartSource()
		if err != nil {
			t.Fatal(err)
		}
		lines = append(lines, application.Name()+"@"+chart.TargetRevision)
	}
	return lines
}

func TestComputedSides(t *testing.T) {
	const db, team = "harbor-harbor-otomi-db@v1", "team-red-team-ns-red@v1"
	moreMemory := spec("enabled: true", "memory: 2Gi")
	for name, tt := range map[string]struct {
		base, edits             files
		before, after           []string
		deleted, note, excepted string
	}{
		"a setting changes the managed file": {
			edits:  files{harborSettings: moreMemory},
			before: []string{harborManaged, db, team}, after: []string{harborManaged, db, team},
		},
		"an upgrade changes the charts": {
			edits:  files{layout.SettingsFile: spec("version: v2"), layout.VersionsFile: spec("specVersion: 8")},
			before: []string{harborApplication, harborManaged, db, team},
			after:  []string{harborApplication, harborManaged, "harbor-harbor-otomi-db@v2", "team-red-team-ns-red@v2"},
			note:   "hooks",
		},
		"a disabled app is deleted": {
			edits:  files{harborSettings: spec("enabled: false")},
			before: []string{db, team}, after: []string{team}, deleted: "harbor harbor-otomi-db",
		},
		"an app that is enabled again gets its overrides back": {
			base:  files{harborSettings: spec("enabled: false"), harborApplication: strings.ReplaceAll(platform(t)[harborApplication], "harbor", "other")},
			edits: files{harborSettings: moreMemory}, before: []string{team}, after: []string{harborApplication, harborManaged, db, team},
		},
		"a release that is no longer listed stays": {
			edits:  files{"env/teams/red/settings.yaml": gone},
			before: []string{db, team}, after: []string{db, team}, note: "nor deletes them: team-red/team-ns-red",
		},
		"an outdated managed file is no part of the change": {
			base: files{harborManaged: "limits: {memory: 512Mi}\n"}, edits: files{harborSettings: moreMemory},
			before: []string{harborManaged, db, team}, after: []string{harborManaged, db, team}, note: "managed files of these apps differ: harbor/harbor",
		},
		"the change can bring the computed values along": {
			edits:  files{harborSettings: moreMemory, harborManaged: "limits:\n  memory: 2Gi\n"},
			before: []string{harborManaged, db, team}, after: []string{harborManaged, db, team},
		},
		"other values in the managed file are not hidden": {
			edits:  files{harborSettings: moreMemory, harborManaged: "storage: false\n"},
			before: []string{harborManaged, db, team}, after: []string{harborManaged, db, team}, excepted: harborManaged,
		},
		"the copy of an edited raw value goes": {
			base:   files{harborSettings: spec("enabled: true", "_rawValues: {replicas: 1}"), harborCustom: "replicas: 1\nown: true\n"},
			edits:  files{harborSettings: spec("enabled: true", "_rawValues: {replicas: 2}")},
			before: []string{harborManaged, db, team}, after: []string{harborCustom, harborManaged, db, team}, note: "outdated copy",
		},
	} {
		t.Run(name, func(t *testing.T) {
			result := follow(t, platform(t).with(tt.base), tt.edits, &smallCore{})
			got := []any{summary(t, result.Base), summary(t, result.Work), deletions(result), strings.Join(paths(result.NotCompared), " ")}
			if diff := cmp.Diff([]any{tt.before, tt.after, tt.deleted, tt.excepted}, got); diff != "" {
				t.Error(diff)
			}
			notes := strings.Join(result.Notes, "\n")
			if !strings.Contains(notes, tt.note) || tt.note == "" && notes != "" {
				t.Errorf("notes: %q, want %q", notes, tt.note)
			}
		})
	}
}

func TestFollowedEditsAreMadeAgain(t *testing.T) {
	base := platform(t).with(files{
		harborSettings: spec("enabled: true", "memory: [old]"),
		harborManaged:  "limits: {memory: [old]}\n",
		harborCustom:   "limits: {memory: [old, mine]} # for the tests\n",

		"env/values/harbor/harbor/overrides.yaml": "{version: 1, follow: {limits.memory: {add: [mine]}}}\n",
	})
	result := follow(t, base, files{harborSettings: spec("enabled: true", "memory: [new]")}, &smallCore{})
	if got, want := string(result.Work.Files[harborCustom]), "limits: {memory: [new, mine]} # for the tests\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPendingMigrationsAreNotCompared(t *testing.T) {
	result := follow(t, platform(t), files{layout.SettingsFile: spec("version: v2")}, &smallCore{})
	want := []settingschange.File{{Path: layout.VersionsFile, Reason: "the upgrade to v2 also migrates the settings, and the preview does not show the effect. " +
		"See migration 8 (customFunctions: moveClaims; relocations: apps.harbor.memory) in the values-changes.yaml of apl-core"}}
	if diff := cmp.Diff(want, result.NotCompared); diff != "" {
		t.Error(diff)
	}
}

func TestOnlyTheBaseCanSelectABranch(t *testing.T) {
	onMain := files{layout.SettingsFile: spec("version: main")}
	follow(t, platform(t).with(onMain), files{harborSettings: spec("enabled: false")}, &smallCore{})
	core := &smallCore{}
	_, err := settingschange.Follow(t.Context(), change(platform(t), onMain), core)
	if err == nil || len(core.runs) > 0 {
		t.Errorf("got %v after %d runs, want a refusal before the first", err, len(core.runs))
	}
}

func TestGitSettingsComeFromTheBase(t *testing.T) {
	core := &smallCore{}
	edits := files{layout.SettingsFile: spec("version: v1", "git: {repoUrl: 'https://other.example.test/x.git'}")}
	follow(t, platform(t), edits, core)
	for _, run := range core.runs {
		settings := string(run["values-repo.yaml"])
		if !strings.Contains(settings, "repoUrl: https://git.example.test/values.git") || !strings.Contains(settings, "branch: live") {
			t.Errorf("helmfile got:\n%s", settings)
		}
	}
}

func TestFailureOfHelmfileKeepsTheDeletions(t *testing.T) {
	core := &smallCore{err: fmt.Errorf("%w: exit status 1; output:\n  in harbor.gotmpl\ncheck it", release.ErrHelmfile)}
	result := follow(t, platform(t), files{harborSettings: spec("enabled: false")}, core)
	want := []settingschange.File{{Path: harborSettings, Reason: "helmfile fails on the settings of the base (in harbor.gotmpl), with apl-core v1; " +
		"to see its output, run kubectl apl reconcile --helmfile DIR --dry-run"}}
	if diff := cmp.Diff(want, result.NotCompared); diff != "" {
		t.Error(diff)
	}
	if len(result.Deleted) != 5 {
		t.Errorf("deleted: %s", deletions(result))
	}
}

func TestHelmfileGetsTheAPIServer(t *testing.T) {
	edits := files{harborSettings: spec("enabled: true", "memory: 2Gi")}
	core := &smallCore{server: release.APIServer{IPs: []string{"192.0.2.1"}, Port: 6443}}
	follow(t, platform(t), edits, core)
	lacksAddress := func(run map[string][]byte) bool {
		return !strings.Contains(string(run["values-repo.yaml"]), "192.0.2.1")
	}
	if len(core.runs) != 2 || slices.ContainsFunc(core.runs, lacksAddress) {
		t.Errorf("helmfile got %s", core.runs)
	}

	core = &smallCore{err: fmt.Errorf("%w: in policies.gotmpl, at <$v._derived.kubeApiIps>", release.ErrHelmfile)}
	if reason := follow(t, platform(t), edits, core).NotCompared[0].Reason; !strings.HasPrefix(reason, release.NeedsAPIServer) {
		t.Errorf("without the addresses, the reason is %q", reason)
	}
}

func TestSetting(t *testing.T) {
	for name, tt := range map[string]struct {
		edits                  files
		application, key, want string
	}{
		"the edit with the same value": {
			files{harborSettings: spec("enabled: true", "database: big", "memory: 2Gi")}, "harbor-harbor", "limits.memory", harborSettings + ":5",
		},
		"the only edit that is not a raw value": {
			files{harborSettings: spec("enabled: true", "memory: 1Gi", "_rawValues: {a: b}", "database: big")}, "harbor-harbor-otomi-db", "name", harborSettings + ":6",
		},
		"the only edited file": {
			files{harborSettings: spec("enabled: true", "database: big", "memory: 2Gi")}, "harbor-harbor-otomi-db", "name", harborSettings + ":0",
		},
		"the folder of several files": {
			files{harborSettings: spec("enabled: true", "memory: 1Gi", "database: big"), "env/apps/loki.yaml": spec("a: b")}, "harbor-harbor-otomi-db", "name", "env/apps:0",
		},
		"a value that the platform does not change": {
			files{harborSettings: spec("enabled: true", "memory: 2Gi")}, "harbor-harbor", "own", ":0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			at, err := values.ParsePath(tt.key)
			if err != nil {
				t.Fatal(err)
			}
			file, line := follow(t, platform(t), tt.edits, &smallCore{}).Setting(tt.application, at)
			if got := fmt.Sprintf("%s:%d", file, line); got != tt.want {
				t.Errorf("got %s, want %s", got, tt.want)
			}
		})
	}
}

func TestScreen(t *testing.T) {
	const certificate = `"-----BEGIN CERTIFICATE-----\nMIIB+w==\n-----END CERTIFICATE-----\n"`
	for name, tt := range map[string]struct{ file, text, problem string }{
		"a line break can add a key to the helmfile": {harborSettings, spec(`enabled: "true\n    hooks: []"`), "harbor.yaml:3, the text has a line break"},
		"so can one in a key":                        {harborSettings, spec(`"a\u2028b": c`), "line break"},
		"or in a list":                               {harborSettings, spec(`a: [{b: "c\rd"}]`), "line break"},
		"or in binary form":                          {harborSettings, spec(`a: !!binary YQpi`), "line break"},
		"or below a key that is an alias":            {harborSettings, spec(`a: &a 1`, `b: {*a : "c\nd"}`), "not a string"},
		"a reference reads a file":                   {harborSettings, spec("a: ref+file://notes"), "reference"},
		"also in a raw value":                        {harborSettings, spec("_rawValues: {a: 'x ref+file://notes'}"), "reference"},
		"an escape can spell a reference":            {harborSettings, spec(`a: '"ref\x2bfile://notes"'`), "backslash"},
		"a tag can encode one":                       {harborSettings, spec(`a: '!!binary cmVm'`), "tag"},
		"a template can join one":                    {harborSettings, spec("a: +file"), "plus sign"},
		"names are templates to helmfile":            {harborSettings, spec(`a: '{{ env "HOME" }}'`), "template"},
		"a string of raw values names a file":        {"env/apps/tekton.yaml", spec("_rawValues: notes.yaml"), "must be a map"},
		"a dot moves raw values to another key":      {"env/apps/harbor.enabled.yaml", spec("_rawValues: {}"), "the name must"},
		"a team's name becomes that of releases":     {"env/teams/{{ x }}/.gitkeep", "", "DNS label"},
		"raw values can have lines and templates":    {harborSettings, spec(`_rawValues: {a: "{{ .b }}\n\\d+"}`), ""},
		"a certificate has lines":                    {harborSettings, spec("ca: " + certificate), ""},
		"a mail address can have a plus sign":        {harborSettings, spec("email: ops+tls@example.test"), ""},
		"the base is trusted":                        {"env/apps/loki.yaml", spec(`old: "a\nb"`, "new: c"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			core := &smallCore{}
			base := platform(t).with(files{"env/apps/loki.yaml": spec(`old: "a\nb"`)})
			result := follow(t, base, files{tt.file: tt.text}, core)
			if tt.problem == "" {
				if len(result.NotCompared) > 0 {
					t.Errorf("refused: %v", result.NotCompared)
				}
				return
			}
			if len(core.runs) > 0 || len(result.NotCompared) != 1 || !strings.Contains(result.NotCompared[0].Reason, tt.problem) {
				t.Errorf("got %v after %d runs, want no run and %q", result.NotCompared, len(core.runs), tt.problem)
			}
		})
	}
}
