package plugin_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// webAs returns a Deployment of another name, with another image.
func webAs(name, image string) string {
	return "---\n" + strings.NewReplacer("web", name, "shop:v2", image).Replace(plainWeb)
}

var imageField = regexp.MustCompile(`image"?: ?"?([^\s",\\]+)`)

// imagesIn returns the images of some objects in YAML or JSON.
func imagesIn(objects string) string {
	var images []string
	for _, match := range imageField.FindAllStringSubmatch(objects, -1) {
		images = append(images, match[1])
	}
	return strings.Join(images, " ")
}

func newRepoWithAuthor(t *testing.T, files map[string]string) (*remoteRepo, gittest.Repo) {
	t.Helper()
	r := newRemoteRepo(t, files)
	git := gittest.Repo{Dir: r.dir}
	git.Git(t, "config", "user.name", "Test")
	git.Git(t, "config", "user.email", "test@example.test")
	return r, git
}

func TestPromote(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	type files = map[string]string
	const (
		promote   = "--from staging --app prod"
		cronJob   = "---\napiVersion: batch/v1\nkind: CronJob\nmetadata: {name: report}\nspec:\n  schedule: '@daily'\n  jobTemplate: {spec: {template: {spec: %s}}}\n"
		withInit  = "{restartPolicy: Never, containers: [{name: main, image: 'report:%[1]d'}], initContainers: [{name: wait, image: 'wait:%[1]d'}]}"
		database  = "---\napiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: db}\nspec: {instances: 1, imageName: 'postgres:17.%d'}\n"
		scaledJob = "---\napiVersion: keda.sh/v1alpha1\nkind: ScaledJob\nmetadata: {name: job}\nspec:\n  jobTargetRef: {template: {spec: {containers: [{name: main, image: shop}]}}}\n"
		generated = "Xk3pQ9wLz7Rb2Nf8"
	)
	digest := "sha256:" + strings.Repeat("a", 64)
	with := previewtest.Join
	plain := func(staging, prod string) files { return files{"staging/all.yaml": staging, "prod/all.yaml": prod} }
	overlays := func(base, staging, prod string) files {
		return files{
			"base/all.yaml": base, "base/kustomization.yaml": "resources: [all.yaml]\n",
			"staging/kustomization.yaml": "namePrefix: staging-\nresources: [../base]\n" + staging, "prod/kustomization.yaml": "resources: [../base]\n" + prod,
		}
	}
	charts := func(template, staging, prod string) files {
		all := previewtest.Chart("web", "tag: '0'\n", template)
		for name, values := range map[string]string{"staging": staging, "prod": prod} {
			all["values/"+name+".yaml"] = values + "\n"
			all["apps/"+name+".yaml"] = teamApplication(name, folderSource("web, helm: {valueFiles: [/values/"+name+".yaml]}"))
		}
		return all
	}
	web := webAs("{{ .Release.Name }}-web", "shop:{{ .Values.tag }}")
	ownTag := web + webAs("{{ .Release.Name }}-job", "shop:{{ .Values.jobTag | default .Values.tag }}")
	extra := web + "{{ if .Values.bill }}\n" + webAs("bill", "bill:{{ .Values.tag }}") + "{{ end }}"
	inKustomization := func(name, values string) files {
		entry := "helmCharts: [{name: web, releaseName: " + name + ", valuesFile: values.yaml}]\n"
		return with(previewtest.Chart(name+"/charts/web", "", extra), files{name + "/kustomization.yaml": entry, name + "/values.yaml": values})
	}
	twoShops := webAs("web", "shop:1") + webAs("job", "shop:1")
	withEntry := func(web, job string) files {
		staging := files{"staging/kustomization.yaml": "resources: [all.yaml]", "staging/all.yaml": webAs("web", web) + webAs("job", job)}
		return with(overlays(twoShops, "", "images: [{name: shop, newTag: '2'}]"), staging)
	}
	// images holds those of prod afterwards. It is "" if nothing may be committed.
	for name, tc := range map[string]struct {
		files        files
		args         string
		code         int
		want, images string
	}{
		"a CronJob with an init container": {
			files: plain(fmt.Sprintf(cronJob, fmt.Sprintf(withInit, 2)), fmt.Sprintf(cronJob, fmt.Sprintf(withInit, 1))), want: "^OK", images: "report:2 wait:2",
		},
		"a custom resource": {
			files: plain(fmt.Sprintf(database, 2)+webAs("web", "shop:1"), fmt.Sprintf(database, 1)+webAs("web", "shop:1")), want: `\+ spec.imageName: "postgres:17.2"`, images: "shop:1",
		},
		"a mirror": {
			files: plain(webAs("web", "a.test:5000/shop:2"), webAs("web", "m.test:443/a/shop:1")),
			want:  "^OK.*CHECK THAT THESE IMAGES EXIST.* m.test:443/a/shop:2 staging has a.test:5000/shop:2", images: "m.test:443/a/shop:2",
		},
		"a downgrade": {files: plain(webAs("web", "shop:1.9"), webAs("web", "shop:1.10")), want: "^Warning: this downgrades 1 container to an older version.*shop:1.10 -> shop:1.9", images: "shop:1.9"},
		"containers without a partner": {
			files: plain(webAs("web", "shop:2")+webAs("mail", "mail:1"), webAs("web", "shop:1")+webAs("bill", "bill:1")),
			want:  "^OK.*SKIPPED.* prod deployment/bill main staging deployment/mail main", images: "shop:2 bill:1",
		},
		"no partner at all": {files: plain(webAs("mail", "mail:1"), webAs("web", "shop:1")), code: 1, want: "^Refused.*no container has a match in staging"},
		"only the named workload": {
			files: plain(webAs("web", "shop:2")+webAs("job", "shop:3"), twoShops), args: "deployment/web " + promote, want: "^OK", images: "shop:2 shop:1",
		},
		"a tag and a digest in an overlay": {
			files: overlays(webAs("web", "shop"), "images: [{name: shop, newTag: '2', digest: '"+digest+"'}]", ""), want: "^OK", images: "shop:2@" + digest,
		},
		"a digest in place of a tag": {
			files: overlays(webAs("web", "shop"), "images: [{name: shop, digest: '"+digest+"'}]", "images:\n- name: shop\n  newTag: '1'\n"), want: "^OK", images: "shop@" + digest,
		},
		"a tag in place of a digest": {
			files: overlays(webAs("web", "shop"), "images: [{name: shop, newTag: '2'}]", "images:\n- name: shop\n  digest: "+digest+"\n"), code: 1, want: "^Refused.*would lose its digest",
		},
		"a tag that can move": {files: plain(webAs("web", "shop:latest"), webAs("web", "shop:1")), code: 1, want: "^Refused.*mutable or placeholder"},
		"a custom resource of an unknown kind": {
			files: overlays(webAs("web", "shop")+scaledJob, "images: [{name: shop, newTag: '2'}]", "images: [{name: shop, newTag: '1'}]"),
			want:  "^OK", images: "shop:2 shop:2", //nolint:dupword // Both containers get the tag.
		},
		"a held job in a second source": {
			files: with(plain(webAs("web", "shop:2"), webAs("web", "shop:1")), files{
				"prod-jobs/all.yaml": webAs("job", "shop:0"), "apps/prod.yaml": teamApplication("prod", folderSource("prod"), folderSource("prod-jobs")),
			}), want: "^OK.*SKIPPED.*deployment/job", images: "shop:2 shop:0",
		},
		"a chart with two tags of one image": {files: charts(ownTag, "tag: '2'\njobTag: '3'", "tag: '1'\njobTag: '1'"), want: "^OK", images: "shop:2 shop:3"},
		"a chart with a key for the digest": {
			files: charts(webAs("web", "shop:{{ .Values.tag }}{{ with .Values.digest }}@{{ . }}{{ end }}"), "tag: '2'\ndigest: "+digest, "tag: '1'"), want: "^OK", images: "shop:2@" + digest,
		},
		"a source with several sources": {
			files: with(charts(web, "tag: '2'", "tag: '1'"), files{"mail/all.yaml": webAs("mail", "mail:1"), "apps/staging.yaml": teamApplication("staging",
				folderSource("mail"), folderSource("web, helm: {valueFiles: [$own/values/staging.yaml]}"), "{repoURL: '"+teamRepoURL+"', ref: own}")}),
			want: "^OK.* staging deployment/mail main", images: "shop:2",
		},
		"a chart in a kustomization": {files: with(inKustomization("staging", "tag: '2'\n"), inKustomization("prod", "tag: '1'\n")), want: "^OK", images: "shop:2"},
		"an assumed source": {
			files: with(overlays(webAs("web", "shop:1"), "", ""), files{"envs/dev/kustomization.yaml": "resources: [../../base]\nimages: [{name: shop, newTag: '2'}]\n"}),
			args:  "prod --from envs/dev", want: "^OK.*images of envs/dev were read from git.*if an Application outside git overrides them", images: "shop:2",
		},
		"several targets, and the source among them": {
			files: with(plain(webAs("web", "shop:2"), webAs("web", "shop:1")), files{"edge/all.yaml": webAs("web", "shop:0"), "apps/edge.yaml": teamApplication("edge", folderSource("edge"))}),
			args:  "--from staging --app *", want: `^OK: this changes 2 objects in 2 apps \(edge, prod\)`, images: "shop:2",
		},
		"as JSON": {
			files: plain(webAs("web", "shop:2"), webAs("web", "shop:1")), args: promote + " -o json", images: "shop:2",
			want: `"promotion": { "from": "staging", "paired": 1, "images": \[ { "app": "prod", "object": "deployment/web", "container": "main", "before": "shop:1", "after": "shop:2"`,
		},

		"an uncertain partner": {
			files: plain(webAs("a", "shop:2")+webAs("b", "shop:3"), webAs("web", "shop:1")),
			code:  1, want: "^Refused.*no clear match.*deployment/a main=shop:2, deployment/b main=shop:3",
		},
		"which --keep-going leaves out": {
			files: plain(webAs("a", "shop:2")+webAs("b", "shop:3")+webAs("db", "db:2"), webAs("web", "shop:1")+webAs("db", "db:1")),
			args:  promote + " --keep-going", code: 1, want: "^Incomplete", images: "shop:1 db:2",
		},
		"a partner without a tag":     {files: plain(webAs("web", "shop"), webAs("web", "shop:1")), code: 1, want: "^Refused.*without a valid tag"},
		"a key that sets another too": {files: charts(extra, "tag: '2'", "tag: '1'\nbill: true"), code: 1, want: `^Refused.*and the container "main" in deployment/bill need different tags`},
		"also in a kustomization": {
			files: with(inKustomization("staging", "tag: '2'\n"), inKustomization("prod", "tag: '1'\nbill: true\n")), code: 1, want: `^Refused.*and the container "main" in deployment/bill need different tags`,
		},
		"an entry that sets a container which is to stay": {
			files: withEntry("shop:3", "shop:2"), code: 1, want: `^Refused.*and the container "main" in deployment/job need different tags`,
		},
		"an entry for two tags": {
			files: withEntry("shop:3", "shop:4"), code: 1, want: `^Refused.*and the container "main" in deployment/[a-z]+ need different tags`,
		},
		"a key for two tags": {files: charts(ownTag, "tag: '2'\njobTag: '3'", "tag: '1'"), code: 1, want: "^Refused.*so they cannot have different tags"},
		"a tag that is a secret": {
			files: charts(webAs("web", "shop:{{ .Values.word }}")+"---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {token: {{ quote .Values.word }} }\n", "word: "+generated, "word: '1'"),
			code:  1, want: "^Refused.*whose tag is a secret value of staging",
		},
		"a source that does not render": {files: overlays(twoShops, "namePrefx: a", ""), code: 2, want: "^error: --from: staging: .*namePrefx"},
		"an unknown source":             {files: plain(twoShops, twoShops), args: "--from stagign --app prod", code: 2, want: `--from: no app is named "stagign".*staging`},
		"several sources":               {files: plain(twoShops, twoShops), args: "--from * --app prod", code: 2, want: "matches 3 apps"},
		"the source as the target":      {files: plain(twoShops, twoShops), args: "--from prod --app prod", code: 2, want: "prod is both the source and the target"},
		"no target":                     {files: plain(twoShops, twoShops), args: "--from staging --all", code: 2, want: "--from needs a target"},
		"a typed image":                 {files: plain(twoShops, twoShops), args: "prod main=shop:2 --from staging", code: 2, want: "--from cannot be used with CONTAINER=IMAGE"},
	} {
		t.Run(name, func(t *testing.T) {
			apps := files{"apps/staging.yaml": teamApplication("staging", folderSource("staging")), "apps/prod.yaml": teamApplication("prod", folderSource("prod"))}
			r, git := newRepoWithAuthor(t, with(apps, tc.files))
			if tc.args == "" {
				tc.args = promote
			}
			r.expect(t, "set image --write --offline "+tc.args, tc.code, tc.want)
			commits := "1\n"
			if tc.images != "" {
				commits = "2\n"
				_, objects := r.runAnyBuild(t, "render", "prod")
				fixture.Same(t, "the images", imagesIn(objects), tc.images)
			}
			fixture.Same(t, "the number of commits", git.Git(t, "rev-list", "--count", "HEAD"), commits)
			fixture.Same(t, "the uncommitted changes", git.Git(t, "status", "--porcelain"), "")
		})
	}
}

func TestPromoteFromAnotherBranch(t *testing.T) {
	t.Parallel()
	files := overlayFiles("staging", "prod")
	files["apps/staging.yaml"] = strings.Replace(files["apps/staging.yaml"], "HEAD", "next", 1)
	r, git := newRepoWithAuthor(t, files)
	r.expect(t, "set image --from staging --app prod --offline", 2, `the app "staging" deploys from the branch "next", and not from your work tree`)
	git.Git(t, "switch", "-qc", "next")
	r.expect(t, "set image --from staging --app prod --offline", 0, "Nothing to do")
}
