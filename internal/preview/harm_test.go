package preview

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// harmCase is a change, with what --fail-on harm finds in it, the rules of its warnings, and the apps that were not compared.
type harmCase struct {
	base, change files
	want         string
}

func runHarmCases(t *testing.T, common files, cases map[string]harmCase) {
	t.Helper()
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			repo := previewtest.Open(t, source.Options{}, previewtest.Join(common, tc.base), tc.change)
			report, err := Run(t.Context(), repo, Request{Detector: secret.New(), Server: &apicheck.Server{}, Helm: helmversion.V4, IsHelmAssumed: true})
			fixture.Check(t, err)
			got := result.FailOn{result.Harm, string(result.NotCompared)}.Found(report)
			for _, a := range report.Apps {
				for _, f := range a.Findings {
					if f.Severity != finding.Info && !slices.Contains(got, f.Rule) {
						got = append(got, f.Rule)
					}
				}
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, " ")); diff != "" {
				t.Errorf("(-want +got):\n%s\n%+v", diff, report.Apps)
			}
		})
	}
}

// webWith returns a Deployment whose only container has some further fields.
func webWith(fields string) string {
	return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, " +
		"template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'web:1', " + fields + "}]}}}}\n"
}

func plainApp() files {
	return files{"apps.yaml": previewtest.App("web", "path: web"), "web/web.yaml": webWith("")}
}

func TestOrderOfASync(t *testing.T) {
	const (
		preSync   = "argocd.argoproj.io/hook: PreSync"
		earlyWave = "argocd.argoproj.io/sync-wave: '-1'"
	)
	job := func(annotations string) string {
		return "{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {" + annotations + "}}, spec: {template: {spec: " +
			"{restartPolicy: Never, containers: [{name: c, image: 'web:1', envFrom: [{configMapRef: {name: settings}}]}]}}}}\n"
	}
	settings := func(annotations string) string {
		return "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, annotations: {" + annotations + "}}}\n"
	}
	adding := func(ofJob, ofSettings string) files {
		return files{"web/job.yaml": job(ofJob), "web/settings.yaml": settings(ofSettings)}
	}
	runHarmCases(t, plainApp(), map[string]harmCase{
		"a hook":                     {change: adding(preSync, ""), want: "broken-reference"},
		"a hook of Helm":             {change: adding("helm.sh/hook: pre-upgrade", ""), want: "broken-reference"},
		"an early wave":              {change: adding(earlyWave, ""), want: "broken-reference"},
		"an early wave of the hooks": {change: adding(preSync+", "+earlyWave, preSync), want: "broken-reference"},
		"a wave comes after a hook":  {change: adding(preSync, earlyWave), want: "broken-reference"},
		"the same hook":              {change: adding(preSync, preSync)},
		"the same wave":              {change: adding(earlyWave, earlyWave)},
		"a hook after the sync":      {change: adding("argocd.argoproj.io/hook: PostSync", "")},
		"an earlier sync has made it": {
			base: files{"web/settings.yaml": settings("")}, change: files{"web/job.yaml": job(preSync)},
		},
	})
}

func TestOrderOfVariables(t *testing.T) {
	const host, url = "{name: HOST, value: db}", "{name: URL, value: 'tcp://$(HOST)'}"
	env := func(items ...string) files {
		return files{"web/web.yaml": webWith("env: [" + strings.Join(items, ", ") + "]")}
	}
	runHarmCases(t, plainApp(), map[string]harmCase{
		"it has worked":       {base: env(host, url), change: env(url, host), want: "broken-reference"},
		"it is new":           {base: env(host), change: env(url, host), want: "variable-order"},
		"the right order":     {base: env(host), change: env(host, url)},
		"it was wrong before": {base: env(url, host), change: env(url, host, "{name: PORT, value: '1'}")},
		"its variable goes":   {base: env(host, url), change: env(url), want: "broken-reference"},
		"it never had one":    {base: env(url), change: env(url, "{name: PORT, value: '1'}")},
		"envFrom may have it": {base: env(host, url), change: files{"web/web.yaml": webWith("env: [" + url + "], envFrom: [{secretRef: {name: db, optional: true}}]")}},
		"an escaped name":     {base: env(host), change: env("{name: URL, value: '$$(HOST)'}", host)},
	})
}

func TestLimitRanges(t *testing.T) {
	limits := func(namespace, fields string) string {
		return "{apiVersion: v1, kind: LimitRange, metadata: {name: bounds, namespace: " + namespace + "}, spec: {limits: [{type: Container, " + fields + "}]}}\n"
	}
	memory := func(field, amount string) files {
		return files{"web/web.yaml": webWith("resources: {" + field + ": {memory: " + amount + "}}")}
	}
	common := previewtest.Join(plainApp(), memory("limits", "512Mi"), files{
		"policy.yaml": previewtest.App("policy", "path: policy"), "policy/limits.yaml": limits("shop", "max: {memory: 1Gi}"),
	})
	runHarmCases(t, common, map[string]harmCase{
		"above the maximum": {change: memory("limits", "2Gi"), want: "limit-range"},
		"at the maximum":    {change: memory("limits", "1Gi")},
		"a request above the default limit": {
			base: files{"policy/limits.yaml": limits("shop", "default: {memory: 1Gi}")}, change: memory("requests", "2Gi"), want: "limit-range",
		},
		"another app lowers the maximum": {change: files{"policy/limits.yaml": limits("shop", "max: {memory: 256Mi}")}, want: "limit-range"},
		"both rise together":             {change: previewtest.Join(memory("limits", "2Gi"), files{"policy/limits.yaml": limits("shop", "max: {memory: 2Gi}")})},
		"another namespace":              {base: files{"policy/limits.yaml": limits("blog", "max: {memory: 1Gi}")}, change: memory("limits", "2Gi")},
	})
}

func TestTargetPorts(t *testing.T) {
	ports := func(ofContainer, target string) files {
		return files{
			"web/web.yaml":     webWith("ports: [{name: http, containerPort: " + ofContainer + "}]"),
			"web/service.yaml": "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: " + target + "}]}}\n",
		}
	}
	runHarmCases(t, plainApp(), map[string]harmCase{
		"only the container moves":  {base: ports("8080", "8080"), change: ports("9090", "8080"), want: "target-port"},
		"only the Service moves":    {base: ports("8080", "8080"), change: ports("8080", "9090"), want: "target-port"},
		"both move":                 {base: ports("8080", "8080"), change: ports("9090", "9090")},
		"a named port":              {base: ports("8080", "http"), change: ports("9090", "http")},
		"the port was not declared": {base: ports("8080", "3000"), change: ports("9090", "3000")},
	})
}

func TestSecondAppForAnObject(t *testing.T) {
	common := previewtest.Join(plainApp(), files{"blog.yaml": previewtest.App("blog", "path: blog"), "blog/all.yaml": previewtest.ConfigMap("settings", "1")})
	adding := func(size string) files { return files{"web/settings.yaml": previewtest.ConfigMap("settings", size)} }
	chartElsewhere := func(metadata string) files {
		application := strings.Replace(previewtest.App("blog", "path: chart"), "namespace: shop", "namespace: blog", 1)
		return previewtest.Join(previewtest.Chart("chart", "{}", "{apiVersion: v1, kind: ConfigMap, metadata: "+metadata+"}"), files{"blog.yaml": application})
	}
	runHarmCases(t, common, map[string]harmCase{
		"other content":    {change: adding("2"), want: "object-conflict"},
		"the same content": {change: adding("1")},
		"it moves":         {change: previewtest.Join(adding("2"), files{"blog/all.yaml": previewtest.ConfigMap("other", "1")})},
		"both had it":      {base: adding("2"), change: adding("3"), want: "object-shared"},
		"a chart of another namespace has it": {
			base: previewtest.Join(adding("2"), chartElsewhere("{name: settings, namespace: shop}")), change: adding("3"), want: "object-shared",
		},
		"that chart has it in its own namespace": {
			base: previewtest.Join(adding("2"), chartElsewhere("{name: settings, labels: {for: shop}}")), change: adding("3"),
		},
	})
}

func TestRandomPasswords(t *testing.T) {
	const template = "{{ if .Values.key }}{apiVersion: v1, kind: Secret, metadata: {name: login, labels: {size: '{{ .Values.size }}'}}, " +
		"data: { {{ .Values.key }}: {{ randAlphaNum 24 | b64enc }} }}{{ end }}\n---\n"
	common := previewtest.Join(previewtest.Chart("web", "{}", template+previewtest.ConfigMap("web", "1")), files{"apps.yaml": previewtest.App("web", "path: web")})
	password := files{"web/values.yaml": "key: password"}
	const keeps = "  ignoreDifferences: [{kind: Secret, jsonPointers: [/data]}]\n  syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}\n"
	runHarmCases(t, common, map[string]harmCase{
		"a new password":     {change: password, want: "password-random"},
		"a new app with one": {base: password, change: files{"blog.yaml": strings.Replace(previewtest.App("blog", "path: web"), "shop", "blog", 1)}, want: "password-random"},
		"an old password":    {base: password, change: files{"web/values.yaml": "{key: password, size: 1}"}},
		"a certificate":      {change: files{"web/values.yaml": "key: tls.crt"}},
		"Argo CD keeps it":   {base: files{"apps.yaml": previewtest.App("web", "path: web") + keeps}, change: password},
	})
}

// Only Helm 4 reads the second document of a value file. An assumed version counts as not compared.
func TestVersionOfHelm(t *testing.T) {
	const claim = "{{ if .Values.keep }}{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, " +
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}{{ end }}\n---\n"
	common := previewtest.Join(previewtest.Chart("web", "keep: true", claim+previewtest.ConfigMap("web", "1")), files{
		"apps.yaml": previewtest.App("web", "path: web, helm: {valueFiles: [/prod.txt]}"), "prod.txt": "keep: true\n",
	})
	deploying := func(version string) files {
		return files{
			"argocd.yaml":        previewtest.App("argocd", "path: argocd"),
			"argocd/server.yaml": strings.NewReplacer("web:1", "example.test/argoproj/argocd:"+version, "web", "argocd-repo-server").Replace(webWith("")),
		}
	}
	lostWith4, lostWith3 := files{"prod.txt": "keep: true\n---\nkeep: false\n"}, files{"prod.txt": "keep: false\n---\nkeep: true\n"}
	runHarmCases(t, common, map[string]harmCase{
		"Helm 4 is worse":         {change: lostWith4, want: "data-loss not-compared"},
		"Helm 3 is worse":         {change: lostWith3, want: "data-loss not-compared"},
		"git deploys Argo CD 3.4": {base: deploying("v3.4.3"), change: lostWith4},
		"git deploys Argo CD 3.5": {base: deploying("v3.5.13"), change: lostWith3},
		"an upgrade to Helm 4":    {base: previewtest.Join(deploying("v3.4.3"), lostWith4), change: deploying("v3.5.13"), want: "data-loss"},
		"a downgrade to Helm 3":   {base: previewtest.Join(deploying("v3.5.13"), lostWith3), change: deploying("v3.4.3"), want: "data-loss"},
		"an upgrade within 3.4":   {base: previewtest.Join(deploying("v3.4.3"), lostWith4), change: deploying("v3.4.4")},
	})
}

func TestSetForPullRequests(t *testing.T) {
	const set = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: previews}
spec:
  goTemplate: true
  generators:
  - matrix: {generators: [{list: {elements: [{app: web}]}}, {pullRequest: {github: {owner: team, repo: web}}}]}
  template:
    metadata: {name: '{{ .app }}-{{ .number }}'}
    spec:
      project: default
      destination: {name: in-cluster, namespace: 'pr-{{ .number }}'}
      source: {repoURL: "` + previewtest.URL + `", path: '{{ .app }}'}
`
	common := previewtest.Join(plainApp(), files{
		"set.yaml": set, "blog.yaml": previewtest.App("blog", "path: blog"), "blog/all.yaml": previewtest.ConfigMap("blog", "1"),
	})
	runHarmCases(t, common, map[string]harmCase{
		"a folder of its list": {change: files{"web/web.yaml": webWith("args: [a]")}, want: "not-compared"},
		"another folder":       {change: files{"blog/all.yaml": previewtest.ConfigMap("blog", "2")}},
	})
}

func TestAssumedJsonnet(t *testing.T) {
	const login = "{apiVersion: 'v1', kind: 'Secret', metadata: {name: 'login'}, data: {password: password}}"
	runHarmCases(t, plainApp(), map[string]harmCase{
		"a fixed value": {change: files{"db/main.jsonnet": "local password = 'xxx';\n" + login}, want: "refused not-compared"},
		"an argument":   {change: files{"db/main.jsonnet": "function(password='xxx')\n" + login}, want: "object-suspect not-compared"},
	})
}

func TestFolderThatNoAppReads(t *testing.T) {
	const namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: tools}}\n"
	removing := func(file, want string) harmCase {
		return harmCase{base: files{file: namespace}, change: files{file: previewtest.Removed}, want: want}
	}
	runHarmCases(t, plainApp(), map[string]harmCase{
		"an app outside git may have it": removing("tools/all.yaml", "data-loss not-compared"),
		"Flux has it":                    removing("flux-system/gotk-components.yaml", ""),
	})
}
