package appedit_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	parentValues = "root/values-prod.yaml"
	parentChart  = "root/templates/all.yaml"
	// childrenOfParent takes the action that starts the loop, and the lines of each source.
	childrenOfParent = `%s
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: '{{ $name }}-{{ $.Values.env }}'}
spec:
  project: default
  destination: {name: in-cluster, namespace: '{{ $name }}-{{ $.Values.env }}'}
  source:
    repoURL: ` + previewtest.URL + `
    %s
{{- end }}
`
	overList     = "{{- range .Values.apps }}{{ $name := .name }}"
	overMap      = "{{- range $name, $_ := .Values.apps }}"
	passesObject = "path: chart\n    helm: {valuesObject: {{ toJson .values }} }"
	listOfApps   = `env: prod
apps:
  - name: cart
    values:
      tag: "1.9"
  - name: shop # Kept.
    values:
      replicas: 2
      tag: "1.9" # Kept.
`
)

// parentRepo returns a repo in which root-prod renders the chart root with some values.
func parentRepo(loop, source, values string) previewtest.Files {
	const variables = "        {{- with .Values.env }}\n        env: {{ toJson . }}\n        {{- end }}\n"
	web := fmt.Sprintf(generatedWeb, "{{ .Values.replicas }}", "example.test/web:{{ .Values.tag }}") + variables
	return previewtest.Join(
		previewtest.Chart("chart", "replicas: 1\ntag: v0\nenv: []\n", web),
		previewtest.Chart("root", "", fmt.Sprintf(childrenOfParent, loop, source)),
		previewtest.Files{
			"base/kustomization.yaml": "resources: [web.yaml]\n", "base/web.yaml": fmt.Sprintf(generatedWeb, "1", "web"),
			"boot/prod.yaml": previewtest.App("root-prod", "path: root, helm: {valueFiles: [values-prod.yaml]}"), parentValues: values,
		})
}

func TestSetInParentChart(t *testing.T) {
	t.Parallel()
	const (
		release     = "image shop-prod main=example.test/web:1.10"
		mapOfApps   = "env: prod\napps:\n  cart: {tag: '1.9'}\n  shop: {tag: '1.9'} # Kept.\n"
		onlyNames   = "env: prod\ntag: '1.9'\napps: [name: cart, name: shop]\n"
		withBlocks  = "env: prod\napps:\n- name: cart\n  values: |\n    tag: '1.9'\n- name: shop\n  values: |\n    # Kept.\n    replicas: 2\n"
		parameter   = "path: chart\n    helm: {parameters: [{name: tag, value: '{{ .tag }}'}]}"
		forAll      = "path: chart\n    helm: {valuesObject: {tag: '{{ $.Values.tag }}'}}"
		overridable = "path: chart\n    helm: {valuesObject: {{ merge (dict) .values (pick $.Values \"replicas\") | toJson }} }"
		passesBlock = "path: chart\n    helm: {values: {{ quote .values }} }"
		fromFile    = "path: chart\n    helm: {valuesObject: {tag: '{{ $.Files.Get (printf %q $name) | trim }}'}}"
	)
	type files = previewtest.Files
	withoutReplicas := strings.Replace(listOfApps, "      replicas: 2\n", "", 1)
	staging := files{
		"boot/staging.yaml":        previewtest.App("root-staging", "path: root, helm: {valueFiles: [values-staging.yaml]}"),
		"root/values-staging.yaml": "env: staging\napps: [name: shop]\n",
	}
	inDefaults := previewtest.Join(staging, files{"root/values.yaml": mapOfApps, "root/values-staging.yaml": "env: staging\n"})
	for name, tc := range map[string]struct {
		// Each of these has a default: overList, passesObject, listOfApps and release.
		loop, source, values, words string
		// unset and remove are keys for those flags of kubectl apl values shop-prod, which runs in place of the words.
		unset, remove string
		files         files
		// file is the value of --file.
		file string

		// The edit replaces the text old with new in one file, which is parentValues unless edited is set.
		edited, old, new string
		wantRefusal      string
	}{
		"an item of a list": {old: `"1.9" # Kept.`, new: `"1.10" # Kept.`},
		"two apps":          {words: "image cart-prod shop-prod main=example.test/web:1.10", old: "1.9", new: "1.10"},
		"a new key":         {words: "replicas cart-prod 3", old: "\"1.9\"\n", new: "\"1.9\"\n      replicas: 3\n"},
		"a new list":        {words: "env cart-prod A=b", old: "\"1.9\"\n", new: "\"1.9\"\n      env:\n        - name: A\n          value: b\n"},
		"an item less": {
			values: listOfApps + "      env:\n      - {name: A, value: b}\n      - {name: C, value: d}\n", words: "env shop-prod A-", old: "      - {name: A, value: b}\n",
		},
		"a removed key":                {unset: "replicas", old: "      replicas: 2\n"},
		"also in a file with an alias": {values: listOfApps + "a: &a 1\nb: *a\n", unset: "replicas", old: "      replicas: 2\n"},
		"the last key of an app in a map": {
			loop: overMap, values: "env: prod\napps:\n  shop:\n    values: {replicas: 2}\n", unset: "replicas", old: "\n    values: {replicas: 2}", new: " {}",
		},
		"a default of the parent comes back": {
			loop: overMap, files: files{"root/values.yaml": "apps: {shop: {values: {replicas: 3}}}\n"},
			values: "env: prod\napps: {shop: {values: {replicas: 2, tag: v1}}}\n", unset: "replicas", old: "replicas: 2, ",
		},
		"or a null removes it": {
			loop: overMap, files: files{"root/values.yaml": "apps: {shop: {values: {extra: a}}}\n"},
			values: "env: prod\napps: {shop: {values: {extra: b, tag: v1}}}\n", remove: "extra", old: "extra: b", new: "extra: null",
		},
		"a constant is overridden": {
			source: "path: chart\n    helm: {valuesObject: {{ merge (dict) .values (dict \"replicas\" 2) | toJson }} }", words: "replicas cart-prod 3",
			old: "\"1.9\"\n", new: "\"1.9\"\n      replicas: 3\n",
		},
		"the first key of an item": {values: listOfApps + "  - name: blog\n", words: "replicas blog-prod 3", old: "blog\n", new: "blog\n    values:\n      replicas: 3\n"},
		"a parameter from a map":   {loop: overMap, source: parameter, values: mapOfApps, old: "'1.9'} # Kept.", new: "'1.10'} # Kept."},
		"images of Kustomize": {
			loop: overMap, source: "path: base\n    kustomize: {images: ['web=example.test/web:{{ .tag }}']}", values: mapOfApps, old: "'1.9'} # Kept.", new: "'1.10'} # Kept.",
		},
		"a list that the template builds": {
			source: "path: chart\n    helm: {valuesObject: {env: [{name: A, value: {{ .a }} }]}}", values: "env: prod\napps: [{name: shop, a: old}]\n",
			words: "env shop-prod A=new", old: "old", new: "new",
		},
		"a block of values":    {source: passesBlock, values: withBlocks, words: "replicas shop-prod 3", old: "replicas: 2", new: "replicas: 3"},
		"a new key in a block": {source: passesBlock, values: withBlocks, words: "image shop-prod main=example.test/web:v2", old: "2\n", new: "2\n    tag: v2\n"},
		"a block loses a key":  {source: passesBlock, values: withBlocks + "    tag: v1\n", unset: "tag", old: "    tag: v1\n"},
		"a file of the chart":  {source: fmt.Sprintf(fromFile, "tags/prod/%s"), files: files{"root/tags/prod/cart": "1.9\n", "root/tags/prod/shop": "1.9\n"}, edited: "root/tags/prod/shop", old: "1.9", new: "1.10"},
		"a key of such a file": {
			source: "path: chart\n    helm: {valuesObject: {tag: '{{ ($.Files.Get \"tags/prod/shop\" | fromYaml).release }}'}}", values: "env: prod\napps: [name: shop]\n",
			files: files{"root/tags/prod/shop": "release: v1\nkept: v1\n", "root/tags/test/shop": "release: v1\n"}, edited: "root/tags/prod/shop", old: "release: v1", new: "release: \"1.10\"",
		},
		"a new key in a file that is passed on whole": {
			source: "path: chart\n    helm: {values: {{ $.Files.Get (printf \"prod/%s.yaml\" $name) | quote }} }", words: "replicas shop-prod 3",
			files: files{"root/prod/shop.yaml": "tag: v1 # Kept.\n"}, edited: "root/prod/shop.yaml", old: "\n", new: "\nreplicas: 3\n",
		},
		"the parent's valuesObject": {
			files:  files{"boot/prod.yaml": previewtest.App("root-prod", "path: root, helm: {valuesObject: {env: prod, apps: [{name: shop, values: {tag: '1.9'}}]}}"), parentValues: "{}\n"},
			edited: "boot/prod.yaml", old: "1.9", new: "1.10",
		},
		"a default of two environments is overridden": {
			loop: overMap, source: parameter, values: "env: prod\n", files: inDefaults, old: "prod\n", new: "prod\napps:\n  shop:\n    tag: \"1.10\"\n",
		},
		"or changed with --file": {
			loop: overMap, source: parameter, values: "env: prod\n", files: inDefaults, file: "root/values.yaml",
			edited: "root/values.yaml", old: "'1.9'} # Kept.", new: "'1.10'} # Kept.",
		},
		"a key that only another environment has": {
			source: "path: chart\n    helm: {valuesObject: {{ index $.Values $name | toJson }} }", values: "env: prod\napps: [name: shop]\n",
			files: previewtest.Join(staging, files{"root/values-staging.yaml": "env: staging\napps: [name: shop]\nshop: {tag: v1}\n"}),
			old:   "]\n", new: "]\nshop:\n  tag: \"1.10\"\n",
		},
		"a value for all apps is overridden": {
			source: overridable, values: "replicas: 2\n" + withoutReplicas, words: "replicas cart-prod 3", old: "\"1.9\"\n", new: "\"1.9\"\n      replicas: 3\n",
		},
		"or changed for all":  {source: forAll, values: onlyNames, words: "image cart-prod shop-prod main=example.test/web:1.10", old: "1.9", new: "1.10"},
		"or for one and more": {source: forAll, values: onlyNames, file: parentValues, old: "1.9", new: "1.10"},

		"a value for all apps": {source: forAll, values: onlyNames, wantRefusal: parentValues + ":2 sets the key \"tag\", and editing that file would also change other apps"},
		"an alias": {
			values: "env: prod\napps:\n- {name: cart, values: &all {tag: '1.9'}}\n- {name: shop, values: *all}\n", wantRefusal: "would also change other apps",
		},
		"a list of apps in the defaults": {values: "env: prod\n", files: files{"root/values.yaml": listOfApps}, wantRefusal: "root/values.yaml:9 sets the key \"tag\", and editing that file might also change other apps"},
		"a file without the environment": {source: fmt.Sprintf(fromFile, "tags/%s"), files: files{"root/tags/shop": "1.9\n"}, wantRefusal: "might also change other apps"},
		"a file that another parent reads": {
			source: fmt.Sprintf(fromFile, "tags/prod/%s"), files: previewtest.Join(staging, files{"root/tags/prod/shop": "1.9\n"}), wantRefusal: "would also change other apps",
		},
		"a shared file is not overridden": {
			source: "path: chart\n    helm: {valuesObject: {{ merge (dict) .values (dict \"replicas\" ($.Files.Get \"prod/replicas\" | atoi)) | toJson }} }",
			files:  files{"root/prod/replicas": "2"}, values: withoutReplicas, words: "replicas shop-prod 3",
			wantRefusal: "root/prod/replicas:1 sets the key \"replicas\", and editing that file would also change other apps",
		},
		"nor one whose value the template alters": {
			source: "path: chart\n    helm: {valuesObject: {{ merge (dict) .values (dict \"replicas\" ($.Files.Get \"prod/cart\" | len)) | toJson }} }",
			files:  files{"root/prod/cart": "xx"}, words: "replicas cart-prod 3", wantRefusal: "no value of the parent chart",
		},
		"an object of the parent": {
			files: files{"root/templates/tags.yaml": previewtest.ConfigMap("tags", "'{{ (last .Values.apps).values.tag }}'")}, wantRefusal: "would also change other apps",
		},
		"a constant of the template": {source: "path: chart\n    helm: {valuesObject: {tag: v1}}", wantRefusal: parentChart + " sets the key \"tag\", and no value of the parent chart"},
		"a template without quotes": {
			source: "path: chart\n    helm: {values: 'tag: {{ .values.tag }}'}", wantRefusal: "would alter the new value",
		},
		"another field of the source": {
			source: "path: chart\n    helm: {kubeVersion: '{{ .values.tag }}', valuesObject: {{ toJson .values }} }", wantRefusal: "also sets spec.source.helm.kubeVersion",
		},
		"a generated file": {values: "# Do not edit.\n" + listOfApps, wantRefusal: "it is generated"},
		"a secret":         {words: "env shop-prod DB_PASSWORD=" + appedit.Generated, wantRefusal: "--from-secret"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := previewtest.Join(parentRepo(cmp.Or(tc.loop, overList), cmp.Or(tc.source, passesObject), cmp.Or(tc.values, listOfApps)), tc.files)
			repo := appedit.OpenArgoFolder(t, t.TempDir(), tc.file, all)
			defer repo.Close()
			var edits *appedit.Edits
			editValues := func(request valuesedit.Request) *appedit.Edits {
				return fixture.Must(appedit.EditApps(t.Context(), repo, []string{"shop-prod"}, appedit.EditRequest{Request: request}))
			}
			switch {
			case tc.unset != "":
				edits = editValues(valuesedit.Request{Unset: []values.Path{values.PathOf(tc.unset)}})
			case tc.remove != "":
				edits = editValues(valuesedit.Request{Remove: []values.Path{values.PathOf(tc.remove)}})
			default:
				edits = fixture.Must(objects.Set(t.Context(), repo, setRequest(t, cmp.Or(tc.words, release), workload.Flags{})))
			}
			if refusal := refusalOf(edits); !strings.Contains(refusal, tc.wantRefusal) || edits.Refused() != (tc.wantRefusal != "") {
				t.Fatalf("the refusal is %q, want %q", refusal, tc.wantRefusal)
			}
			want := files{}
			if file := cmp.Or(tc.edited, parentValues); tc.old != "" {
				want[file] = strings.ReplaceAll(all[file], tc.old, tc.new)
			}
			fixture.Same(t, "the edited files", editedFiles(edits), want)
		})
	}
}

func TestAssumedCopiesOfParentStopNoEdit(t *testing.T) {
	t.Parallel()
	const bootstrap = "path: root, helm: {valueFiles: ['values-{{ .Values.env }}.yaml']}"
	files := previewtest.Join(parentRepo(overList, passesObject, listOfApps), previewtest.Chart("bootstrap", "", previewtest.App("root", bootstrap)))
	dir := t.TempDir()
	fixture.Check(t, os.MkdirAll(filepath.Join(dir, "root", "ci"), 0o755))
	fixture.Check(t, os.Symlink("../values-prod.yaml", filepath.Join(dir, "root", "ci", "prod-values.yaml")))
	repo := appedit.OpenArgoFolder(t, dir, "", files)
	defer repo.Close()
	edits := fixture.Must(objects.Set(t.Context(), repo, setRequest(t, "replicas shop-prod 3", workload.Flags{})))
	fixture.Same(t, "the edited files", editedFiles(edits), previewtest.Files{parentValues: strings.Replace(listOfApps, "replicas: 2", "replicas: 3", 1)})
}

func TestValuesOfChildHaveLinesOfParent(t *testing.T) {
	t.Parallel()
	const source = "path: chart\n    helm: {valuesObject: {{ merge (dict \"tag\" ($.Files.Get \"prod/tag\") \"fixed\" 2) .values | toJson }} }"
	repo := appedit.OpenArgoFolder(t, t.TempDir(), "", previewtest.Join(parentRepo(overList, source, listOfApps), previewtest.Files{"root/prod/tag": "v1"}))
	defer repo.Close()
	got := map[string]string{}
	for _, leaf := range fixture.Must(appedit.ListValues(t.Context(), repo, appedit.ValuesRequest{App: "shop-prod"})).Values {
		got[leaf.Path] = fmt.Sprint(leaf.Origin.File, ":", leaf.Origin.Line)
	}
	delete(got, "env") // It is a default of the chart.
	fixture.Same(t, "the origins", got, map[string]string{"replicas": parentValues + ":8", "tag": "root/prod/tag:1", "fixed": parentChart + ":0"})
}

func TestListNamesFileOfParent(t *testing.T) {
	t.Parallel()
	const fromFile = "path: chart\n    helm: {valuesObject: {tag: '{{ $.Files.Get (printf \"prod/%s\" $name) }}'}}"
	for name, tc := range map[string]struct{ source, values, want string }{
		"an entry with a value of the app": {passesObject, listOfApps, parentValues},
		"an empty one beside such a one":   {passesObject, "env: prod\napps: [{name: cart, values: {tag: v1}}, {name: shop}]\n", parentValues},
		"a file with the app's name":       {fromFile, "env: prod\napps: [name: cart, name: shop]\n", "root/prod/shop"},
		"an entry that all apps get": {
			"path: chart\n    helm: {values: {{ toYaml (omit $.Values \"apps\") | quote }} }", "env: prod\napps: [name: cart, name: shop]\nshop: {tag: v1}\n", "",
		},
		"an entry that gives nothing": {"path: chart", listOfApps, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			repo := appedit.OpenArgoFolder(t, t.TempDir(), "", previewtest.Join(parentRepo(overList, tc.source, tc.values), previewtest.Files{"root/prod/shop": "v7", "root/prod/old/shop": "v6"}))
			defer repo.Close()
			list := fixture.Must(appedit.ListSources(repo, []string{"shop-prod"}, ""))
			fixture.Same(t, "the file", list.Items[0].ParentFile, tc.want)
		})
	}
}

func TestLastValueFileOfTwins(t *testing.T) {
	t.Parallel()
	const feed = "envs/prod/feed.yaml"
	for name, tc := range map[string]struct{ first, twin, want string }{
		"a twin reads another last file":      {feed, "feed-zenith", "tenants/acme.yaml"},
		"the other app is no twin":            {feed, "news-zenith", ""},
		"the first file lacks the app's name": {"envs/prod/all.yaml", "feed-zenith", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			app := func(name, tenant string) string {
				return previewtest.App(name, "path: chart, helm: {valueFiles: [/"+tc.first+", /tenants/"+tenant+".yaml]}")
			}
			repo := appedit.OpenArgoFolder(t, t.TempDir(), "", previewtest.Join(previewtest.Chart("chart", "", ""), previewtest.Files{
				"apps/a.yaml": app("feed-acme", "acme"), "apps/z.yaml": app(tc.twin, "zenith"), tc.first: "{}\n", "tenants/acme.yaml": "{}\n", "tenants/zenith.yaml": "{}\n",
			}))
			defer repo.Close()
			list := fixture.Must(appedit.ListSources(repo, []string{"feed-acme"}, ""))
			fixture.Same(t, "the own files", strings.Join(list.Items[0].OwnFiles, " "), tc.want)
		})
	}
}
