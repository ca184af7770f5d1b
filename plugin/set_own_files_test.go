package plugin_test

import (
	"encoding/json"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// An edit goes to the app's own files, and get names the same place. No app applies the Application of staging here.
func TestEditGoesToOwnFiles(t *testing.T) {
	t.Parallel()
	type files = map[string]string
	const (
		overlay, ownValues = "staging/kustomization.yaml", "staging/values.yaml"
		notWritten         = "^Refused.*--file "
	)
	overlays := files{"base/web.yaml": plainWeb, "base/kustomization.yaml": "resources: [web.yaml]\n", overlay: "resources: [../base]\n"}
	chart := previewtest.Chart("web", "replicas: 2\n", strings.Replace(plainWeb, "replicas: 2", "replicas: {{ .Values.replicas }}", 1))
	ofChart := previewtest.Join(chart, files{"all.yaml": "replicas: 3\n", ownValues: "", "staging.yaml": teamApplication("staging", folderSource(
		"web, helm: {valueFiles: [/all.yaml, /staging/values.yaml]}"))})
	with := previewtest.Join
	ofMirror := func(source string) files {
		return files{"prod.yaml": teamApplication("prod", strings.Replace(folderSource(source), "://", "://mirror.", 1))}
	}
	for name, tc := range map[string]struct {
		// links holds the target of each symbolic link.
		files, links files
		// changed is the file that is written, or "".
		want, changed string
	}{
		"not a base that no other app is known to read": {files: overlays, want: "^OK.*overrides base/web.yaml:6.*--file base/web.yaml", changed: overlay},
		"nor a common value file":                       {files: ofChart, want: "^OK.*overrides all.yaml:1.*--file all.yaml", changed: ownValues},
		"nor the values of a chart in the base": {
			files: with(overlays, previewtest.Chart("base/charts/web", "", chart["web/templates/all.yaml"]), files{
				"base/web.yaml": "", "base/values.yaml": "replicas: 3\n", "base/kustomization.yaml": "helmCharts: [{name: web, valuesFile: values.yaml}]\n",
			}),
			want: "^OK", changed: overlay,
		},
		"nor a base that is linked into the overlay": {
			files: with(overlays, files{overlay: "resources: [base]\n"}), links: files{"staging/base": "../base"}, want: "^OK", changed: overlay,
		},
		"nor a base below the path": {
			files: files{
				"site/base/web.yaml": plainWeb, "site/base/kustomization.yaml": "resources: [web.yaml]\n", "site/kustomization.yaml": "resources: [base]\n",
				"staging.yaml": teamApplication("staging", folderSource("site")),
			},
			want: "^OK.*overrides site/base/web.yaml:6", changed: "site/kustomization.yaml",
		},
		"nor a common file in a part of a folder": {
			files: files{
				"all/web.yaml": plainWeb, "all/prod.yaml": previewtest.ConfigMap("a", "a"),
				"staging.yaml": teamApplication("staging", folderSource("all, directory: {exclude: prod.yaml}")),
			},
			want: "^Refused.*file-not-own.*--file all/web.yaml",
		},
		"a second source whose path is for no environment": {
			files: files{"all/web.yaml": plainWeb, "staging/a.yaml": previewtest.ConfigMap("a", "a"), "staging.yaml": teamApplication("staging", folderSource("all"), folderSource("staging"))},
			want:  "^Refused.*file-not-own.*--file all/web.yaml",
		},
		"a folder that an Application with a typo names": {
			files: files{"staging/web.yaml": plainWeb, "prod.yaml": teamApplication("prod", folderSource("staging")) + " \tproject: a\n"}, want: notWritten + "staging/web.yaml",
		},
		"each place has its command, the likeliest first": {
			files: with(ofChart, files{"eu.yaml": "", "staging.yaml": teamApplication("staging", folderSource("web, helm: {valueFiles: [/all.yaml, /eu.yaml]}"))}),
			want:  "^Refused.*run: kubectl apl set replicas deployment/web 5 .*--file all.yaml .*--file eu.yaml .*--file staging.yaml",
		},
		"a folder that the path reaches through a link": {
			files: with(overlays, files{"staging.yaml": teamApplication("staging", folderSource("current/staging"))}), links: files{"current": "."},
			want: "^Refused.*file-not-own.*--file " + overlay,
		},
		"an Application that an overlay takes from a base": {
			files: with(chart, files{
				"staging.yaml": teamApplication("overlay", folderSource("staging")), "prod/kustomization.yaml": "resources: [web.yaml]\n",
				"prod/web.yaml": teamApplication("staging", folderSource("web, helm: {valuesObject: {replicas: 3}}")),
				overlay:         "resources: [../prod]\npatches: [{target: {name: staging}, patch: '- {op: add, path: /spec/destination/namespace, value: b}'}]\n",
			}),
			want: notWritten + "prod/web.yaml",
		},

		"an overlay that a laptop builds on": {
			files: with(overlays, files{"laptop/kustomization.yaml": "resources: [../staging]\n"}), want: "^Refused.*if nothing deploys .laptop., add it.*--file " + overlay,
		},
		"or the top folder": {files: with(overlays, files{"kustomization.yaml": "resources: [staging]\n"}), want: "^Refused.* such as /kustomization.yaml.*--file "},
		"unless that is ignored": {
			files: with(overlays, files{"kustomization.yaml": "resources: [staging]\n", ".apl.yaml": "preview: {ignore: [/kustomization.yaml]}"}), want: "^OK", changed: overlay,
		},
		"an overlay whose Application an assumed one includes too": {
			files: with(overlays, files{
				"staging.yaml": teamApplication("site", folderSource("here")), "apps/staging.yaml": teamApplication("staging", folderSource("staging")),
				"apps/kustomization.yaml": "resources: [staging.yaml]\n", "here/kustomization.yaml": "resources: [../apps]\n", "there/kustomization.yaml": "resources: [../apps]\n",
			}),
			want: "^Refused.*if nothing deploys .there., add it.*--file " + overlay,
		},
		"an overlay that a link leads to": {files: overlays, links: files{"prod": "staging"}, want: "^Refused.*if nothing deploys .prod., add it.*--file " + overlay},
		"unless the link is ignored": {
			files: with(overlays, files{".apl.yaml": "preview: {ignore: [/prod/]}"}), links: files{"prod": "staging"}, want: "^OK", changed: overlay,
		},
		"or leads to the whole repository":  {files: overlays, links: files{"docs/top": ".."}, want: "^OK", changed: overlay},
		"a value file that a link leads to": {files: ofChart, links: files{"prod/eu/shop.yaml": "../../" + ownValues}, want: notWritten + ownValues},
		"or a link to its folder":           {files: ofChart, links: files{"prod": "staging"}, want: notWritten + ownValues},
		"or a link in a chart":              {files: ofChart, links: files{"web/values-prod.yaml": "../" + ownValues}, want: notWritten + ownValues},
		"an overlay that a mirror's app has": {
			files: with(overlays, ofMirror("staging")), want: "^Warning: the edited Application has to be applied", changed: "staging.yaml",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := &remoteRepo{dir: t.TempDir(), cache: t.TempDir()}
			r.writeAll(t, with(files{"staging.yaml": teamApplication("staging", folderSource("staging"))}, tc.files))
			for link, target := range tc.links {
				fixture.Check(t, os.MkdirAll(r.path(path.Dir(link)), 0o755))
				fixture.Check(t, os.Symlink(target, r.path(link)))
			}
			commitAll(t, r.dir)
			addOrigin(t, r.dir, teamRepoURL)
			var list argoapps.List
			_, out, _ := runMain(t, "get", "staging", "-o", "json", "--repo", r.dir, "--offline")
			fixture.Check(t, json.Unmarshal([]byte(out), &list))

			code := 0
			if tc.changed == "" {
				code = 1
			}
			r.expect(t, "set replicas deployment/web 5 --app staging --write --no-commit --offline", code, tc.want)
			fixture.Same(t, "the changed files", strings.TrimSpace(gittest.Repo{Dir: r.dir}.Git(t, "diff", "--name-only")), tc.changed)
			listed := list.Items[0]
			if listed.EditFolder != "" {
				fixture.Same(t, "the file in the folder that get names", tc.changed, listed.EditFolder+"/kustomization.yaml")
			} else if tc.changed != "staging.yaml" { // get names no Application for an app without a chart.
				fixture.Same(t, "the file that get names", listed.EditFile, tc.changed)
			}
		})
	}
}

// The next sync of the other app would take the edit back.
func TestEditOfAnObjectThatAnotherAppApplies(t *testing.T) {
	t.Parallel()
	files := previewtest.Files{"a/web.yaml": plainWeb, "b/web.yaml": plainWeb}
	for _, name := range []string{"a", "b"} {
		files["apps/"+name+".yaml"] = teamApplication(name, folderSource(name+", directory: {recurse: true}"))
		files[name+"/web.yaml"] = strings.Replace(plainWeb, "name: web", "name: web\n  namespace: shop", 1)
	}
	newRemoteRepo(t, files).expect(t, "set replicas deployment/web 5 --app a --offline", 0, `^Warning.*is also applied by the app "b"`)
}

// Each root is the installation of one cluster, although their files share a folder.
func TestRootsWithTheSameApplications(t *testing.T) {
	t.Parallel()
	files := previewtest.Files{}
	for _, name := range []string{"staging", "prod"} {
		files["roots/"+name+".yaml"] = teamApplication("root-"+name, folderSource("apps/"+name))
		files["apps/"+name+"/web.yaml"] = teamApplication("web", folderSource(name))
		files[name+"/web.yaml"] = previewtest.ConfigMap("web", name)
	}
	newRemoteRepo(t, files).expect(t, "validate --fail-on warning --offline", 0, "")
}

func TestGetListsOwnFiles(t *testing.T) {
	t.Parallel()
	r := newRemoteRepo(t, previewtest.Join(previewtest.Chart("web", "", ""), previewtest.Files{
		"test/a.yaml": "", "test/b.yaml": "", "eu.yaml": "",
		"apps/test.yaml": teamApplication("test", folderSource("web, helm: {valueFiles: [/test/a.yaml, /test/b.yaml, /eu.yaml]}")),
	}))
	r.expect(t, "get -o wide --offline", 0, " test/b.yaml,test/a.yaml ")
}

// The map does not know which value files the chart of a mirror's app has. The preview says that the edit can affect that app.
func TestEditThatCanAffectAnotherAppIsRefused(t *testing.T) {
	t.Parallel()
	source := folderSource("web, helm: {valueFiles: [values-test.yaml]}")
	r := newRemoteRepo(t, previewtest.Join(previewtest.Chart("web", "size: 1\n", previewtest.ConfigMap("web", "{{ .Values.size }}")), previewtest.Files{
		"web/values-test.yaml": "size: 2\n", "apps/test.yaml": teamApplication("test", source),
		"apps/prod.yaml": teamApplication("prod", strings.Replace(source, "://", "://mirror.", 1)),
	}))
	r.expect(t, "values test --set size=3 --write --no-commit --offline", 1, "^Refused.*can also change prod.*--repo-map.*--file web/values-test.yaml")
	fixture.Same(t, "the file", r.read(t, "web/values-test.yaml"), "size: 2\n")
}

// The preview says of both sets that an edit can affect them, but only one has a path that fits the edited file.
func TestEditBesideASetThatCannotBeGenerated(t *testing.T) {
	t.Parallel()
	for path, tc := range map[string]struct {
		code int
		want string
	}{
		"envs/{{branch}}": {1, "^Refused.*can also change fleet.*--file envs/test/web.yaml"},
		"{{branch}}":      {0, "^Warning: the effect of this edit is not fully known"},
	} {
		set := strings.Replace(fleetOf(folderSource("'"+path+"'")), "{clusters: {selector: {matchLabels: {tier: edge}}}}", "{pullRequest: {}}", 1)
		r := newRemoteRepo(t, map[string]string{
			"apps/fleet.yaml": set, "apps/test.yaml": teamApplication("test", folderSource("envs/test")),
			"envs/test/kustomization.yaml": "resources: [web.yaml]\n", "envs/test/web.yaml": plainWeb,
		})
		r.expect(t, "set replicas test 5 --offline", tc.code, tc.want)
	}
}

// The advice for a lower file does not repeat a command that has a secret.
func TestAdviceForALowerFileHasNoSecret(t *testing.T) {
	t.Parallel()
	const secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: web}\nstringData: {word: {{ .Values.word }} }\n"
	r := newRemoteRepo(t, previewtest.Join(previewtest.Chart("web", "word: a\n", secret), previewtest.Files{
		".apl.yaml": "secrets: [{app: test/test, path: word, rule: secret-rendered, reason: made up}]\n",
		"all.yaml":  "word: b\n", "envs/test.yaml": "", "apps/test.yaml": teamApplication("test", folderSource("web, helm: {valueFiles: [/all.yaml, /envs/test.yaml]}")),
	}))
	r.expect(t, "values test --set word=Xk3pQ9wLz7Rb2Nf8 --offline", 0, "run the same command with --file all.yaml$")
}

// A killed run leaves its new patch and its kustomization in the work tree.
func TestPatchOfAKilledRun(t *testing.T) {
	t.Parallel()
	const edit = "set resources deployment/web --limits=memory=70Gi --app prod --offline --write"
	r, git := newRepoWithAuthor(t, overlayFiles("staging", "prod"))
	r.expect(t, edit, 0, "")
	want := git.Git(t, "rev-parse", "HEAD^{tree}")
	git.Git(t, "reset", "-q", "--soft", "HEAD~")
	r.expect(t, edit, 0, "Committed 2 files")
	fixture.Same(t, "the files", git.Git(t, "rev-parse", "HEAD^{tree}")+git.Git(t, "status", "--porcelain"), want)
}
