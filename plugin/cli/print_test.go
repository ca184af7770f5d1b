package cli_test

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/move/rollback"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// lines joins lines of text.
func lines(list ...string) string { return strings.Join(list, "\n") + "\n" }

// many returns team apps.
func many(n int) (apps []migrate.App) {
	for i := range n {
		apps = append(apps, migrate.App{App: fmt.Sprintf("team-%d/a", i), Action: migrate.Skipped, Reason: fmt.Sprintf("team app: deploys to namespace team-%d", i)})
	}
	return apps
}

func paths(n int) (list []string) {
	for i := range n {
		list = append(list, fmt.Sprintf("path%d", i))
	}
	return list
}

func introduced(n int) (list []migrate.Introduced) {
	for _, path := range paths(n) {
		list = append(list, migrate.Introduced{Path: path, Value: "1", Effect: migrate.Accepted})
	}
	return list
}

func introducedText(n int, app string) (list []string) {
	for _, path := range paths(n) {
		list = append(list, app+"introduced (accepted): "+path+": 1")
	}
	return list
}

func alike(n int, severity finding.Severity) (list []finding.Finding) {
	for _, path := range paths(n) {
		list = append(list, finding.Finding{Rule: "r", Severity: severity, Message: path, Next: "look"})
	}
	return list
}

func TestPlanAsTable(t *testing.T) {
	const (
		none    = "No app to move."
		stopped = "The preflight failed. Otherwise: " + none
		restore = `  After the move, a restore of the platform needs one more step; see "Restore a platform" in the manual.`
		basis   = "\nBASIS\n  Root app: . \n  Proof (--verify=, Helm ): 0 equal, 0 different, 0 unproven.\n" + restore
	)
	places := func(n int) string { return "    " + strings.Join(paths(n), "\n    ") }
	cases := map[string]struct {
		reason string
		format cli.Format
		style  cli.Style
		plan   migrate.Plan
		want   string
	}{
		"Nothing": {
			reason: "a plan without Applications has no table",
			want:   lines(none),
		},
		"Order": {
			reason: "what needs action comes first; within an action the plan's order stays",
			format: cli.Wide,
			plan: migrate.Plan{Apps: []migrate.App{
				{App: "a/blocked", Action: migrate.Blocked, Reason: "why"},
				{App: "b/skipped", Action: migrate.Skipped, Reason: "why"},
				{App: "c/migrate", Action: migrate.Migrate, Reason: "why", Custom: []string{"a", "b"}},
				{App: "d/unchanged", Action: migrate.Unchanged, Reason: "why"},
				{Application: "gitops-global", Action: migrate.Skipped, Reason: "why"},
			}},
			want: lines(
				none, "",
				"APP               ACTION      DETAILS",
				"a/blocked         blocked     why",
				"c/migrate         migrate     why; custom: a, b",
				"d/unchanged       unchanged   why",
				"b/skipped         skipped     why",
				"(gitops-global)   skipped     why",
				basis,
			),
		},
		"Findings": {
			reason: "a finding shows as much of its place as is known, and the rule by which it is looked up",
			format: cli.Wide,
			plan: migrate.Plan{Apps: []migrate.App{{App: "a/b", Action: migrate.Blocked, Reason: "why", Findings: []finding.Finding{
				{Rule: "r-all", Severity: finding.Error, File: "f.yaml", Line: 3, Column: 7, Path: "a.b", Message: "all", Next: "do it"},
				{Rule: "r-line", Severity: finding.Warning, File: "f.yaml", Line: 3, Message: "line"},
				{Rule: "r-file", Severity: finding.Info, File: "f.yaml", Column: 7, Message: "file"},
				{Rule: "r-path", Severity: finding.Info, Path: "a.b", Message: "path"},
				{Rule: "r-none", Severity: finding.Info, Message: "none"},
			}}}},
			want: lines(
				none, "",
				"BLOCKED", "a/b", "  error: a.b: all [r-all]", "    f.yaml:3:7", "    fix: do it", "",
				"APP   ACTION    DETAILS",
				"a/b   blocked   why", "",
				"WARNINGS AND NOTES", "a/b",
				"  warning: line [r-line]", "    f.yaml:3",
				"  note: file [r-file]", "    f.yaml",
				"  note: a.b: path [r-path]",
				"  note: none [r-none]",
				basis, why+"-all",
			),
		},
		"NextStep": {
			reason: "many findings in a row that ask for one step ask for it once",
			plan: migrate.Plan{Findings: []finding.Finding{
				{Rule: "r", Severity: finding.Warning, Message: "one", Next: "look"},
				{Rule: "r", Severity: finding.Warning, Message: "two", Next: "look"},
				{Rule: "r", Severity: finding.Warning, Message: "three", Next: "listen"},
				{Rule: "r", Severity: finding.Warning, Message: "four"},
			}},
			want: lines(
				none, "", "WARNINGS AND NOTES",
				"  warning: one [r]", "    fix: look",
				"  warning: two [r]", "    fix: as above",
				"  warning: three [r]", "    fix: listen",
				"  warning: four [r]", why,
			),
		},
		"Introduced": {
			reason: "an introduced key shows what managed brings, and what becomes of it",
			format: cli.Wide,
			plan: migrate.Plan{Apps: []migrate.App{{App: "a/b", Action: migrate.Blocked, Reason: "why", Introduced: []migrate.Introduced{
				{Path: "a.b", Value: `"x"`, Effect: migrate.Pinned}, {Path: "c", Value: "***", Effect: migrate.Inexpressible},
			}}}},
			want: lines(
				none, "",
				"APP   ACTION    DETAILS",
				"a/b   blocked   why", "",
				"DIFFERENCES FROM LIVE",
				`  a/b   introduced (pinned): a.b: "x"`,
				"  a/b   introduced (inexpressible): c: ***",
				basis,
			),
		},
		"Skipped": {
			reason: "what is left alone has no details",
			plan: migrate.Plan{Apps: []migrate.App{{App: "a/b", Action: migrate.Skipped, Reason: "why", Custom: []string{"a"},
				Findings: []finding.Finding{{Rule: "r", Severity: finding.Warning, Message: "m"}}}}},
			want: lines(none, "", "APP   ACTION    DETAILS", "a/b   skipped   why"),
		},
		"SkippedByReason": {
			reason: "what is left alone is counted, the most first; a reason ends where it begins to speak of one app",
			plan: migrate.Plan{Apps: append(many(10),
				migrate.App{App: "x/y", Action: migrate.Skipped, Reason: "not named"},
				migrate.App{Application: "loose", Action: migrate.Skipped, Reason: "not named"},
			)},
			want: lines(none, "", "APP       ACTION    DETAILS", "12 apps   skipped   10 team, 2 not named"),
		},
		"Wide": {
			reason: "nothing is left out", format: cli.Wide,
			plan: migrate.Plan{Apps: append(many(1),
				migrate.App{App: "a/b", Action: migrate.Migrate, Reason: "why", Custom: paths(22), Introduced: introduced(22)})},
			want: lines(
				none, "",
				"APP        ACTION    DETAILS",
				"a/b        migrate   why; custom: "+strings.Join(paths(22), ", "),
				"team-0/a   skipped   team app: deploys to namespace team-0", "",
				"DIFFERENCES FROM LIVE", strings.Join(introducedText(22, "  a/b   "), "\n"), basis,
			),
		},
		"Bounded": {
			reason: "a long list is cut short, and says by how much",
			plan:   migrate.Plan{Apps: []migrate.App{{App: "a/b", Action: migrate.Migrate, Reason: "why", Custom: paths(22), Introduced: introduced(22)}}},
			want: lines(
				none, "",
				"APP   ACTION    DETAILS",
				"a/b   migrate   custom: path0, path1, path2 and 19 more", "",
				"DIFFERENCES FROM LIVE", strings.Join(introducedText(20, "  a/b       "), "\n"), "  +2 more   (-o wide)",
			),
		},
		"BoundedFindings": {
			reason: "many findings of one rule are cut short, and counted",
			plan:   migrate.Plan{Preflight: alike(22, finding.Error), Findings: alike(22, finding.Warning)},
			want: lines(stopped, "",
				"BLOCKED", "  error: r [r]", places(5), "    and 17 more (-o wide lists them)", "    fix: look", "",
				"WARNINGS AND NOTES", "  warning: r [r]", places(5), "    and 17 more (-o wide lists them)", "    fix: look", why),
		},
		"WideFindings": {
			reason: "every error can be listed, since each has to be solved", format: cli.Wide,
			plan: migrate.Plan{Preflight: alike(22, finding.Error)},
			want: lines(stopped, "", "BLOCKED", "  error: r [r]", places(22), "    fix: look", basis, why),
		},
		"Proof": {
			reason: "equal proofs are counted; others say what differs, and what was left out",
			format: cli.Wide,
			plan: migrate.Plan{
				Helm:    "v3.0.0",
				Summary: migrate.Summary{Migrate: 3, Unchanged: 1, Blocked: 1},
				Proof: migrate.ProofInfo{Mode: migrate.VerifyManifests, ArgoCD: "v3.2.11", ArgoCDHelm: "v3.18.4", Equal: 2, Differs: 1, Unproven: 1,
					Kubernetes: &migrate.Capabilities{KubeVersion: "v1.36.4", APIVersions: []string{"a/v1", "b/v1", "c/v1", "c/v1/K"}, Source: "the cluster"}},
				Apps: []migrate.App{
					{App: "a/equal", Action: migrate.Migrate, Reason: "why", Proof: &migrate.Proof{Result: migrate.Equal, Reason: "3 objects"}},
					{App: "b/random", Action: migrate.Migrate, Reason: "why", Proof: &migrate.Proof{Result: migrate.Equal, Reason: "3 objects", Random: []string{"Secret x data.key", "Webhook y webhooks[0].ca", "Webhook y webhooks[1].ca"}, Left: "2 hooks"}},
					{App: "c/differs", Action: migrate.Blocked, Reason: "why", Proof: &migrate.Proof{Result: migrate.Differs, Reason: "1 object differs", Differences: []migrate.ProofDifference{
						{Object: "ServiceAccount x", Change: "changed", Path: "metadata.annotations.a", Before: `"1"`, After: `"2"`},
						{Object: "Service y", Change: "removed"},
						{Change: "added", Path: "a.b", After: "1"},
					}}},
					{App: "d/unproven", Action: migrate.Migrate, Reason: "why", Proof: &migrate.Proof{Result: migrate.Unproven, Reason: "no chart"},
						Findings: []finding.Finding{{Rule: "r", Severity: finding.Warning, Message: "no chart"}}},
					{App: "e/none", Action: migrate.Unchanged, Reason: "why"},
				},
			},
			want: lines(
				"3 of 5 apps can move, 1 unchanged, 1 blocked. What runs may change (2 of 3 proven equal, Helm v3.0.0).", "",
				"APP          ACTION      DETAILS",
				"c/differs    blocked     why",
				"a/equal      migrate     why",
				"b/random     migrate     why",
				"d/unproven   migrate     why",
				"e/none       unchanged   why", "",
				"DIFFERENCES FROM LIVE",
				"  b/random    not compared, random in each render: Secret x data.key, Webhook y webhooks[0].ca, Webhook y webhooks[1].ca",
				"  b/random    not compared: 2 hooks",
				`  c/differs   changed ServiceAccount x metadata.annotations.a: "1" -> "2"`,
				"  c/differs   removed Service y",
				"  c/differs   added a.b: 1", "",
				"WARNINGS AND NOTES", "d/unproven", "  warning: no chart [r]", "",
				"BASIS", "  Root app: . ",
				"  Proof (--verify=manifests, Helm v3.0.0): 2 equal, 1 different, 1 unproven.",
				"  Rendered for Kubernetes v1.36.4 (from the cluster). API versions: a/v1, b/v1, c/v1 and 1 more.",
				"  Argo CD v3.2.11 uses Helm v3.18.4.",
				restore,
				why,
			),
		},
		"Preflight": {
			reason: "a failed preflight leads the verdict",
			plan: migrate.Plan{Preflight: []finding.Finding{
				{Rule: "r", Severity: finding.Error, Message: "stop", Next: "do it"},
				{Rule: "r", Severity: finding.Info, Message: "know"},
			}},
			want: lines(stopped, "", "BLOCKED", "  error: stop [r]", "    fix: do it", "",
				"WARNINGS AND NOTES", "  note: know [r]", why),
		},
		"Color": {
			reason: "colours change no width, and text cannot bring its own", style: cli.Style{Color: true},
			plan: migrate.Plan{Apps: []migrate.App{
				{App: "a/b", Action: migrate.Blocked, Reason: "why", Findings: []finding.Finding{{Rule: "r", Severity: finding.Error, Message: "m"}}},
				{App: "a/c", Action: migrate.Migrate, Reason: "\x1b[32mwhy"},
			}},
			want: lines(
				"\x1b[1m"+none+"\x1b[0m", "",
				"\x1b[1mBLOCKED\x1b[0m", "a/b", "  \x1b[31merror\x1b[0m: m \x1b[2m[r]\x1b[0m", "",
				"APP   ACTION    DETAILS",
				"a/c   \x1b[32mmigrate\x1b[0m   \\x1b[32mwhy", why,
			),
		},
		"RootApp": {
			reason: "-o wide names the values repo, and the root app that syncs it",
			format: cli.Wide,
			plan: migrate.Plan{
				ValuesRepo: migrate.ValuesRepo{URL: "https://git.example.test/values.git", Revision: "main", Source: "flags"},
				RootApp:    migrate.RootApp{Name: "root", Note: "It is live."},
				Helm:       "v3.0.0",
				Summary:    migrate.Summary{Applications: 1, Releases: 1, Migrate: 1, WithCustom: 1, Files: 3},
			},
			want: lines(
				"1 of 1 app can move. What runs may change (0 of 1 proven equal, Helm v3.0.0).", "",
				"BASIS",
				"  Values repo: https://git.example.test/values.git, revision main (from flags)",
				"  Root app: root. It is live.",
				"  Proof (--verify=, Helm v3.0.0): 0 equal, 0 different, 0 unproven.",
				restore,
			),
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			if err := cli.Show(&out, cmp.Or(tc.format, cli.Table), tc.style, &tc.plan, view.View.Migrate); err != nil {
				t.Fatalf("%s: %v", tc.reason, err)
			}
			if diff := gocmp.Diff(tc.want, out.String()); diff != "" {
				t.Errorf("%s: (-want +got)\n%s", tc.reason, diff)
			}
		})
	}
}

func TestDataObeysNoTerminal(t *testing.T) {
	for _, format := range []cli.Format{cli.JSON, cli.YAML} {
		var out strings.Builder
		if err := cli.PrintData(&out, format, map[string]string{"text": "a\x1b[2J\u009b2J\u0085\x7fz é"}); err != nil {
			t.Fatal(err)
		}
		if strings.ContainsFunc(out.String(), func(r rune) bool { return r < ' ' && r != '\n' || r >= 0x7f && r <= 0x9f }) || !strings.Contains(out.String(), "é") {
			t.Errorf("%s: a terminal would obey %q", format, out.String())
		}
	}
}

func TestData(t *testing.T) {
	type result struct {
		Text  string   `json:"text"`
		Long  int64    `json:"long"`
		Empty []string `json:"empty"`
	}
	value := result{Text: "a < b && yes: no", Long: 1<<62 + 1, Empty: []string{}}
	cases := map[string]struct {
		reason string
		format cli.Format
		want   string
	}{
		"JSON": {
			reason: "text stays readable: no HTML escapes; digits stay; lists are never null",
			format: cli.JSON,
			want:   lines("{", `  "text": "a < b && yes: no",`, `  "long": 4611686018427387905,`, `  "empty": []`, "}"),
		},
		"YAML": {
			reason: "the fields of the JSON, with every digit",
			format: cli.YAML,
			want:   lines("empty: []", "long: 4611686018427387905", `text: "a < b && yes: no"`),
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			if err := cli.PrintData(&out, tc.format, value); err != nil {
				t.Fatalf("%s: %v", tc.reason, err)
			}
			if diff := gocmp.Diff(tc.want, out.String()); diff != "" {
				t.Errorf("%s: (-want +got)\n%s", tc.reason, diff)
			}
		})
	}
}

type failing struct{ err error }

func (f failing) Write([]byte) (int, error) { return 0, f.err }

func TestPlanReportsAClosedStream(t *testing.T) {
	want := errors.New("closed")
	plan := &migrate.Plan{Apps: []migrate.App{{App: "a/b", Action: migrate.Blocked}}}
	for _, text := range cli.Formats() {
		if err := cli.Show(failing{want}, cli.Format(text), cli.Style{}, plan, view.View.Migrate); !errors.Is(err, want) {
			t.Errorf("%s: got %v", text, err)
		}
	}
}

// TestPlanOfManyAlike holds that a warning that every app has after a move does not hide the plan, and that nothing of it is
// lost with -o wide. Errors and accepted secrets are shown in both.
func TestPlanOfManyAlike(t *testing.T) {
	var plan migrate.Plan
	for i := range 8 {
		app := migrate.App{App: fmt.Sprintf("a/%d", i), Action: migrate.Unchanged, Reason: "why", Findings: []finding.Finding{
			{Rule: "same", Severity: finding.Warning, Message: "it is", Next: finding.Advicef("do %d", i)},
			{Rule: "secret", Severity: finding.Info, Message: "accepted"},
		}}
		if i == 7 {
			app.Action, app.Findings = migrate.Blocked, append(app.Findings, finding.Finding{Rule: "bad", Severity: finding.Error, Message: "stop"})
		}
		plan.Apps = append(plan.Apps, app)
	}
	for format, want := range map[cli.Format]struct {
		steps int
		text  string
	}{
		cli.Table: {5, "\na/0, a/1, a/2, a/3, a/4 and 3 more\n  warning: it is [same]\n"},
		cli.Wide:  {8, "\na/0, a/1, a/2, a/3, a/4, a/5, a/6, a/7\n  warning: it is [same]\n"},
	} {
		var out strings.Builder
		if err := cli.Show(&out, format, cli.Style{}, &plan, view.View.Migrate); err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{want.text, "\nBLOCKED\na/7\n  error: stop [bad]\n", "\n  note: accepted "} {
			if got := strings.Count(out.String(), "    fix: do "); got != want.steps || !strings.Contains(out.String(), text) {
				t.Errorf("%s: got %d fixes, want %d and %q:\n%s", format, got, want.steps, text, out.String())
			}
		}
	}
	if len(plan.Apps[7].Findings) != 3 {
		t.Error("printing changed the plan")
	}
}

// TestRollbackOfManyAlike holds that a shared error is printed once, and that -o wide has a row for each app.
func TestRollbackOfManyAlike(t *testing.T) {
	against := func(message string) []finding.Finding {
		return []finding.Finding{{Rule: "r", Severity: finding.Error, Message: message, Next: "end it"}}
	}
	plan := rollback.Plan{RootApp: "root", Apps: []rollback.App{
		{App: "a/one", Action: rollback.Refused, Reason: "why", Findings: against("the root app")},
		{App: "a/two", Action: rollback.Refused, Reason: "why", Findings: against("something else")},
		{App: "b/three", Action: rollback.Refused, Reason: "why", Findings: against("the root app")},
		{App: "c/four", Action: rollback.Restored, Reason: "as it was"},
	}}
	head := lines("Found 3 errors. 4 apps: 3 refused, 1 restored. Root app: root.", "",
		"a/one, b/three", "  error: the root app [r]", "    fix: end it",
		"a/two", "  error: something else [r]", "    fix: as above")
	for format, want := range map[cli.Format]string{
		cli.Table: lines(head, "APP      ACTION     MANAGER   REASON", "c/four   restored   -         as it was", why),
		cli.Wide: lines(head, "APP       ACTION     MANAGER   REASON",
			"a/one     refused    -         why", "a/two     refused    -         why",
			"b/three   refused    -         why", "c/four    restored   -         as it was", why),
	} {
		var out strings.Builder
		if err := cli.Show(&out, format, cli.Style{}, &plan, view.View.Rollback); err != nil {
			t.Fatal(err)
		}
		if out.String() != want {
			t.Errorf("%s: want:\n%s\ngot:\n%s", format, want, out.String())
		}
	}
}
