package appedit_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

const (
	setFile      = "apps/shop.yaml"
	generatedWeb = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: %s
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: main
        image: %s
`
	// shopSet takes the fields of the spec, the generator, the name of an app, and the fields of its source.
	shopSet = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: shop}
spec:
  %s
  generators:
  - %s
  template:
    metadata: {name: '%[3]s'}
    spec:
      project: default
      destination: {name: in-cluster, namespace: '%[3]s'}
      source: {repoURL: '` + previewtest.URL + `', %s }
`
)

func TestSetInGenerator(t *testing.T) {
	t.Parallel()
	const (
		list      = "list: {elements: [{env: prod, tag: '1.9', count: '2'}, {env: test, tag: \"1.9\", count: 2}]} # Kept."
		matrix    = "matrix: {generators: [list: {elements: [{env: test, tag: '1.9'}]}, list: {elements: [{region: eu}, {region: us}]}]}"
		inRegion  = "{{.env}}-{{.region}}"
		git       = "git: {repoURL: '" + previewtest.URL + "', revision: HEAD, files: [path: envs/*]}"
		parameter = "path: chart, helm: {parameters: [{name: tag, value: '{{.tag}}'}]}"
		unquoted  = "path: chart, helm: {values: 'tag: {{.tag}}'}"
		images    = "path: base, kustomize: {images: ['web=example.test/web:{{.tag}}']}"
		release   = "image test main=example.test/web:1.10"
	)
	type files = previewtest.Files
	overlay := files{"apps/kustomization.yaml": "resources: [shop.yaml]\n", "eu/kustomization.yaml": "resources: [../apps]\n", "root.yaml": previewtest.App("root", "path: eu")}
	for name, tc := range map[string]struct {
		// Each of these has a default: goTemplate, list, the env as the name, parameter and release.
		spec, generator, name, source, words string
		files                                files
		// file is the value of --file.
		file string

		// The edit replaces the text old with new in one file, which is setFile unless edited is set.
		edited, old, new string
		wantRefusal      string
	}{
		"a parameter": {old: `"1.9"`, new: `"1.10"`},
		"two apps in one file": {
			generator: git, files: files{"envs/all.yaml": "[{env: prod, tag: '1.9'}, {env: test, tag: '1.9'}]\n"},
			words: "image prod test main=example.test/web:1.10", file: "envs/all.yaml", edited: "envs/all.yaml", old: "1.9", new: "1.10",
		},
		"the value that it has": {words: "image test main=example.test/web:1.9"},
		"two apps":              {words: "image prod test main=example.test/web:1.10", old: "1.9", new: "1.10"},
		"digits as a tag":       {words: "image test main=example.test/web:20240101", old: `"1.9"`, new: `"20240101"`},
		"valuesObject":          {source: "path: chart, helm: {valuesObject: {tag: '{{.tag}}'}}", old: `"1.9"`, new: `"1.10"`},
		"inline values":         {source: unquoted, words: "image test main=example.test/web:v2", old: `"1.9"`, new: `"v2"`},
		"a number stays one": {
			source: "path: chart, helm: {parameters: [{name: replicas, value: '{{.count}}'}]}", words: "replicas test 3", old: "count: 2", new: "count: 3",
		},
		"unless it would lose a digit": {generator: "list: {elements: [{env: test, tag: 1.9}]}", old: "1.9", new: `"1.10"`},
		"a block of values": {
			generator: `list: {elements: [{env: test, all: "tag: '1.9'"}]}`, source: "path: chart, helm: {values: '{{.all}}'}", old: "1.9", new: "1.10",
		},
		"images of Kustomize":   {source: images, old: `"1.9"`, new: `"1.10"`},
		"two apps that build":   {source: images, words: "image prod test main=example.test/web:1.10", old: "1.9", new: "1.10"},
		"replicas of Kustomize": {source: "path: base, kustomize: {replicas: [{name: web, count: '{{.count}}'}]}", words: "replicas prod 3", old: "'2'", new: "'3'"},
		"a whole image": {
			generator: "list: {elements: [{env: test, image: 'web=example.test/web:1.9'}]}", source: "path: base, kustomize: {images: ['{{.image}}']}",
			old: "1.9", new: "1.10",
		},
		"the element that wins a merge": {
			generator: "merge: {mergeKeys: [env], generators: [list: {elements: [{env: test, tag: '1.9'}]}, list: {elements: [{env: test, tag: \"1.9\"}]}]}",
			old:       `"1.9"`, new: `"1.10"`,
		},
		"a YAML file with CRLF": {
			generator: git, files: files{"envs/a.yaml": "env: prod\ntag: '1.9'\n", "envs/test.yaml": "# Kept.\r\nenv: test\r\ntag: '1.9' # Kept.\r\n"},
			edited: "envs/test.yaml", old: "1.9", new: "1.10",
		},
		"a JSON list without goTemplate": {
			spec: "goTemplate: false", generator: git, name: "{{env}}", source: strings.Replace(images, ".tag", "image.tag", 1),
			files: files{"envs/all.json": "[\n\t{\"env\": \"prod\", \"image\": {\"tag\": \"1.9\"}},\n\t{\"image\": {\"tag\": \"1.9\"}, \"env\": \"test\"}\n]\n"},
			file:  "envs/all.json", edited: "envs/all.json", old: `"1.9"}, "env`, new: `"1.10"}, "env`,
		},
		"the only overlay of a set": {files: overlay, old: `"1.9"`, new: `"1.10"`},
		"all apps of an element":    {generator: matrix, name: inRegion, words: "image test-eu test-us main=example.test/web:1.10", old: "1.9", new: "1.10"},
		"or one of them, with --file": {
			generator: matrix, name: inRegion, source: images, words: "image test-eu main=example.test/web:1.10", file: setFile, old: "1.9", new: "1.10",
		},

		"a sibling":             {generator: matrix, name: inRegion, words: "image test-eu main=example.test/web:1.10", wantRefusal: "would also change other apps"},
		"a sibling that builds": {generator: matrix, name: inRegion, source: images, words: "image test-eu main=example.test/web:1.10", wantRefusal: "both test-eu and test-us"},
		"an alias":              {generator: "list: {elements: [{env: prod, tag: &tag '1.9'}, {env: test, tag: *tag}]}", wantRefusal: "would also change other apps"},
		"a second overlay":      {files: previewtest.Join(overlay, files{"us/kustomization.yaml": "resources: [../apps]\n"}), wantRefusal: "would also change other apps"},
		"unknown clusters": {
			generator: "matrix: {generators: [list: {elements: [{env: test, tag: '1.9'}]}, clusters: {}]}", name: "{{.env}}-{{.name}}", source: images,
			words: "image test-in-cluster main=example.test/web:1.10", wantRefusal: "that cannot be listed from git",
		},
		"a file without the app's marks": {generator: git, files: files{"envs/a.yaml": "env: test\ntag: '1.9'\n"}, wantRefusal: "might also change other apps"},
		"a constant of the template":     {source: strings.Replace(parameter, "{{.tag}}", "1.9", 1), wantRefusal: "it is the template"},
		"an alias in the template": {
			generator: "list: {elements: [{env: test, tag: &tag '1.9'}]}", source: strings.Replace(parameter, "'{{.tag}}'", "*tag", 1), wantRefusal: "it is the template",
		},
		"a template without quotes": {source: unquoted, wantRefusal: "would alter the new value"},
		"another field of the source": {
			source: "path: chart, helm: {kubeVersion: '{{.tag}}', parameters: [{name: tag, value: '{{.tag}}'}]}", wantRefusal: "also sets spec.source.helm.kubeVersion",
		},
		"the name of a sibling": {
			generator: matrix, name: `{{.env}}{{if eq .region "us"}}-{{.tag}}{{end}}`, file: setFile, wantRefusal: "determines which apps",
		},
		"a set that updates nothing": {spec: "goTemplate: true\n  syncPolicy: {applicationsSync: create-only}", wantRefusal: "applicationsSync"},
		"a generated file":           {generator: git, files: files{"envs/a.yaml": "# Do not edit.\nenv: test\ntag: '1.9'\n"}, wantRefusal: "it is generated"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			set := fmt.Sprintf(shopSet, cmp.Or(tc.spec, "goTemplate: true"), cmp.Or(tc.generator, list), cmp.Or(tc.name, "{{.env}}"), cmp.Or(tc.source, parameter))
			all := previewtest.Join(
				previewtest.Chart("chart", "replicas: 1\ntag: v0\n", fmt.Sprintf(generatedWeb, "{{ .Values.replicas }}", "example.test/web:{{ .Values.tag }}")),
				files{"base/kustomization.yaml": "resources: [web.yaml]\n", "base/web.yaml": fmt.Sprintf(generatedWeb, "1", "web")},
				files{"root.yaml": previewtest.App("root", "path: apps"), setFile: set}, tc.files)
			repo := appedit.OpenArgoFolder(t, t.TempDir(), tc.file, all)
			defer repo.Close()
			edits, err := objects.Set(t.Context(), repo, setRequest(t, cmp.Or(tc.words, release), workload.Flags{}))
			fixture.Check(t, err)
			refusal := refusalOf(edits)
			if !strings.Contains(refusal, tc.wantRefusal) || edits.Refused() != (tc.wantRefusal != "") {
				t.Fatalf("the refusal is %q, want %q", refusal, tc.wantRefusal)
			}
			want := files{}
			if file := cmp.Or(tc.edited, setFile); tc.old != "" {
				want[file] = strings.ReplaceAll(all[file], tc.old, tc.new)
			}
			fixture.Same(t, "the edited files", editedFiles(edits), want)
		})
	}
}

func editedFiles(edits *appedit.Edits) previewtest.Files {
	files := previewtest.Files{}
	for file, text := range edits.EditedTexts() {
		files[file] = string(text)
	}
	return files
}

// refusalOf returns the reasons why an edit has found no place.
func refusalOf(edits *appedit.Edits) string {
	var reasons []string
	for _, edited := range edits.Apps {
		if edited.NoPlace != nil {
			reasons = append(reasons, edited.NoPlace.Reason)
		}
	}
	for _, missed := range cmp.Or(edits.Objects, &appedit.ObjectChange{}).Missed {
		reasons = append(reasons, missed.Reason)
	}
	return strings.Join(reasons, "; ")
}
