package plugin_test

import (
	"encoding/json"
	"encoding/xml"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// fleetOf returns a set for clusters that git does not show.
func fleetOf(source string) string {
	return `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: fleet, namespace: argocd}
spec:
  generators: [{clusters: {selector: {matchLabels: {tier: edge}}}}]
  template:
    metadata: {name: 'web-{{name}}'}
    spec: {project: default, destination: {server: '{{server}}', namespace: edge}, source: ` + source + "}\n"
}

// partlyKnown returns three overlays of a base: test has an Application, edge a set without clusters, and prod neither.
func partlyKnown() map[string]string {
	files := overlayFiles("test", "edge", "prod")
	files["apps/edge.yaml"] = fleetOf(folderSource("edge"))
	delete(files, "apps/prod.yaml")
	return files
}

func TestSetInAppsThatAreNotKnown(t *testing.T) {
	t.Parallel()
	type files = map[string]string
	const image, memory = "set image deployment/web main=shop:v3", "set resources deployment/web --limits=memory=3Gi"
	job, ofBase := strings.ReplaceAll(plainWeb, "web", "job"), teamApplication("test", folderSource("base"))
	const settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata:\n  MODE: slow\n"
	inheriting := plainWeb + "        envFrom: [configMapRef: {name: settings}]\n"
	withSettings := func(other string) files {
		return files{
			"apps/test.yaml": teamApplication("test", folderSource("own")), "own/web.yaml": inheriting, "own/settings.yaml": settings,
			"elsewhere/all.yaml": other,
		}
	}
	const chart = "{repoURL: 'https://charts.example.test', chart: db, targetRevision: 1.0.0}"
	for name, tc := range map[string]struct {
		files   files
		command string
		code    int
		// changed lists the files that are written.
		want, changed string
	}{
		"known apps come first": {nil, image, 0, `OK: this changes 1 object in the app "test"`, "test/kustomization.yaml"},
		"a folder":              {nil, image + " --app prod/", 0, `^Warning: no known Application deploys "prod".*preview.ignore`, "prod/kustomization.yaml"},
		"a set":                 {nil, image + " --app fleet", 0, "^Warning: this affects all apps of the ApplicationSet fleet", "edge/kustomization.yaml"},
		"a file":                {files{"prod/kustomization.yaml": "resources: [../base]\nimages: [{name: shop, newTag: v1}]\n"}, image + " --file prod/kustomization.yaml", 0, `deploys "prod"`, "prod/kustomization.yaml"},
		"its immutable field": {
			files{"jobs/job.yaml": "{apiVersion: batch/v1, kind: Job, metadata: {name: job}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'job:v1'}]}}}}"},
			"set image job/job main=job:v2 --yes", 0, "^Warning: this edit may not sync.*if the app is deployed with the assumed settings", "jobs/job.yaml",
		},
		"a folder of manifests": {files{"jobs/job.yaml": job}, "set image deployment/job main=job:v2", 0, `deploys the manifests in "jobs"`, "jobs/job.yaml"},
		"an app of the set":     {nil, image + " --app web-oslo", 2, `no app "web-oslo" was found in git, but the ApplicationSet fleet may generate it`, ""},
		"a shared base":         {nil, memory + " --app test", 0, `^OK: this changes 1 object in the app "test"`, "test/kustomization.yaml"},
		"without an overlay":    {files{"apps/test.yaml": ofBase}, memory + " --app test", 1, "also for apps of the ApplicationSet fleet", ""},
		"with its file":         {nil, memory + " --app test --file base/web.yaml", 0, `3 apps \(fleet, prod, test\)`, "base/web.yaml"},
		"with all its apps":     {nil, memory + " --app test --app fleet --app prod", 0, "3 apps.*--file base/web.yaml", "edge/kustomization.yaml prod/kustomization.yaml test/kustomization.yaml"},
		"the way out": {
			files{"apps/test.yaml": ofBase, "test/kustomization.yaml": "resources: []", "apps/edge.yaml": "", "edge/kustomization.yaml": "resources: []"},
			memory + " --app test", 1,
			"sets this for both prod and test.*if nothing deploys .prod., add it to preview.ignore", "",
		},
		"which works": {
			files{"apps/test.yaml": ofBase, "apps/edge.yaml": "", ".apl.yaml": "preview: {ignore: [/prod/, /edge/, /test/]}"}, memory + " --app test", 0, "^OK", "base/web.yaml",
		},
		"a file that only a failing set would read": {
			files{"apps/edge.yaml": strings.Replace(fleetOf(folderSource("edge")), "{clusters: {selector: {matchLabels: {tier: edge}}}}",
				"{list: {elements: [{name: a, server: b}, {name: a, server: c}]}}", 1)},
			image + " --file edge/kustomization.yaml", 2, "could not be checked.*it generates web-a twice; correct the ApplicationSet", "",
		},
		"an override for a real cluster": {
			files{"edge/.argocd-source-web-oslo.yaml": "kustomize: {images: ['shop:v9']}"}, image + " --app fleet", 0,
			"not overridden by edge/.argocd-source-web-oslo.yaml", "edge/kustomization.yaml",
		},

		"a ConfigMap that an unknown app reads": {withSettings(inheriting), "set env deployment/web MODE=fast --app test", 0, "other workloads also read", "own/web.yaml"},
		"unless that has its own":               {withSettings(inheriting + "---\n" + settings), "set env deployment/web MODE=fast --app test", 0, "data.MODE", "own/settings.yaml"},

		"not found: a chart": {files{"apps/db.yaml": teamApplication("db", chart)}, "set replicas statefulset/db 2", 1, "cannot search 1 app .* because charts are missing", ""},
		"not found: a plugin": {
			files{"apps/db.yaml": teamApplication("db", chart), "apps/mail.yaml": teamApplication("mail", folderSource("mail, plugin: {}")), "mail/a.cue": ""},
			"set replicas deployment/mail 2", 2, "mail uses a plugin", "",
		},
		"not found: another URL": {
			files{"apps/db.yaml": teamApplication("db", chart), "apps/test.yaml": teamApplication("web", "{repoURL: 'https://old.example.test/a.git', path: test}")},
			image, 2, "pass --repo-map https://old.example.test/a.git=DIR", "",
		},
		"not found: its Application": {
			files{"apps/db.yaml": teamApplication("db", chart), "mail/values.yaml": "replicas: 1"},
			"set replicas deployment/mail 2", 2, "the Application of mail/values.yaml is not in this repository", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			all := partlyKnown()
			maps.Copy(all, tc.files)
			r := newRemoteRepo(t, all)
			r.expect(t, tc.command+" --write --no-commit --offline", tc.code, tc.want)
			fixture.Same(t, "the changed files", strings.Join(strings.Fields(gittest.Repo{Dir: r.dir}.Git(t, "diff", "--name-only")), " "), tc.changed)
		})
	}
}

// The map cannot know that a generator passes a value of one app's file on to another app. The preview shows it.
func TestEditThatChangesAnotherAppIsRefused(t *testing.T) {
	t.Parallel()
	files := previewtest.Join(previewtest.Chart("web", "size: 1\n", previewtest.ConfigMap("web", "{{ .Values.size }}")), previewtest.Files{
		"test.yaml":      "size: 2\n",
		"apps/test.yaml": teamApplication("test", folderSource("web, helm: {valueFiles: [/test.yaml]}")),
		"apps/set.yaml": strings.NewReplacer(
			"{clusters: {selector: {matchLabels: {tier: edge}}}}", "{git: {repoURL: '"+teamRepoURL+"', files: [{path: test.yaml}]}}",
			"web-{{name}}", "copy", "{{server}}", "https://kubernetes.default.svc",
		).Replace(fleetOf(folderSource("web, helm: {parameters: [{name: size, value: '{{size}}'}]}"))),
	})
	r := newRemoteRepo(t, files)
	r.expect(t, "values test --set size=3 --write --no-commit", plugin.ExitFinding, "^Refused.*would also change copy.*--file test.yaml")
	fixture.Same(t, "the file", r.read(t, "test.yaml"), "size: 2\n")
	r.expect(t, "values test --set size=3 --write --no-commit --file test.yaml", plugin.ExitDone, `2 apps \(copy, test\)`)
}

// validate --changed-since checks the apps that diff --base compares, whether their Applications are known or not.
func TestValidateAndDiffSeeTheSameApps(t *testing.T) {
	t.Parallel()
	type files = map[string]string
	for name, tc := range map[string]struct {
		change files
		want   string
		fails  bool
	}{
		"a base":                      {change: files{"base/web.yaml": strings.Replace(plainWeb, "v2", "v3", 1)}, want: "fleet prod test"},
		"the overlay of a set":        {change: files{"edge/kustomization.yaml": "resources: [../bsae]"}, want: "fleet", fails: true},
		"an overlay without an app":   {change: files{"prod/kustomization.yaml": "resources: [../bsae]"}, want: "prod", fails: true},
		"a base that breaks only one": {change: files{"base/web.yaml": strings.Replace(plainWeb, "name: web", "name: www", 1)}, want: "fleet prod test", fails: true},
		"a new folder":                {change: files{"jobs/a.yaml": previewtest.ConfigMap("a", "1")}, want: "jobs"},
		"an old error of an overlay":  {change: files{"old/kustomization.yaml": "resources: [missing.yaml] # Retired."}, want: "old"},
		"a value file without an app": {change: files{"values/prod.yaml": "size: 1"}, want: "values/prod.yaml"},
		"documentation":               {change: files{"prod/README.md": "Production."}},
	} {
		t.Run(name, func(t *testing.T) {
			all := partlyKnown()
			all["prod/kustomization.yaml"] += "replicas: [{name: web, count: 3}]\n"
			all["old/kustomization.yaml"] = "resources: [missing.yaml]"
			r := newRemoteRepo(t, all)
			r.writeAll(t, tc.change)

			var diff result.Report
			_, out, _ := runMain(t, "diff", "--base", "HEAD", "--repo", r.dir, "-o", "json")
			fixture.Check(t, json.Unmarshal([]byte(out), &diff))
			var compared []string
			for _, a := range group.Where(diff.Apps, func(a result.App) bool { return a.MayBeAffected() }) {
				compared = append(compared, a.Name)
			}
			fixture.Same(t, "the apps of diff", strings.Join(compared, " "), tc.want)

			var junit struct {
				Apps []struct {
					Name string `xml:"name,attr"`
				} `xml:"testsuite"`
			}
			code, out, _ := runMain(t, "validate", "--changed-since", "HEAD", "--repo", r.dir, "-o", "junit")
			fixture.Check(t, xml.Unmarshal([]byte(out), &junit))
			var checked []string
			for _, a := range junit.Apps {
				if a.Name != "files outside any app" {
					checked = append(checked, a.Name)
				}
			}
			if strings.Contains(out, "no known Application reads this path") {
				checked = slices.AppendSeq(checked, maps.Keys(tc.change))
			}
			slices.Sort(checked)
			fixture.Same(t, "the apps of validate", strings.Join(checked, " "), tc.want)
			fixture.Same(t, "whether validate fails", code == plugin.ExitFinding, tc.fails)
		})
	}
}

// A gate on what was not compared passes an assumed app that may be an example, and no app that only the assumption shows.
func TestGateOnAssumedApps(t *testing.T) {
	t.Parallel()
	type files = map[string]string
	newBase := files{"base/web.yaml": strings.Replace(plainWeb, "v2", "v3", 1)}
	for name, tc := range map[string]struct {
		files, change files
		fails         bool
	}{
		"a base below a local overlay":  {change: newBase},
		"the defaults below an example": {change: files{"web/values.yaml": "size: 3\n"}},
		"the local overlay itself":      {change: files{"local/kustomization.yaml": "resources: [../base]\nnamePrefix: my-\n"}, fails: true},
		"the example itself":            {change: files{"web/values-example.yaml": "size: 3\n"}, fails: true},
		"a base below a set's overlay":  {files: files{"apps/edge.yaml": fleetOf(folderSource("local"))}, change: newBase, fails: true},
		"an overlay with a remote base": {files: files{"local/kustomization.yaml": "resources: [../base, 'https://git.example.test/a.git//b']\n"}, change: newBase, fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			all := previewtest.Join(overlayFiles("test", "local"), previewtest.Chart("web", "size: 1\n", previewtest.ConfigMap("web", "{{ .Values.size }}")),
				files{"apps/local.yaml": teamApplication("web", folderSource("web")), "web/values-example.yaml": "other: 1\n"}, tc.files)
			r := newRemoteRepo(t, all)
			r.writeAll(t, tc.change)
			code, want := plugin.ExitDone, "The check passes with --fail-on=not-compared, provided that the assumptions below are correct"
			if tc.fails {
				code, want = plugin.ExitFinding, "The check fails because of --fail-on=not-compared"
			}
			r.expect(t, "diff --base HEAD --fail-on not-compared --offline", code, want)
		})
	}
}
