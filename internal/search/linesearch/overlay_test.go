package linesearch_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// twoContainers is a workload whose containers have two tags of one image.
const twoContainers = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - name: side
        image: db:13.15
      - name: main
        image: db:16.3
        env:
        - {name: PORT, value: "80"}
        - {name: LEVEL, value: info}
        - {name: HOST, value: "db:$(PORT)"}
        - {name: URL, value: "https://$(HOST)"}
`

// sharedBase is the Access of an overlay whose base other apps read.
func sharedBase(file string) linesearch.Access {
	if strings.HasPrefix(file, "prod/") {
		return linesearch.Own
	}
	return linesearch.Shared
}

// editOverlay searches for the fields of each step, which has pairs of a path and a value. Each step starts from the files of
// the last one. It returns the edited files, and the result of the last step.
func editOverlay(t *testing.T, lines string, all files, kind, lineEnd string, steps [][]string) (edited files, result linesearch.Result) {
	t.Helper()
	edited = files{}
	for _, step := range steps {
		now := files{}
		maps.Copy(now, all)
		maps.Copy(now, edited)
		a, o := appOf(t, lines, now, kind, lineEnd)
		a.Access = sharedBase
		want := keysearch.Want{ID: o.ID, Before: o.Tree, After: o.Tree}
		for pair := range slices.Chunk(step, 2) {
			want.After = wantWith(manifest.Object{Tree: want.After}, pair[0], pair[1]).After
		}
		result = fixture.Must(a.Find(t.Context(), []keysearch.Want{want}, false))
		for file, text := range result.Edited {
			fixture.Same(t, "the line ends of "+file, strings.Count(string(text), lineEnd), strings.Count(string(text), "\n"))
			edited[file] = strings.ReplaceAll(string(text), lineEnd, "\n")
		}
	}
	return edited, result
}

func TestOverlayTakesTheEdit(t *testing.T) {
	const external = "apiVersion: example.test/v1\nkind: ExternalSecret\nmetadata:\n  name: web\n"
	const (
		start    = "resources:\n- ../base\n"
		newFile  = "prod/deployment-web-patch.yaml"
		listed   = start + "patches:\n- path: deployment-web-patch.yaml\n"
		header   = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n"
		inPod    = header + "spec:\n  template:\n    spec:\n"
		inMain   = inPod + "      containers:\n      - name: main\n"
		inSecond = inPod + "      containers:\n      - name: side\n      - name: main\n"
		limit    = "        resources:\n          limits:\n            memory: "
		variable = container + "env[name=A]"
		service  = "apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  ports:\n"
		bot      = "apiVersion: bots.example.test/v1\nkind: Bot\nmetadata:\n  name: web\nspec:\n"
	)
	const (
		listsAgain = `[{"op": "add", "path": "/spec/template/spec/containers/0/env/-", "value": {"name": "A", "value": "last"}}]`
		again      = "# The last one wins.\n- target: {name: web}\n  patch: '" + listsAgain + "'\n"
		byIndex    = "patchesJson6902:\n- target: {kind: Deployment, name: web}\n" +
			"  patch: '- {op: replace, path: /spec/template/spec/containers/0/env/1/value, value: patched}'\n"
	)
	threeVariables := strings.Replace(web, "value: a\n", "value: a\n        - {name: B, value: b}\n        - {name: C, value: c}\n", 1)
	newPatch := func(text string) files { return files{overlay: listed, newFile: text} }
	twice := func(a, b string) files {
		const ofBase = "\nresources: [../base]\n"
		return files{overlay: "resources: [../a, ../b]\n", "a/kustomization.yaml": a + ofBase, "b/kustomization.yaml": b + ofBase}
	}
	type steps = [][]string
	for name, tc := range map[string]struct {
		lines, kind string
		files       files
		steps       steps
		want        files
		// said has the other objects that change, the copied lists, or why the overlay refuses.
		said string
	}{
		"a new patch":             {steps: steps{{memory, "2Gi"}}, want: newPatch(inMain + limit + "2Gi\n")},
		"takes the second edit":   {steps: steps{{memory, "2Gi"}, {memory, "3Gi", container + "tty", "true"}}, want: newPatch(inMain + limit + "3Gi\n        tty: true\n")},
		"a removal":               {steps: steps{{memory, "-"}}, want: newPatch(inMain + limit + "null\n")},
		"which can be taken back": {steps: steps{{memory, "-"}, {memory, "1Gi"}}, want: newPatch(inMain + limit + "1Gi\n")},
		"a variable goes":         {steps: steps{{variable + ".value", "b"}, {variable, "-"}}, want: newPatch(inMain + "        env:\n        - name: A\n          $patch: delete\n")},
		"and comes back": {
			steps: steps{{variable, "-"}, {container + "env", "+{name: A, value: b}"}}, want: newPatch(inMain + "        env:\n        - name: A\n          value: b\n"),
		},
		"a patch that exists": {lines: withPatch, steps: steps{{container + "tty", "true"}}, want: files{patchFile: patch + "        tty: true\n"}},
		"hides the base":      {lines: withPatch, steps: steps{{memory, "-"}}, want: files{patchFile: strings.Replace(patch, "1Gi", "null", 1)}},
		"the patch with the most of the path": {
			lines: "patches:\n- path: a.yaml\n- path: patch.yaml\n", files: files{"prod/a.yaml": inMain + "        tty: true\n        stdin: true\n", patchFile: patch},
			steps: steps{{container + "resources.limits.cpu", "3"}}, want: files{patchFile: patch + "            cpu: 3\n"},
		},
		"an inline patch": {
			lines: "patches:\n- patch: |-\n" + indented(header, 4), steps: steps{{"spec.paused", "true"}},
			want: files{overlay: start + "patches:\n- patch: |-\n" + indented(header+"spec:\n  paused: true\n", 4)},
		},
		"inline like the others": {
			lines: "patches:\n- patch: '- {op: remove, path: /spec/replicas}'\n  target: {name: api}\n", steps: steps{{"spec.paused", "true"}},
			want: files{overlay: start + "patches:\n- patch: '- {op: remove, path: /spec/replicas}'\n  target: {name: api}\n" +
				"- patch: |-\n" + indented(header+"spec:\n  paused: true\n", 4) + "  target:\n    kind: Deployment\n    name: web\n"},
		},
		"not a patch of several objects": {
			lines: "patches:\n- {path: patches/all.yaml, target: {kind: Deployment}}\n- path: patches/deployment-web-patch.yaml\n",
			files: files{"prod/patches/all.yaml": header, "prod/patches/deployment-web-patch.yaml": strings.Replace(header, "web", "api", 1)},
			steps: steps{{memory, "2Gi"}},
			want: files{
				overlay: start + "patches:\n- {path: patches/all.yaml, target: {kind: Deployment}}\n- path: patches/deployment-web-patch.yaml\n" +
					"- path: patches/deployment-web-patch-2.yaml\n",
				"prod/patches/deployment-web-patch-2.yaml": inMain + limit + "2Gi\n",
			},
		},
		"indented like the kustomization": {
			files: files{overlay: "namePrefix: p-\nresources:\n  - ../base\n"}, steps: steps{{container + "tty", "true"}},
			want: files{
				overlay: "namePrefix: p-\nresources:\n  - ../base\npatches:\n  - path: deployment-web-patch.yaml\n",
				newFile: inPod + "      containers:\n        - name: main\n          tty: true\n",
			},
		},
		"before a JSON patch that lists a variable again": {
			lines: "patches:\n" + again, steps: steps{{"spec.paused", "true"}},
			want: files{overlay: start + "patches:\n- patch: |-\n" + indented(header+"spec:\n  paused: true\n", 4) +
				"  target:\n    kind: Deployment\n    name: web\n" + again},
		},
		"or one in a file": {
			lines: "patches:\n- {path: again.json, target: {name: web}}\n", files: files{"prod/again.json": listsAgain}, steps: steps{{memory, "2Gi"}},
			want: files{
				overlay: listed + "  target:\n    kind: Deployment\n    name: web\n- {path: again.json, target: {name: web}}\n", newFile: inMain + limit + "2Gi\n",
			},
		},
		"but not after one of the base": {
			files: files{"base/kustomization.yaml": "resources: [web.yaml]\npatches:\n" + again}, steps: steps{{memory, "2Gi"}},
			said: "other fields would change too, for example because a patch selects an item by index, or a variable is listed twice",
		},
		"a variable that a later JSON patch names by its index stays in place": {
			lines: byIndex, files: files{base: threeVariables}, steps: steps{{container + "env", "+{name: D, value: d}"}},
			want: files{
				overlay: start + byIndex + "patches:\n- path: deployment-web-patch.yaml\n",
				newFile: inMain + "        env:\n        - name: A\n        - name: B\n        - name: D\n          value: d\n",
			},
		},
		"also in the second edit": {
			lines: byIndex, files: files{base: threeVariables}, steps: steps{{variable + ".value", "x"}, {container + "env[name=C].value", "z"}},
			want: files{
				overlay: start + byIndex + "patches:\n- path: deployment-web-patch.yaml\n",
				newFile: inMain + "        env:\n        - name: A\n          value: x\n        - name: B\n        - name: C\n          value: z\n",
			},
		},
		"so no earlier one can go": {
			lines: byIndex, files: files{base: threeVariables}, steps: steps{{variable, "-"}},
			said: "other fields would change too, for example because a patch selects an item by index, or a variable is listed twice",
		},
		"a list without keys is copied": {
			steps: steps{{container + "args", "+c"}}, want: newPatch(inMain + "        args:\n        - a\n        - b\n        - c\n"), said: "args",
		},
		"without the hash of a name": {
			lines: "configMapGenerator:\n- name: site\n", files: files{base: web + "        envFrom: [configMapRef: {name: site}]\n"},
			steps: steps{{container + "envFrom", "+{secretRef: {name: db}}"}},
			want: files{
				overlay: start + "configMapGenerator:\n- name: site\npatches:\n- path: deployment-web-patch.yaml\n",
				newFile: inMain + "        envFrom:\n        - configMapRef:\n            name: site\n        - secretRef:\n            name: db\n",
			},
			said: "envFrom",
		},
		"or its prefix": {
			lines: "namePrefix: p-\n", files: files{base: web + "        envFrom: [configMapRef: {name: site}]\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: site}}\n"},
			steps: steps{{container + "envFrom", "+{secretRef: {name: db}}"}},
			want: files{
				overlay: start + "namePrefix: p-\npatches:\n- path: deployment-web-patch.yaml\n",
				newFile: inMain + "        envFrom:\n        - configMapRef:\n            name: site\n        - secretRef:\n            name: db\n",
			},
			said: "envFrom",
		},
		"but with what a patch of the base has changed": {
			files: files{"base/kustomization.yaml": "resources: [web.yaml]\npatches:\n- target: {name: web}\n" +
				"  patch: '- {op: replace, path: /spec/template/spec/containers/0/args/0, value: x}'\n"},
			steps: steps{{container + "args", "+c"}}, want: newPatch(inMain + "        args:\n        - x\n        - b\n        - c\n"), said: "args",
		},
		"a list in the patch of a custom resource keeps its placeholders": {
			kind: "Bot", lines: withPatch + "images: [{name: bot, newName: a.test/bot, newTag: v1}]\n",
			files: files{base: bot + "  containers: []\n", patchFile: bot + "  containers:\n  - name: main\n    image: bot\n"},
			steps: steps{{"spec.containers[name=main].tty", "true"}},
			want:  files{patchFile: bot + "  containers:\n  - name: main\n    image: bot\n    tty: true\n"},
		},
		"containers and references keep their order": {
			files: files{base: twoContainers}, steps: steps{{container + "env[name=URL].value", "http://$(HOST)"}},
			want: newPatch(inSecond + "        env:\n        - name: PORT\n        - name: HOST\n        - name: URL\n          value: http://$(HOST)\n"),
		},
		"one of two tags": {
			files: files{base: twoContainers}, steps: steps{{image, "db:16.4"}, {image, "db:16.5"}},
			want: files{overlay: start + "images:\n- name: db:16.3\n  newTag: \"16.5\"\n"},
		},
		"both tags": {
			files: files{base: twoContainers}, steps: steps{{image, "db:16.4", "spec.template.spec.containers[name=side].image", "db:13.16"}},
			want: files{overlay: start + "images:\n- name: db:13.15\n  newTag: \"13.16\"\n- name: db:16.3\n  newTag: \"16.4\"\n"},
		},
		"no entry is widened to another tag": {
			lines: "images:\n- {name: db, newName: pg}\n", files: files{base: twoContainers}, steps: steps{{image, "pg:v17"}},
			want: files{overlay: start + "images:\n- {name: db, newName: pg}\n- name: pg:16.3\n  newTag: v17\n"},
		},
		"another port": {
			kind: "Service", files: files{base: service + "  - port: 80\n"}, steps: steps{{"spec.ports[0].port", "81"}},
			want: files{
				overlay: start + "patches:\n- path: service-web-patch.yaml\n", "prod/service-web-patch.yaml": service + "  - port: 80\n    $patch: delete\n  - port: 81\n",
			},
		},
		"an inline patch, since git may ignore its file": {
			kind: "ExternalSecret", files: files{base: external}, steps: steps{{"text", "a"}},
			want: files{overlay: start + "patches:\n- patch: |-\n" + indented(external+"text: a\n", 4)},
		},
		"but a file for a text whose last line break would be lost": {
			kind: "ExternalSecret", files: files{base: external}, steps: steps{{"text", `"a\nb\n"`}},
			want: files{
				overlay: start + "patches:\n- path: externalsecret-web-patch.yaml\n", "prod/externalsecret-web-patch.yaml": external + "text: |\n  a\n  b\n",
			},
		},
		"a generated ConfigMap": {
			kind: "ConfigMap", files: files{"base/kustomization.yaml": "configMapGenerator:\n- name: web\n  literals: [MODE=slow]\n"}, steps: steps{{"data.MODE", "fast"}},
			want: files{
				overlay:                         start + "patches:\n- path: configmap-web-patch.yaml\n",
				"prod/configmap-web-patch.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\ndata:\n  MODE: fast\n",
			},
		},
		"that is named like another": {
			kind: "ConfigMap", steps: steps{{"data.MODE", "fast"}},
			files: files{
				"base/kustomization.yaml": "resources: [web.yaml]\nconfigMapGenerator:\n- name: web\n  literals: [MODE=slow]\n",
				base:                      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: we}\n",
			},
			want: files{
				overlay:                         start + "patches:\n- path: configmap-web-patch.yaml\n",
				"prod/configmap-web-patch.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\ndata:\n  MODE: fast\n",
			},
		},
		"a key that both generators have": {
			kind: "ConfigMap", lines: "configMapGenerator:\n- {name: web, behavior: merge, literals: [MODE=fast]}\n", steps: steps{{"data.MODE", "-"}},
			files: files{"base/kustomization.yaml": "configMapGenerator:\n- name: web\n  literals: [MODE=slow, LEVEL=1]\n"},
			want: files{
				overlay:                         start + "configMapGenerator:\n- {name: web, behavior: merge, literals: [MODE=fast]}\npatches:\n- path: configmap-web-patch.yaml\n",
				"prod/configmap-web-patch.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\ndata:\n  MODE: null\n",
			},
		},
		"one of two copies of a base": {
			files: twice("namePrefix: a-", "namePrefix: b-"), steps: steps{{"spec.replicas", "3"}},
			want: files{overlay: "resources: [../a, ../b]\nreplicas:\n- name: a-web\n  count: 3\n"},
		},
		"or of two namespaces": {
			files: twice("namespace: a", "namespace: b"), steps: steps{{"spec.replicas", "3"}},
			want: files{overlay: "resources: [../a, ../b]\npatches:\n- path: deployment-web-patch.yaml\n", newFile: header + "  namespace: a\nspec:\n  replicas: 3\n"},
		},
		"a custom resource": {
			kind: "Bot", files: files{base: bot + "  replicas: 1\n"}, steps: steps{{"spec.replicas", "2"}},
			want: files{overlay: start + "patches:\n- path: bot-web-patch.yaml\n", "prod/bot-web-patch.yaml": bot + "  replicas: 2\n"},
		},
		"but none of its lists": {
			kind: "Bot", files: files{base: bot + "  env: [{name: A, value: first}]\n"}, steps: steps{{"spec.env[name=A].value", "b"}},
			said: "a patch would replace a whole list of the custom resource",
		},
	} {
		for _, end := range []string{"\n", "\r\n"} {
			t.Run(name, func(t *testing.T) {
				got, result := editOverlay(t, tc.lines, tc.files, cmp.Or(tc.kind, "Deployment"), end, tc.steps)
				if len(got)+len(tc.want) > 0 {
					fixture.Same(t, "the edited files", got, tc.want)
				}
				said := summary(linesearch.Result{Others: result.Others})
				for _, list := range result.Copied {
					said += list.Field[len(list.Field)-1].Key
				}
				for _, miss := range result.Misses {
					said, _, _ = strings.Cut(fmt.Sprint(miss.OverlayErr), ";")
				}
				fixture.Same(t, "the rest of the result", said, tc.said)
			})
		}
	}
}

func indented(text string, spaces int) (out string) {
	for line := range strings.Lines(text) {
		out += strings.Repeat(" ", spaces) + line
	}
	return out
}

// Many fields take one render, and the same edits as each would get by itself. An object whose likeliest line is not the right
// one is searched for alone.
func TestFieldsAreProvedTogether(t *testing.T) {
	const workloads = 12
	all := ""
	for i := range workloads {
		all += "---\n" + strings.NewReplacer("name: web", fmt.Sprintf("name: web-%c", 'a'+i), "shop:1", fmt.Sprintf("shop-%d:1", i/2)).Replace(web)
	}
	oneIsPatched := "patches:\n- patch: |-\n" + indented(strings.Replace(patch, "web", "web-a", 1), 4)
	allArePatched := "patches:\n"
	for i := range workloads {
		allArePatched += "- patch: |-\n" + indented(strings.Replace(patch, "web", fmt.Sprintf("web-%c", 'a'+i), 1), 4)
	}
	for name, tc := range map[string]struct {
		lines, field string
		// hasNamesakes makes the name of the first object a part of all other names.
		hasNamesakes bool
		base         linesearch.Access
		renders      int
	}{
		"in manifests":           {field: image, renders: 1},
		"in entries":             {field: image, base: linesearch.Shared, renders: 1},
		"in new patches":         {field: memory, base: linesearch.Shared, renders: 1},
		"with names in names":    {field: memory, hasNamesakes: true, base: linesearch.Shared, renders: 1},
		"with all values hidden": {lines: allArePatched, field: memory, renders: 2},
		"with one hidden value":  {lines: oneIsPatched, field: memory, renders: 4},
	} {
		manifests := all
		if tc.hasNamesakes {
			manifests = strings.Replace(all, "web-a", "web", 1)
		}
		a, _ := appOf(t, tc.lines, files{base: manifests}, "Deployment", "\n")
		a.Access = func(file string) linesearch.Access { return min(sharedBase(file), tc.base) }
		var wants []keysearch.Want
		for _, o := range fixture.Must(manifest.Objects(a.Objects)) {
			wants = append(wants, wantWith(o, tc.field, fmt.Sprint("2", treediff.At(o.Tree, fixture.Must(itempath.Parse(tc.field))))))
		}
		render, renders := a.Render, 0
		a.Render = func(ctx context.Context, edited linesearch.Texts) ([]manifest.Text, error) {
			renders++
			return render(ctx, edited)
		}
		together := fixture.Must(a.Find(t.Context(), wants, false))
		fixture.Same(t, name+": the renders", renders, tc.renders)

		singly := linesearch.Texts{}
		for _, want := range wants {
			maps.Copy(singly, fixture.Must(a.Find(t.Context(), []keysearch.Want{want}, false)).Edited)
			maps.Copy(a.Files, singly)
			a.Objects = fixture.Must(render(t.Context(), nil))
		}
		fixture.Same(t, name+": the files", together.Edited, singly)
	}
}

func TestAnObjectThatMissesAFieldKeepsNoneOfTheJointEdits(t *testing.T) {
	all := ""
	for i := range 8 {
		all += "---\n" + strings.Replace(web, "name: web", fmt.Sprintf("name: web-%c", 'a'+i), 1)
	}
	a, _ := appOf(t, "namespace: prod\n", files{base: all}, "Deployment", "\n")
	a.Access = func(file string) linesearch.Access {
		return map[string]linesearch.Access{overlay: linesearch.Closed}[file]
	}
	var wants []keysearch.Want
	for _, o := range fixture.Must(manifest.Objects(a.Objects)) {
		wants = append(wants, wantWith(o, memory, "2Gi"))
	}
	wants[0].After = values.With(wants[0].After, values.PathOf("metadata", "namespace"), "other")
	result := fixture.Must(a.Find(t.Context(), wants, false))
	fixture.Same(t, "the misses", len(result.Misses), 1)
	fixture.Same(t, "the changed limits", strings.Count(string(result.Edited[base]), "2Gi"), len(wants)-1)
}
