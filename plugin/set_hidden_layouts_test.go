package plugin_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// This file generates repositories of several environments, of which git shows only some.

// environment is one deployment of the workload web.
type environment struct {
	name string
	// app is what --app calls the environment. It is "" if the generator cannot know that.
	app string
	// Its objects are those of the overlay, or those of the chart with the value files, or those of the Application that the
	// folder of applications builds.
	overlay, applications string
	valueFiles            []string
	// sharesOverlay is true if the app is one cluster of a set, whose unknown clusters build the same overlay.
	sharesOverlay bool
}

// hiddenLayout is a generated repository.
type hiddenLayout struct {
	*rand.Rand
	files        map[string]string
	environments []environment
	// hasSetByName is true if a set has the name of its cluster in a path.
	hasSetByName bool
}

const (
	layoutKinds = 3
	webChart    = "charts/web"
	webDefaults = "image: shop:v2\nreplicas: 2\nlevel: '2'\nresources:\n  limits:\n    memory: 2Gi\nhost: web\nnodeSelector: {}\ntolerations: []\npodAnnotations: {}\n"
)

func newHiddenLayout(seed int) *hiddenLayout {
	l := &hiddenLayout{Rand: rand.New(rand.NewPCG(109, uint64(seed))), files: map[string]string{}}
	l.files["argo/other.yaml"] = teamApplication("other", folderSource("other"))
	l.files["other/settings.yaml"] = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n"
	names := []string{"staging", "prod", "dev", "edge"}[:2+l.IntN(3)]
	[]func([]string){l.addOverlays, l.addValueFiles, l.addPatchedApplications}[seed%layoutKinds](names)
	for i, e := range l.environments {
		if l.hasSetByName && e.app == e.overlay { // The set can be for that folder too, which then has its name.
			l.environments[i].app = ""
		}
	}
	return l
}

func (l *hiddenLayout) maybe() bool { return l.IntN(2) == 0 }

// addOverlays adds a base, a component, a layer for a region, and an overlay for each environment.
func (l *hiddenLayout) addOverlays(names []string) {
	l.files["base/web.yaml"] = plainWeb
	l.files["base/kustomization.yaml"] = "resources: [web.yaml]\n"
	l.files["region/kustomization.yaml"] = "resources: [../base]\n"
	l.files["part/kustomization.yaml"] = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\ncommonAnnotations: {part: '2'}\n"
	for _, dir := range []string{"base", "region", "part"} {
		addRandomLayer(l.Rand, l.files, dir)
	}
	for _, name := range names {
		e := environment{name: name, overlay: "overlays/" + name, app: "overlays/" + name}
		text := fmt.Sprintf("namespace: %s\nresources: [../../%s]\n", name, []string{"base", "region"}[l.IntN(2)])
		if l.maybe() {
			text += "components: [../../part]\n"
		}
		l.files[e.overlay+"/kustomization.yaml"] = text
		addRandomLayer(l.Rand, l.files, e.overlay)
		l.declare(e, func(name string) string { return folderSource("'overlays/" + name + "'") })
	}
}

func (l *hiddenLayout) addChart() {
	l.files[webChart+"/Chart.yaml"] = "apiVersion: v2\nname: web\nversion: 1.0.0\n"
	l.files[webChart+"/values.yaml"] = webDefaults
	l.files[webChart+"/templates/web.yaml"] = strings.NewReplacer(
		"replicas: 2", "replicas: {{ .Values.replicas }}", "shop:v2", "{{ .Values.image }}", `"2"`, "{{ quote .Values.level }}",
		"resources:\n          limits:\n            memory: 2Gi", "resources: {{ toJson .Values.resources }}\n        args: [{{ .Values.host }}]",
		"    spec:\n", "    spec:\n      nodeSelector: {{ toJson .Values.nodeSelector }}\n      tolerations: {{ toJson .Values.tolerations }}\n",
		"metadata: {labels: {app: web}}", "metadata:\n      labels: {app: web}\n      annotations: {{ toJson .Values.podAnnotations }}",
	).Replace(plainWeb)
}

// someValues returns a host, and values for some of the fields that the test sets.
func (l *hiddenLayout) someValues(host string) (lines []string) {
	for _, line := range []string{"image: shop:v3", "replicas: 3", "level: '3'", "resources: {limits: {memory: 3Gi}}"} {
		if l.maybe() {
			lines = append(lines, line)
		}
	}
	return append(lines, "host: "+host)
}

// addValueFiles adds a chart, a common value file, and a value file for each environment.
func (l *hiddenLayout) addValueFiles(names []string) {
	l.addChart()
	style := l.IntN(3)
	common := []string{"values/common.yaml", webChart + "/values-common.yaml", "envs/common.yaml"}[style]
	own := []string{"values/%s.yaml", webChart + "/values-%s.yaml", "envs/%s/values.yaml"}[style]
	l.files[common] = strings.Join(l.someValues("all"), "\n") + "\n"
	for _, name := range names {
		l.files[fmt.Sprintf(own, name)] = strings.Join(l.someValues(name), "\n") + "\n"
		l.declare(environment{name: name, valueFiles: []string{common, fmt.Sprintf(own, name)}}, func(name string) string {
			return folderSource(fmt.Sprintf("%s, helm: {valueFiles: [/%s, '/%s']}", webChart, common, fmt.Sprintf(own, name)))
		})
	}
}

// addPatchedApplications adds one Application with inline values, and an overlay of it for each environment.
func (l *hiddenLayout) addPatchedApplications(names []string) {
	const patch = "patches:\n- target: {kind: Application}\n  patch: |-\n    - {op: replace, path: /spec/%s, value: %s}\n"
	l.addChart()
	l.files["values/common.yaml"] = strings.Join(l.someValues("all"), "\n") + "\n"
	helm := ", helm: {valueFiles: [/values/common.yaml], valuesObject: {" + strings.Join(l.someValues("inline"), ", ") + "}}"
	l.files["apps/base/web.yaml"] = teamApplication("web", folderSource(webChart+helm))
	l.files["apps/base/kustomization.yaml"] = "resources: [web.yaml]\n"
	for i, name := range names {
		e := environment{name: name, applications: "apps/" + name}
		text := "resources: [../base]\n"
		switch l.IntN(4) {
		case 0:
			text += fmt.Sprintf(patch, "sources/0/helm/valuesObject/host", name)
		case 1:
			text += fmt.Sprintf(patch, "destination/namespace", name)
		case 2:
			text += "nameSuffix: -" + name + "\n"
		}
		l.files[e.applications+"/kustomization.yaml"] = text
		if i == 0 || l.maybe() {
			l.files["argo/"+name+".yaml"] = teamApplication("apps-"+name, folderSource(e.applications))
		}
		l.environments = append(l.environments, e)
	}
}

// declare adds an environment with an Application, or with a set and a cluster. It leaves some of them out of git.
func (l *hiddenLayout) declare(e environment, source func(name string) string) {
	const set = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: fleet-%[1]s, namespace: argocd}
spec:
  generators:
  - clusters: {selector: {matchLabels: {stage: %[1]s}}}
  template:
    metadata: {name: 'web-{{name}}'}
    spec:
      project: default
      destination: {server: '{{server}}', namespace: %[1]s}
      source: %[2]s
`
	const secret = `apiVersion: v1
kind: Secret
metadata: {name: %[1]s, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster, stage: %[1]s}}
stringData: {name: %[1]s, server: "https://%[1]s.example.test"}
`
	isShown := len(l.environments) == 0 || l.maybe()
	switch {
	case l.IntN(3) == 0:
		part := []string{e.name, "{{name}}", "{{metadata.labels.stage}}"}[l.IntN(3)]
		l.files["argo/"+e.name+".yaml"] = fmt.Sprintf(set, e.name, source(part))
		e.app = "fleet-" + e.name
		if part == "{{name}}" { // Without the cluster, the set can be for any environment.
			e.app = ""
			l.hasSetByName = true
		}
		if isShown {
			l.files["clusters/"+e.name+".yaml"] = fmt.Sprintf(secret, e.name)
			e.app = "web-" + e.name
			e.sharesOverlay = e.overlay != "" && part != "{{name}}"
		}
	case isShown:
		l.files["argo/"+e.name+".yaml"] = teamApplication(e.name, source(e.name))
		e.app = e.name
	}
	l.environments = append(l.environments, e)
}
