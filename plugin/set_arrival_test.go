package plugin_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// shopDeployment returns a Deployment with the given fields in its container.
func shopDeployment(name, container string) string {
	return fmt.Sprintf(`apiVersion: apps/v1
kind: Deployment
metadata:
  name: %s
spec:
  replicas: {{ .Values.replicas | default 1 }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: main
        %s
`, name, strings.ReplaceAll(container, "\n", "\n        "))
}

// shopRepo returns a repository whose root app applies the app shop. Its chart has one Deployment, and takes its edits.
func shopRepo(t *testing.T, container, values string, more map[string]string) *remoteRepo {
	t.Helper()
	files := map[string]string{
		"apps/shop.yaml": teamApplication("shop", folderSource("shop")), "shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0, appVersion: v1}",
		"shop/templates/web.yaml": shopDeployment("web", container), "shop/values.yaml": values + "\n",
	}
	maps.Copy(files, more)
	return newRemoteRepo(t, files)
}

// The first line of an edit says what git shows of its arrival, and diff --base has the same rule for its commit.
func TestFirstLineOfAnEdit(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	type files = map[string]string
	const (
		container = "image: {{ .Values.image }}\nenvFrom: [configMapRef: {name: settings}]\nenv: {{ toJson .Values.env }}"
		more      = "shop/templates/more.yaml"
		settings  = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata:\n  LEVEL: {{ .Values.level }}\n"
		replicas  = "set replicas deployment/web 8"
	)
	digest := "@sha256:" + strings.Repeat("1a", 32)
	plain := teamApplication("shop", folderSource("shop"))
	inline := teamApplication("shop", folderSource("shop, helm: {valuesObject: {replicas: 2}}"))
	sharedKey := settings + "---\n" + shopDeployment("other", "image: a\nargs: [{{ .Values.level }}]")
	annotated := func(application, annotation string) files {
		return files{"apps/shop.yaml": strings.Replace(application, "\nspec:", "\n  annotations: {"+annotation+"}\nspec:", 1)}
	}
	updated := func(image string) files {
		return annotated(plain, "argocd-image-updater.argoproj.io/image-list: 'a="+image+"'")
	}
	const paths, quiet = "argocd.argoproj.io/manifest-generate-paths: ", "^OK.*status$"
	manual := func(application string) string {
		return strings.Replace(application, "prune: true", "enabled: false", 1)
	}
	rollingSet := func(steps, syncPolicy string) files {
		return files{"apps/shop.yaml": `{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: set, namespace: argocd}, spec: {
  strategy: {type: RollingSync, rollingSync: {steps: [` + steps + `]}},
  generators: [list: {elements: [name: shop]}], template: {metadata: {name: '{{name}}'}, spec: {project: default, syncPolicy: {` + syncPolicy + `},
  destination: {name: in-cluster, namespace: shop}, source: ` + folderSource("shop") + "}}}}"}
	}
	skippedCluster := func(name, server string) files {
		return files{"cluster.yaml": `{apiVersion: v1, kind: Secret, stringData: {name: ` + name + `, server: "` + server + `"}, metadata: {name: own,
  labels: {argocd.argoproj.io/secret-type: cluster}, annotations: {argocd.argoproj.io/skip-reconcile: "true"}}}`}
	}
	partitioned := func(replicas string) files {
		return files{more: `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {updateStrategy: {rollingUpdate: {partition: 2}},
  replicas: ` + replicas + `, selector: {matchLabels: {app: db} }, template: {metadata: {labels: {app: db} },
  spec: {containers: [{name: main, image: "{{ .Values.dbImage }}"}]} } } }`}
	}
	withField := func(old, field string) files {
		return files{"shop/templates/web.yaml": strings.Replace(shopDeployment("web", container), old, old+"\n  "+field, 1)}
	}
	for name, tc := range map[string]struct {
		files               files
		command, want, rule string
	}{
		"an autoscaler": {
			files{more: "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: load}, spec: {scaleTargetRef: {name: web}}}"},
			replicas, `^Warning: an autoscaler.*ScaledObject "load"`, "replicas-autoscaled",
		},
		"the old digest":         {nil, "set image deployment/web main=web:2" + digest, "^Warning: a new tag keeps the old digest", "image-digest-stale"},
		"Image Updater":          {updated("docker.io/library/web:>=1"), "set image deployment/web main=web:2", "^Warning: the new image can be replaced", "image-updater"},
		"that for another image": {updated("db"), "set image deployment/web main=web:2", "^OK", ""},
		"its custom resource": {
			files{"updater.yaml": "{apiVersion: a.io/v1, kind: ImageUpdater, metadata: {name: a}, spec: {applicationRefs: [{namePattern: s*, images: [imageName: web]}]}}"},
			"set image deployment/web main=web:2", "^Warning: the new image can be replaced", "image-updater",
		},
		"inline values":            {files{"apps/shop.yaml": inline}, replicas, `^OK: this changes 1 object in the app "shop"[^*]*$`, ""},
		"those without an owner":   {files{"apps/shop.yaml": inline, "root.yaml": ""}, replicas, "^Warning: .*kubectl apply -f apps/shop.yaml", "application-unapplied"},
		"an app that is not known": {files{"apps/b.yaml": teamApplication("b", folderSource("b, plugin: {}")), "b/a.txt": ""}, replicas + " --app shop", `^OK.*1 other app \(b\)`, ""},
		"an ignored field": {
			files{"apps/shop.yaml": plain + "  ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/replicas]}]\n"}, replicas, "^Warning: ignoreDifferences", "",
		},
		"one that an annotation ignores": {
			withField("name: web", "annotations: {argocd.argoproj.io/ignore-differences: 'jsonPointers: [/spec/replicas]'}"), replicas,
			"^Warning: ignoreDifferences.*you run Argo CD 3.6 .an older version, such as 3.2", "",
		},
		"no automated sync": {files{"apps/shop.yaml": manual(plain)}, replicas, "^OK.*Next.*argocd app sync shop$", "argocd app sync shop"},
		"nor in its owner": {
			files{"apps/shop.yaml": manual(inline), "zoo.yaml": manual(teamApplication("zoo", folderSource("apps"))), "root.yaml": ""},
			replicas, `^OK: this changes 1 object in the app "shop".*argocd app sync zoo shop`, "argocd app sync zoo shop",
		},
		"a set that syncs its apps": {rollingSet("{}", ""), replicas, quiet, ""},
		"one that holds them":       {rollingSet("{maxUpdate: 0}", "automated: {}"), replicas, "^OK.*Next.*argocd app sync shop$", "argocd app sync shop"},
		"one without steps":         {rollingSet("", ""), replicas, "^OK.*Next.*argocd app sync shop$", "argocd app sync shop"},
		"a skipped cluster": {
			skippedCluster("in-cluster", "https://kubernetes.default.svc"), replicas, "^Warning: this change starts no sync.*from the Secret own", "sync-not-started",
		},
		"another one":       {skippedCluster("edge", "https://edge.example.test"), replicas, quiet, ""},
		"a partition":       {partitioned("2"), "set image statefulset/db main=db:2", "^Warning: running pods.*partition: 2, so its pods are not updated", "rollout-held"},
		"one of some pods":  {partitioned("3"), "set image statefulset/db main=db:2", "^Warning: running pods.*does not reach 2 pods", "rollout-held"},
		"an assumed app":    {files{"apps/shop.yaml": ""}, replicas, "^Warning: no known Application.*status$", ""},
		"a skipped app":     {annotated(plain, "argocd.argoproj.io/skip-reconcile: 'true'"), replicas, "^Warning: this change starts no sync.*skips the app", "sync-not-started"},
		"an unwatched file": {annotated(plain, paths+"templates"), replicas, "^Warning: this change starts no sync.*--hard-refresh", "sync-not-started"},
		"a watched one":     {annotated(plain, paths+"."), replicas, quiet, ""},
		"or inline values":  {annotated(inline, paths+"templates"), replicas, quiet, ""},
		"only a hook": {
			withField("name: web", "annotations: {helm.sh/hook: pre-upgrade}"), replicas, "^Warning: this change starts no sync.*only hooks", "sync-not-started",
		},
		"a paused workload":  {withField("\nspec:", "paused: true"), "set image deployment/web main=web:2", "^Warning: running pods.*paused: true", "rollout-held"},
		"which still scales": {withField("\nspec:", "paused: true"), replicas, quiet, ""},
		"envFrom":            {files{more: settings}, "set env deployment/web LEVEL=debug", `^Warning: .*rollout restart deployment/web.*\+ level: debug`, "variables-await-restart"},
		"with a reference":   {files{more: settings}, "set env deployment/web LEVEL=$(HOST) HOST=db", `^OK.*\+ env`, ""},
		"in pods that stay": {
			files{more: settings, "shop/templates/web.yaml": withField("\nspec:", "paused: true")["shop/templates/web.yaml"]},
			"set env deployment/web LEVEL=debug", "^Warning: .*delete its pods", "variables-await-restart",
		},
		"that of two workloads": {
			files{more: settings + "---\n" + shopDeployment("other", "image: a\nenvFrom: [configMapRef: {name: settings}]")},
			"set env deployment/web LEVEL=debug", `^OK.*configmap/settings, which other workloads also read.*\+ env`, "",
		},
		"a key that two workloads share": {files{more: sharedKey}, "set env deployment/web LEVEL=debug", `^OK.*\+ env`, ""},
		"a shared key, and none for env": {
			files{more: sharedKey, "shop/templates/web.yaml": shopDeployment("web", "image: a\nenvFrom: [configMapRef: {name: settings}]")},
			"set env deployment/web LEVEL=debug", `^Warning: .*\+ level: debug`, "variables-await-restart",
		},
		"a custom resource": {
			files{more: "{apiVersion: a.io/v1, kind: Kafka, metadata: {name: bus}, spec: {broker: {replicas: 1}}}"}, "set replicas shop 8", "^OK.*pod settings: kafka/bus", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := shopRepo(t, container, "replicas: 1\nlevel: info\nenv: []\ndbImage: db:1\nimage: web:1"+digest, tc.files)
			r.expect(t, tc.command+" --write --no-commit --yes", 0, tc.want)
			r.expect(t, "diff --base HEAD --fail-on failed", 0, tc.rule)
		})
	}
}

func TestRemovalThatMayNotArrive(t *testing.T) {
	t.Parallel()
	const container, limit = "image: web\nresources: {{ toJson .Values.resources }}", "resources: {limits: {cpu: 1, memory: 1Gi}}"
	r := shopRepo(t, container, limit, map[string]string{
		"root.yaml":       strings.Replace(teamApplication("root", folderSource("apps")), "ServerSideApply", "PruneLast", 1),
		"apps/blog.yaml":  teamApplication("blog", folderSource("blog")),
		"blog/Chart.yaml": "{apiVersion: v2, name: blog, version: 1.0.0, dependencies: [{name: shop, version: 1.0.0, repository: 'file://../shop'}]}", "blog/values.yaml": "",
	})
	const remove = "set resources deployment/web --limits=cpu=0 --app blog"
	r.expect(t, remove, 0, "^OK.*apps/blog.yaml") // That place holds under both versions.
	r.expect(t, remove+" --helm 3", 0, "^OK.*blog/values.yaml")
	r.expect(t, remove+" --helm 4", 0, "^OK.*apps/blog.yaml")
	r.write(t, r.path("blog/values.yaml"), "shop: {resources: {limits: {cpu: null}}}\n")
	r.expect(t, "diff --base HEAD --fail-on warning", 1, "null-depends-on-helm")
	r.write(t, r.path("blog/values.yaml"), "")
	r.write(t, r.path("apps/shop.yaml"), teamApplication("shop", folderSource("shop, helm: {valuesObject: {resources: {limits: {cpu: null}}}}")))
	r.expect(t, "diff --base HEAD --fail-on warning", 1, "null-dropped")
}

func TestAppOnAnotherBranch(t *testing.T) {
	t.Parallel()
	onProd := strings.Replace(teamApplication("shop", folderSource("shop")), "HEAD", "prod", 1)
	r := shopRepo(t, "image: web", "replicas: 2", map[string]string{"apps/shop.yaml": onProd})
	git := gittest.Repo{Dir: r.dir}
	git.Git(t, "branch", "prod")
	r.expect(t, "why deployment/web replicas", 0, "shop tracks the branch prod, but main is checked out")
	r.expect(t, "set replicas deployment/web 2", 0, "^Warning: the app tracks another branch.*git switch prod")
	git.Git(t, "switch", "-q", "prod")
	r.expect(t, "set replicas deployment/web 3", 0, "^OK")
	git.Git(t, "switch", "-qc", "more-pods")
	r.expect(t, "set replicas deployment/web 3", 0, `^OK.*branch "prod"`)
}

func TestValuesThatSetWrites(t *testing.T) {
	t.Parallel()
	const (
		image    = "set image deployment/web main="
		threeKey = "image: {{ .Values.registry }}/{{ .Values.name }}:{{ .Values.tag }}"
		entries  = "image: web\nenv:\n{{- range $name, $rest := .Values.env }}\n- name: {{ $name }}\n{{- toYaml $rest | nindent 10 }}\n{{- end }}"
		password = "- name: DB_PASSWORD\n  value: Xk29fjq7Lm3pQw8zR4"
	)
	digest := "sha256:" + strings.Repeat("1a", 32)
	for name, tc := range map[string]struct{ container, before, command, after string }{
		"an empty tag beside a checksum": {
			"image: {{ .Values.name }}:{{ .Values.tag | default .Chart.AppVersion }}{{ with .Values.sha }}@sha256:{{ . }}{{ end }}",
			"{name: web, tag: '', sha: ''}", image + "web:v2", "{name: web, tag: 'v2', sha: ''}",
		},
		"an empty tag before a suffix": {
			"image: {{ .Values.all | default .Values.name }}:{{ .Values.tag | default .Chart.AppVersion }}{{ with .Values.flavour }}-{{ . }}{{ end }}",
			"{all: '', name: my-web, tag: '', flavour: ''}", image + "my-web:v2", "{all: '', name: my-web, tag: 'v2', flavour: ''}",
		},
		"a digest": {
			"image: {{ .Values.name }}{{ with .Values.tag }}:{{ . }}{{ end }}{{ with .Values.digest }}@{{ . }}{{ end }}",
			"{name: web, tag: 'v1', digest: ''}", image + "web@" + digest, "{name: web, tag: '', digest: '" + digest + "'}",
		},
		"no key for a digest": {threeKey, "{registry: a.test, name: web, tag: v1}", image + "a.test/web@" + digest, ""},
		"a port and no tag":   {"image: {{ .Values.name }}:{{ .Values.tag }}", "{name: web, tag: v1}", image + "a.test:5000/web", ""},
		"no registry":         {threeKey, "{registry: a.test, name: old/web, tag: v1}", image + "team/web:v2", "{registry: docker.io, name: team/web, tag: v2}"},
		"the other host of Docker Hub": {
			threeKey, "{registry: registry-1.docker.io, name: team/web, tag: v1}", "set registry shop docker.io=b.test", "{registry: b.test, name: team/web, tag: v1}",
		},
		"one key for the registry": {
			"image: {{ if .Values.repository }}{{ .Values.repository }}{{ else }}{{ .Values.registry | default `a.test` }}/web{{ end }}:v1\nargs: [{{ .Values.registry | default `a.test` }}]",
			"{registry: '', repository: ''}", "set registry shop a.test=b.test", "{registry: 'b.test', repository: ''}",
		},
		"entries that are objects": {entries, "env:\n  A:\n    value: a", "set env deployment/web A=c B=b", "env:\n  A:\n    value: c\n  B:\n    value: b"},
		"the first such entry":     {entries, "env: {}", "set env deployment/web B=b", "env:\n  B:\n    value: b"},
		"a list with a secret": {
			"image: web\nenv: {{ toJson .Values.env }}", "env:\n- name: A\n  value: a\n" + password, "set env deployment/web A- B=b", "env:\n" + password + "\n- name: B\n  value: b",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := shopRepo(t, tc.container, tc.before, nil)
			if tc.after == "" {
				r.expect(t, tc.command, 1, "^Refused")
				return
			}
			r.expect(t, tc.command+" --write --no-commit", 0, "^OK")
			r.expect(t, tc.command, 0, "changes no object")
			if got := r.read(t, "shop/values.yaml"); got != tc.after+"\n" {
				t.Errorf("got\n%swant\n%s", got, tc.after)
			}
		})
	}
	shopRepo(t, threeKey, "{}", nil).expect(t, image+"shop:feature/x", 2, "name is invalid")
}

// One key that reaches exactly the named workloads is preferred to a copy for each.
func TestSetPrefersASharedDefault(t *testing.T) {
	t.Parallel()
	const values = "defaults:\n  env:\n  - {name: TZ, value: UTC}\n"
	template := "{{ range $key, $service := .Values.services }}\n---\n" + strings.NewReplacer(".Values.replicas", "$.Values.replicas").Replace(
		shopDeployment("{{ .name | default $key }}", "image: web\nenv: {{ toJson (.env | default $.Values.defaults.env) }}")) + "{{ end }}\n"
	for services, copies := range map[string]int{
		"[name: a, name: b]": 0, "{a: {port: 1}, b: {port: 1}}": 0, "\n  a: {port: 1}\n  b: {port: 1}\n  c:\n    env:\n    - name: OWN": 1,
	} {
		r := shopRepo(t, "", values+"services: "+services, map[string]string{"shop/templates/web.yaml": template})
		r.expect(t, "set env shop ZONE=$(TZ) --write --no-commit", 0, "^OK")
		text := r.read(t, "shop/values.yaml")
		fixture.Same(t, "the lists with TZ and ZONE for "+services, []int{strings.Count(text, "UTC"), strings.Count(text, "ZONE")}, []int{1, 1 + copies})
	}
}
