package plugin_test

import (
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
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
	// ownFiles holds those of valueFiles that no other environment reads, if there can be several.
	ownFiles []string
	// sharesOverlay is true if the app is one cluster of a set, whose unknown clusters build the same overlay.
	sharesOverlay bool
	// isBuiltOn is true if another environment has this one below it, as staging can have production.
	isBuiltOn bool
}

// hiddenLayout is a generated repository.
type hiddenLayout struct {
	*rand.Rand
	// files holds what git has. outside holds the files of the environments of which git shows nothing, and the mended text of a
	// kustomization that is broken in git.
	files, outside map[string]string
	environments   []environment
	// workload is the target of set.
	workload string
	// hasSetByName is true if a set has the name of its cluster in a path.
	hasSetByName bool
}

const (
	layoutKinds = 5
	webChart    = "charts/web"
	webDefaults = "image: shop:v2\nreplicas: 2\nlevel: '2'\nresources:\n  limits:\n    memory: 2Gi\nhost: web\nnodeSelector: {}\ntolerations: []\npodAnnotations: {}\n"
)

func newHiddenLayout(seed int) *hiddenLayout {
	l := &hiddenLayout{Rand: rand.New(rand.NewPCG(109, uint64(seed))), files: map[string]string{}, outside: map[string]string{}, workload: "deployment/web"}
	l.files["argo/other.yaml"] = teamApplication("other", folderSource("other"))
	l.files["other/settings.yaml"] = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n"
	names := []string{"staging", "prod", "dev", "edge", "blue"}
	l.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	[]func([]string){l.addDeployments, l.addValueFiles, l.addPatchedApplications, l.addRollouts, l.addLayeredValues}[seed%layoutKinds](names[:2+l.IntN(3)])
	for i, e := range l.environments {
		if e.app == e.overlay && (l.hasSetByName || e.isBuiltOn) { // The folder has the name of a set, or is no outermost one.
			l.environments[i].app = ""
		}
	}
	return l
}

func (l *hiddenLayout) maybe() bool { return l.IntN(2) == 0 }

func (l *hiddenLayout) oneOf(choices ...string) string { return choices[l.IntN(len(choices))] }

// somewhere returns a path that ends in one of some names, and that has up to two folders before it.
func (l *hiddenLayout) somewhere(names ...string) string {
	return path.Join(l.oneOf("", "envs", "deploy", "k8s/shop", "deploy/europe"), l.oneOf(names...))
}

// leadTo returns the entry by which the kustomization of one folder names another folder.
func leadTo(from, to string) string { return strings.Repeat("../", strings.Count(from, "/")+1) + to }

// addDeployments adds a base, a component, a layer for a region, and an overlay for each environment. Each sets some fields.
func (l *hiddenLayout) addDeployments(names []string) {
	base, region, part := l.somewhere("base", "common", "app"), l.somewhere("region", "large"), l.somewhere("part", "extras")
	l.files[base+"/web.yaml"] = plainWeb
	l.files[base+"/kustomization.yaml"] = "resources: [web.yaml]\n"
	l.files[region+"/kustomization.yaml"] = "resources: [" + leadTo(region, base) + "]\n"
	l.files[part+"/kustomization.yaml"] = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\ncommonAnnotations: {part: '2'}\n"
	for _, dir := range []string{base, region, part} {
		addRandomLayer(l.Rand, l.files, dir)
	}
	l.addOverlays(names, []string{base, region}, func(files map[string]string, dir string) {
		if l.maybe() {
			files[dir+"/kustomization.yaml"] += "components: [" + leadTo(dir, part) + "]\n"
		}
		addRandomLayer(l.Rand, files, dir)
	})
}

// addRollouts adds a base with a Rollout, whose image is a placeholder. Kustomize has no schema for that kind, so the patch of each
// overlay has the whole list of containers.
func (l *hiddenLayout) addRollouts(names []string) {
	rollout := strings.NewReplacer("apps/v1", "argoproj.io/v1alpha1", "Deployment", "Rollout", "shop:v2", "placeholder").Replace(plainWeb)
	base := l.somewhere("base", "common", "app")
	l.workload = "rollout/web"
	l.files[base+"/web.yaml"] = rollout
	l.files[base+"/kustomization.yaml"] = "resources: [web.yaml]\n"
	l.addOverlays(names, []string{base}, func(files map[string]string, dir string) {
		files[dir+"/patch.yaml"] = rollout
		files[dir+"/kustomization.yaml"] += "patches:\n- {path: patch.yaml, target: {name: web}}\nimages:\n- name: placeholder\n  newName: shop\n  newTag: v3\n"
	})
}

// addOverlays adds an overlay for each environment, which builds on a base or on an earlier environment. The function completes it.
func (l *hiddenLayout) addOverlays(names, bases []string, complete func(files map[string]string, dir string)) {
	pattern := l.somewhere("%s", "overlays/%s", "shop-%s", "%s/shop")
	for i, name := range names {
		if l.IntN(3) == 0 {
			pattern = l.somewhere("%s", "overlays/%s", "shop-%s", "%s/shop")
		}
		e := environment{name: name, overlay: fmt.Sprintf(pattern, name)}
		isLast := i == len(names)-1
		isOutside := !isLast && l.IntN(4) == 0
		files, below := l.files, l.oneOf(bases...)
		if isOutside {
			files = l.outside
		} else if earlier := l.maybeBuildOn(); earlier != nil {
			below = earlier.overlay
		}
		files[e.overlay+"/kustomization.yaml"] = fmt.Sprintf("namespace: %s\nresources: [%s]\n", name, leadTo(e.overlay, below))
		complete(files, e.overlay)
		if isOutside {
			l.environments = append(l.environments, e)
			continue
		}
		e.app = e.overlay
		l.declare(e, isLast, func(name string) string { return folderSource("'" + fmt.Sprintf(pattern, name) + "'") })
	}
}

// maybeBuildOn returns nil, or an environment whose files are in git. It marks that environment.
func (l *hiddenLayout) maybeBuildOn() *environment {
	if len(l.environments) == 0 || l.maybe() {
		return nil
	}
	earlier := &l.environments[l.IntN(len(l.environments))]
	if l.isOutside(*earlier) {
		return nil
	}
	earlier.isBuiltOn = true
	return earlier
}

func (l *hiddenLayout) isOutside(e environment) bool {
	lacksFile := func(file string) bool { return l.files[file] == "" }
	if e.overlay != "" {
		return lacksFile(e.overlay + "/kustomization.yaml")
	}
	return slices.ContainsFunc(e.valueFiles, lacksFile)
}

// maybeBreakOther can give the kustomization of another environment a mistake, which its owner is going to mend. It leaves those alone
// that others build on, since the named environment has to render.
func (l *hiddenLayout) maybeBreakOther(named environment) {
	other := l.environments[l.IntN(len(l.environments))]
	canBreak := other.overlay != "" && other.name != named.name && !other.isBuiltOn
	if !canBreak || l.isOutside(other) {
		return
	}
	file := other.overlay + "/kustomization.yaml"
	l.outside[file] = l.files[file]
	l.files[file] += l.oneOf("\tnamePrefix: a-\n", "<<<<<<< HEAD\nnamePrefix: a-\n=======\n>>>>>>> b\n", "labels: [\n", "namePrefx: a-\n")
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

// addValueFiles adds a chart, a common value file, and a value file for each environment. An environment can have the files of an
// earlier one below its own.
func (l *hiddenLayout) addValueFiles(names []string) {
	l.addChart()
	common := l.oneOf(l.somewhere("common.yaml", "all.yaml", "shop/values.yaml"), webChart+"/values-common.yaml")
	l.files[common] = strings.Join(l.someValues("all"), "\n") + "\n"
	newPattern := func() string {
		return l.oneOf(l.somewhere("%[1]s.yaml", "%[1]s/values.yaml", "%[1]s/values-%[1]s.yaml", "values/shop.%[1]s.yml"), webChart+"/values-%[1]s.yaml")
	}
	pattern := newPattern()
	for i, name := range names {
		if l.IntN(3) == 0 {
			pattern = newPattern()
		}
		isLast := i == len(names)-1
		isOutside := !isLast && l.IntN(4) == 0
		files, below := l.files, []string{common}
		if isOutside {
			files = l.outside
		} else if earlier := l.maybeBuildOn(); earlier != nil {
			below = earlier.valueFiles
		}
		own := fmt.Sprintf(pattern, name)
		files[own] = strings.Join(l.someValues(name), "\n") + "\n"
		e := environment{name: name, valueFiles: append(slices.Clip(below), own)}
		if isOutside {
			l.environments = append(l.environments, e)
			continue
		}
		l.declare(e, isLast, func(name string) string {
			return folderSource(fmt.Sprintf("%s, helm: {valueFiles: [/%s, '/%s']}", webChart, strings.Join(below, ", /"), fmt.Sprintf(pattern, name)))
		})
	}
}

// addPatchedApplications adds one Application with inline values, and an overlay of it for each environment.
func (l *hiddenLayout) addPatchedApplications(names []string) {
	const unchanged = "resources: [../base]\n"
	const patch = "patches:\n- target: {kind: Application}\n  patch: |-\n    - {op: replace, path: /spec/%s, value: %s}\n"
	l.addChart()
	l.files["values/common.yaml"] = strings.Join(l.someValues("all"), "\n") + "\n"
	helm := ", helm: {valueFiles: [/values/common.yaml], valuesObject: {" + strings.Join(l.someValues("inline"), ", ") + "}}"
	l.files["apps/base/web.yaml"] = teamApplication("web", folderSource(webChart+helm))
	l.files["apps/base/kustomization.yaml"] = "resources: [web.yaml]\n"
	for i, name := range names {
		e := environment{name: name, applications: "apps/" + name}
		text := unchanged
		switch l.IntN(4) {
		case 0:
			text += fmt.Sprintf(patch, "sources/0/helm/valuesObject/host", name)
		case 1:
			text += fmt.Sprintf(patch, "destination/namespace", name)
		case 2:
			text += "nameSuffix: -" + name + "\n"
		}
		l.files[e.applications+"/kustomization.yaml"] = text
		isShown := i == 0 || l.maybe()
		if isShown {
			l.files["argo/"+name+".yaml"] = teamApplication("apps-"+name, folderSource(e.applications))
		}
		// Two known apps that apply an equal Application to one cluster make one app, which --app names for both.
		isFirstAgain := i > 0 && isShown && text == unchanged && l.files["apps/"+names[0]+"/kustomization.yaml"] == unchanged
		if !isFirstAgain {
			l.environments = append(l.environments, e)
		}
	}
}

// declare adds an environment with an Application, or with a set and a cluster. It leaves some of them out of git, unless it must show them.
func (l *hiddenLayout) declare(e environment, mustShow bool, source func(name string) string) {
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
	isShown := mustShow || l.maybe()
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
