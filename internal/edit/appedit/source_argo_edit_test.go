package appedit

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const (
	ownFile    = "values/shop.yaml"
	sharedFile = previewtest.SharedFile
	appsFile   = "apps.yaml"
)

// openArgoFolder returns an Argo CD repository with some files, and without git. file is the value of --file.
func openArgoFolder(t fixture.T, dir, file string, files previewtest.Files) Repo {
	t.Helper()
	folder := fstest.MapFS{}
	for path, text := range files {
		folder[path] = &fstest.MapFile{Data: []byte(text)}
	}
	fixture.Check(t, os.CopyFS(dir, folder))
	tree := fixture.Must(repotree.Open(dir))
	sides, err := source.OpenWorkTree(context.Background(), source.Options{Dir: dir, Map: map[string]string{previewtest.URL: dir}})
	fixture.Check(t, err)
	request := preview.Request{Schemas: schema.NewCache(nil), Detector: secret.New(), Server: &apicheck.Server{}}
	index, err := argoapps.Open(context.Background(), argoapps.Input{Repo: sides, Request: request, Read: tree.Read, File: file})
	fixture.Check(t, err)
	return Repo{Deps: move.Deps{Warn: func(string, ...any) {}}, Tree: tree, Schemas: request.Schemas, Source: NewArgoSource(index), File: file}
}

// allValuesChart returns a chart whose one object has all its values.
func allValuesChart(dir, defaults string) previewtest.Files {
	const template = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ .Release.Name }} }\ndata: {all: {{ toJson .Values | quote }} }\n"
	return previewtest.Chart(dir, defaults, template)
}

// diffOf returns the lines that an edit removes and adds, each after its file.
func diffOf(edits *Edits) (lines []string) {
	for _, f := range edits.Apps[0].files.written() {
		for _, line := range changedLines(f, Hider{detector: secret.New()}) {
			sign := map[bool]string{true: " -", false: " +"}[line.Gone]
			lines = append(lines, f.path+sign+strings.TrimSpace(line.Text))
		}
	}
	return lines
}

func TestWhichLayerTakesAnEdit(t *testing.T) {
	t.Parallel()
	const (
		own        = "valueFiles: [/" + sharedFile + ", /" + ownFile + "]\n"
		shared     = "valueFiles: [/" + sharedFile + "]\n"
		twoOwn     = "valueFiles: [/" + ownFile + ", /values/shop-last.yaml]\n"
		components = "valueFiles: [/common/mail.yaml, /prod/auth.yaml, /prod/reports.yaml]\n"
		optional   = "ignoreMissingValueFiles: true\nvalueFiles: "
		parameter  = "parameters:\n- name: size\n  value: big # Raised.\n"
		encrypted  = "token: ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]\nsops: {mac: a, version: 3.9.0}\n"
	)
	type files = previewtest.Files
	wrapper := files{
		"shop/values.yaml": "sub:\n  limit: 1\n  other: 1\n", "shop/charts/sub/Chart.yaml": "{apiVersion: v2, name: sub, version: 1.0.0}\n",
		"shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: sub, version: 1.0.0}]}\n",
	}
	applied := files{"root.yaml": previewtest.App("root", "path: .")}
	ofComponents := files{
		"common/mail.yaml": "mail:\n  size: 1\n", "prod/auth.yaml": "auth:\n  size: 1\n  limits:\n    cpu: 1\n", "prod/reports.yaml": "reports:\n  size: 1\n",
	}
	built := func(fields string) files {
		return previewtest.Join(allValuesChart("built/charts/web", "size: small\nempty: null\n"),
			files{"built/kustomization.yaml": "helmCharts:\n- name: web\n  " + fields + "\n", "built/a.yaml": "size: a\n", "built/b.yaml": ""})
	}
	perCluster := func(valueFiles string) files {
		const set = `{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: shops}, spec: {generators: [clusters: {}],
  template: {metadata: {name: shop}, spec: {project: default, destination: {name: '{{name}}', namespace: shop},
    source: {repoURL: %q, path: web, helm: {ignoreMissingValueFiles: true, valueFiles: [%s]}}}}}}`
		return files{appsFile: fmt.Sprintf(set, previewtest.URL, valueFiles)}
	}
	for name, tc := range map[string]struct {
		// chart is web unless it is set. Only shop uses the chart shop.
		chart, helm, file string
		files             files
		// request is --set size=new unless it is set.
		request *valuesedit.Request
		want    []string
		// wantNote is in the notes. wantNoPlace is in the reason for a refusal, and wantError in the error.
		wantNote, wantNoPlace, wantError string
	}{
		"the last value file":                 {helm: twoOwn, want: []string{"values/shop-last.yaml +size: new"}},
		"also if an earlier one sets the key": {helm: twoOwn, files: files{ownFile: "size: a\n"}, want: []string{"values/shop-last.yaml +size: new"}},
		"the own file that sets the key": {
			helm: components, files: ofComponents, request: new(setting("auth.size=2")), want: []string{"prod/auth.yaml -size: 1", "prod/auth.yaml +size: 2"},
		},
		"or that has most of its path": {helm: components, files: ofComponents, request: new(setting("auth.limits.memory=2")), want: []string{"prod/auth.yaml +memory: 2"}},
		"or else the last one":         {helm: components, files: ofComponents, want: []string{"prod/reports.yaml +size: new"}},
		"not one in another folder": {
			helm: components, files: ofComponents, request: new(setting("mail.size=2")), want: []string{"prod/reports.yaml +mail:", "prod/reports.yaml +size: 2"},
		},
		"no lower file if no own one can take the edit": {
			helm: twoOwn, files: files{ownFile: "size: a\n"}, request: &valuesedit.Request{Unset: keys("size")}, wantNoPlace: "might also change other apps",
		},
		"not a file whose second document sets the key": {helm: own, files: files{ownFile: "size: a\n---\nsize: b\n"}, wantNoPlace: "Helm 4 takes the key from line 3"},
		"but one whose second document has another key": {helm: own, files: files{ownFile: "---\nsize: a\n---\nmore: b\n"}, want: []string{ownFile + " -size: ***", ownFile + " +size: ***"}},
		"JSON stays JSON": {
			helm: "valueFiles: [/shop.json]\n", files: files{"shop.json": "{\n  \"other\": 1,\n  \"more\": 2\n}\n"},
			request: &valuesedit.Request{Set: []values.Assignment{{Name: "size", Value: "new"}}, Unset: keys("more")},
			want:    []string{`shop.json -"other": 1,`, `shop.json -"more": 2`, `shop.json +"size": "new",`, `shop.json +"other": 1`},
		},
		"nor one below the value file of an assumed app": {
			helm: twoOwn, files: files{ownFile: "size: a\n", "values/prod.yaml": "size: b\n"}, request: &valuesedit.Request{Unset: keys("size")}, wantNoPlace: "might also change other apps",
		},
		"not an Application that nothing applies, in place of a chart that an example reads": {
			chart: "shop", files: files{"shop/values-example.yaml": "size: a\n"}, wantNoPlace: "shop/values.yaml sets the key \"size\", and editing that file would also change other apps",
		},
		"nor one that an app applies": {
			chart: "shop", files: previewtest.Join(applied, files{"shop/values-example.yaml": "size: a\n"}), wantNoPlace: "shop/values.yaml sets the key \"size\"",
		},
		"a file after the shared one": {helm: own, files: files{sharedFile: "size: a\n"}, want: []string{ownFile + " +size: new"}},
		"no file before the shared one": {
			helm: "valueFiles: [/" + ownFile + ", /" + sharedFile + "]\n", files: previewtest.Join(applied, files{sharedFile: "size: a\n"}),
			want: []string{appsFile + " +valuesObject:", appsFile + " +size: new"},
		},
		"and no Application that nothing applies": {helm: shared, wantNoPlace: "web/values.yaml sets the key \"size\""},
		"a value file before inline values":       {helm: own + "valuesObject: {other: 1}\n", want: []string{ownFile + " +size: new"}},
		"valuesObject":                            {helm: "valuesObject:\n  other: 1\n", want: []string{appsFile + " +size: new"}},
		"values":                                  {helm: "values: |\n  # Ours.\n  size: a # Why.\n", want: []string{appsFile + " -size: a # Why.", appsFile + " +size: new # Why."}},
		"values without a final newline":          {helm: "values: |-\n  other: 1\n", want: []string{appsFile + " +size: new"}},
		"inline values before the chart":          {chart: "shop", helm: "values: |\n  other: 1\n", request: new(setting("more=1")), want: []string{appsFile + " +more: 1"}},
		"the app's own chart":                     {chart: "shop", want: []string{"shop/values.yaml -size: small", "shop/values.yaml +size: new"}},
		"but a value file before its defaults":    {chart: "shop", helm: own, want: []string{ownFile + " +size: new"}},
		"which --unset leaves too":                {chart: "shop", helm: own, request: &valuesedit.Request{Unset: keys("size")}},
		"and which --remove hides":                {chart: "shop", helm: own, request: &valuesedit.Request{Remove: keys("size")}, want: []string{ownFile + " +size: null"}},
		"what a wrapper sets for its dependency": {
			chart: "shop", helm: "values: 'other: 1'\n", files: wrapper, request: new(setting("sub.limit=2")), want: []string{"shop/values.yaml -limit: 1", "shop/values.yaml +limit: 2"},
		},
		"unless the app has a value file": {chart: "shop", helm: own, files: wrapper, request: new(setting("sub.limit=2")), want: []string{ownFile + " +sub:", ownFile + " +limit: 2"}},
		"--remove deletes what a null would not": {
			chart: "shop", helm: "valueFiles: [/values/shop-last.yaml]\n", files: previewtest.Join(wrapper, files{ownFile: "other: 1\n"}),
			request: &valuesedit.Request{Remove: keys("sub.limit")}, want: []string{"shop/values.yaml -limit: 1"}, file: "shop/values.yaml",
		},
		"but only with --file": {
			chart: "shop", helm: own, files: wrapper, request: &valuesedit.Request{Remove: keys("sub.limit")}, wantNoPlace: "shop/values.yaml sets the key \"sub.limit\"",
		},
		"as --unset does":             {chart: "shop", helm: own, files: wrapper, request: &valuesedit.Request{Unset: keys("sub.limit")}, wantNoPlace: "shop/values.yaml sets the key \"sub.limit\""},
		"an optional file is created": {helm: optional + "[/values/shop-new.yaml]\n", want: []string{"values/shop-new.yaml +size: new"}},
		"but not one for secrets":     {helm: optional + "[/" + ownFile + ", /values/secrets.yaml]\n", want: []string{ownFile + " +size: new"}},
		"nor one that another app names": {
			helm: optional + "[/" + ownFile + ", /values/shop-new.yaml]\n", want: []string{ownFile + " +size: new"},
			files: files{"more.yaml": previewtest.App("more", "path: web, helm: {ignoreMissingValueFiles: true, valueFiles: [/values/shop-new.yaml]}")},
		},
		"the file of one cluster":      {files: perCluster("/" + ownFile + ", '/{{name}}/shop.yaml'"), want: []string{"in-cluster/shop.yaml +size: new"}},
		"not that of unknown clusters": {files: perCluster("/" + ownFile), wantNoPlace: "no file that is specific to this app"},
		"the valuesFile of helmCharts": {chart: "built", files: built("valuesFile: a.yaml"), want: []string{"built/a.yaml -size: a", "built/a.yaml +size: new"}},
		"an additional one":            {chart: "built", files: built("additionalValuesFiles: [b.yaml]"), want: []string{"built/b.yaml +size: new"}},
		"valuesInline": {
			chart: "built", files: built("valuesFile: a.yaml\n  valuesInline:\n    size: b"),
			want: []string{"built/kustomization.yaml -size: b", "built/kustomization.yaml +size: new"},
		},
		"unless the file wins": {
			chart: "built", files: built("valuesFile: a.yaml\n  valuesMerge: merge\n  valuesInline: {size: b}"), want: []string{"built/a.yaml -size: a", "built/a.yaml +size: new"},
		},
		"a new valuesInline, and not the pulled chart": {
			chart: "built", files: built("repo: https://charts.example.test"), want: []string{"built/kustomization.yaml +valuesInline:", "built/kustomization.yaml +size: new"},
		},
		"Kustomize drops a null there": {
			chart: "built", files: built("valuesInline: {other: 1}"), request: &valuesedit.Request{Remove: keys("size")}, wantError: "valuesInline by its own rules",
		},
		"a new valuesObject": {want: []string{appsFile + " +helm:", appsFile + " +valuesObject:", appsFile + " +size: new"}},
		"a parameter":        {helm: own + parameter, want: []string{appsFile + " -value: big # Raised.", appsFile + " +value: new # Raised."}},
		"a parameter that has to be a string": {
			helm: parameter, request: &valuesedit.Request{Set: []values.Assignment{{Name: "size", Value: "true", String: true}}},
			want: []string{appsFile + " -value: big # Raised.", appsFile + ` +value: "true" # Raised.`, appsFile + " +forceString: true"},
		},
		"a parameter takes no list": {helm: own + parameter, request: new(setting("size={a}")), wantNoPlace: "helm.parameters in apps.yaml sets the key \"size\""},

		"not an encrypted file": {
			helm: twoOwn, files: files{"values/shop-last.yaml": encrypted}, want: []string{ownFile + " +size: new"},
			wantNote: "values/shop-last.yaml has higher precedence and is encrypted",
		},
		"not a generated file": {helm: twoOwn, files: files{"values/shop-last.yaml": "---\n# Code generated by gen. DO NOT EDIT.\n"}, want: []string{ownFile + " +size: new"}},
		"not the file before it in another folder": {
			helm: "valueFiles: [/" + ownFile + ", /prod/last.yaml]\n", files: previewtest.Join(applied, files{"prod/last.yaml": encrypted}),
			want: []string{appsFile + " +valuesObject:", appsFile + " +size: new"},
		},
		"a comment about a generated password is no header": {
			helm: twoOwn, files: files{"values/shop-last.yaml": "# The password is generated by the chart.\n"}, want: []string{"values/shop-last.yaml +size: new"},
		},
		"not an override file": {
			chart: "shop", files: files{"shop/.argocd-source.yaml": "helm: {parameters: [{name: size, value: a}]}\n"},
			wantNoPlace: "helm.parameters in shop/.argocd-source.yaml sets the key \"size\"",
		},

		"not a chart that a broken Application names": {
			chart: "shop", files: files{"more.yaml": previewtest.App("more", "path: shop") + "\tproject: other\n"},
			want: []string{appsFile + " +helm:", appsFile + " +valuesObject:", appsFile + " +size: new"},
		},
		"a file in the folder that the root app applies": {
			helm: own, files: files{"root.yaml": previewtest.App("root", "path: values")}, want: []string{ownFile + " +size: new"},
		},
		"a file without a final newline": {
			files: files{appsFile: strings.TrimSuffix(previewtest.ShopAndBlog("web", "valuesObject:\n  size: a\n"), "\n")},
			want:  []string{appsFile + " -size: a", appsFile + " +size: new"},
		},
		"an Application that Kustomize labels": {
			helm: "values: |\n  size: a\n", want: []string{appsFile + " -size: a", appsFile + " +size: new"},
			files: files{"root.yaml": previewtest.App("root", "path: ."), "kustomization.yaml": "resources: [apps.yaml]\ncommonAnnotations: {team: a}\n"},
		},
		"but not one whose source it patches": {
			helm: "values: |\n  size: a\n", wantNoPlace: "root generates the Application",
			files: files{"root.yaml": previewtest.App("root", "path: ."), "kustomization.yaml": "resources: [apps.yaml]\npatches:\n" +
				"- {target: {name: shop}, patch: '- {op: add, path: /spec/source/helm/values, value: \"size: b\"}'}\n"},
		},

		"--file names a shared file":        {helm: own, file: sharedFile, want: []string{sharedFile + " +size: new"}},
		"--file names a missing file":       {helm: "valueFiles: [/values/shop-new.yaml]\n", file: "values/shop-new.yaml", want: []string{"values/shop-new.yaml +size: new"}},
		"--file is hidden by a later layer": {helm: own, file: sharedFile, files: files{ownFile: "size: a\n"}, wantNoPlace: ownFile + " sets the key \"size\""},
		"--file is never an encrypted file": {helm: twoOwn, file: "values/shop-last.yaml", files: files{"values/shop-last.yaml": encrypted}, wantNoPlace: "web/values.yaml sets the key \"size\""},
		"--file is a file of the app":       {helm: shared, file: ownFile, wantError: "is not a value file of shop"},

		"a list is copied": {
			helm: own, files: files{sharedFile: "list: [a]\n"}, request: new(setting("list[1]=b")),
			want: []string{ownFile + " +list:", ownFile + " +- a", ownFile + " +- b"}, wantNote: "list now replaces the list of " + sharedFile,
		},
		"--unset takes the last layer": {
			helm: own + parameter, files: files{ownFile: "size: a\n"}, request: &valuesedit.Request{Unset: keys("size")},
			want: []string{appsFile + " -parameters:", appsFile + " -- name: size", appsFile + " -value: big # Raised."},
		},
		"--unset leaves the values hidden that Argo CD ignores": {
			helm: "values: 'other: 1'\nvaluesObject:\n  size: a\n", request: &valuesedit.Request{Unset: keys("size")},
			want: []string{appsFile + " -valuesObject:", appsFile + " -size: a", appsFile + " +valuesObject: {}"},
		},
		"--unset leaves a shared file":  {helm: own, files: files{sharedFile: "size: a\n"}, request: &valuesedit.Request{Unset: keys("size")}, wantNoPlace: "would also change other apps"},
		"--unset leaves a shared chart": {helm: own, request: &valuesedit.Request{Unset: keys("size")}},
		"--remove takes all layers": {
			helm: "valueFiles: [/prod/a.yaml, /prod/b.yaml]\n", files: files{"prod/a.yaml": "more: 1\n", "prod/b.yaml": "more: 2\n"},
			request: &valuesedit.Request{Remove: keys("more")}, want: []string{"prod/a.yaml -more: 1", "prod/b.yaml -more: 2"},
		},
		"--remove hides a default":         {helm: own, request: &valuesedit.Request{Remove: keys("size")}, want: []string{ownFile + " +size: null"}},
		"--remove deletes the own default": {chart: "shop", request: &valuesedit.Request{Remove: keys("size")}, want: []string{"shop/values.yaml -size: small"}},
		"an alias is changed at its anchor": {
			helm: own, files: files{ownFile: "other: &size a\nsize: *size\n"}, want: []string{ownFile + " -other: &size a", ownFile + " +other: &size new"},
			wantNote: "also changes other",
		},
		"a null goes past valuesObject": {
			helm: own + "valuesObject: {size: a, more: 1}", request: &valuesedit.Request{Remove: keys("size")},
			want: []string{appsFile + " -valuesObject: {size: a, more: 1}", appsFile + " +valuesObject: {more: 1}", ownFile + " +size: null"},
		},
		"or into a new text":         {helm: shared, files: applied, request: &valuesedit.Request{Remove: keys("size")}, want: []string{appsFile + " +values: |", appsFile + " +size: null"}},
		"an empty key takes a value": {helm: own, files: files{ownFile: "limits:\n  # cpu: 1\n"}, request: new(setting("limits.size=a")), want: []string{ownFile + " +size: a"}},
		"unless its null hides one":  {helm: own, files: files{ownFile: "size:\n"}, request: new(setting("size.a=b")), wantError: "size is null and not a map"},
		"no place for a null":        {helm: "valuesObject: {size: a}", request: &valuesedit.Request{Remove: keys("size")}, wantNoPlace: "can be edited"},
		"defaults that are a value file too": {
			chart: "shop", helm: "valueFiles: [values.yaml]", request: &valuesedit.Request{Remove: keys("size")}, want: []string{"shop/values.yaml -size: small"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			repo := openArgoFolder(t, t.TempDir(), tc.file, previewtest.Join(
				allValuesChart("web", "size: small\n"), allValuesChart("shop", "size: small\n"),
				files{appsFile: previewtest.ShopAndBlog(cmp.Or(tc.chart, "web"), tc.helm), sharedFile: "", ownFile: "", "values/shop-last.yaml": ""}, tc.files))
			defer repo.Close()
			edits, err := EditApps(t.Context(), repo, []string{"shop"}, EditRequest{Request: *cmp.Or(tc.request, new(setting("size=new")))})
			if fixture.FailsAs(t, err, tc.wantError) {
				return
			}
			edited := edits.Apps[0]
			fixture.Same(t, "the changed lines", diffOf(edits), tc.want)
			fixture.Same(t, "whether it is refused", edits.Refused(), tc.wantNoPlace != "")
			said := strings.Join(edited.Notes, " ") + cmp.Or(edited.NoPlace, &NoPlace{}).Reason
			if slices.ContainsFunc(edited.Change.Findings, func(f finding.Finding) bool { return f.Rule == RuleNotOwn }) {
				said += RuleNotOwn
			}
			if want := tc.wantNote + tc.wantNoPlace; !strings.Contains(said, want) || (want == "" && said != "") {
				t.Errorf("the report says %q, want %q", said, want)
			}
		})
	}
}

func TestEditOfAFileThatSeveralChartsRead(t *testing.T) {
	t.Parallel()
	const entry = "- name: web\n  releaseName: %s\n  additionalValuesFiles: [all.yaml]\n"
	files := previewtest.Join(allValuesChart("built/charts/web", "size: small\nlist: []\n"), previewtest.Files{
		appsFile: previewtest.App("shop", "path: built"), "built/all.yaml": "list:\n- a\n- b\n- c\n",
		"built/kustomization.yaml": "helmCharts:\n" + fmt.Sprintf(entry, "one") + fmt.Sprintf(entry, "two"),
	})
	removeFirst := valuesedit.Request{Items: []valuesedit.ItemEdit{{Operation: valuesedit.Delete, Path: fixture.Must(itempath.Parse("list[0]"))}}}
	for name, tc := range map[string]struct {
		apps    []string
		request valuesedit.Request
		want    []string
	}{
		"one chart gets a place of its own": {[]string{"shop:two"}, setting("size=new"), []string{"built/kustomization.yaml +valuesInline:", "built/kustomization.yaml +size: new"}},
		"or none":                           {[]string{"shop:two"}, removeFirst, nil},
		"all its readers edit it, once":     {[]string{"shop:one", "shop:two"}, removeFirst, []string{"built/all.yaml -- a"}},
	} {
		t.Run(name, func(t *testing.T) {
			repo := openArgoFolder(t, t.TempDir(), "", files)
			defer repo.Close()
			edits, err := EditApps(t.Context(), repo, tc.apps, EditRequest{Request: tc.request})
			fixture.Check(t, err)
			fixture.Same(t, "the changed lines", diffOf(edits), tc.want)
			fixture.Same(t, "whether it is refused", edits.Refused(), tc.want == nil)
		})
	}
}

func TestInlineValuesKeepTheirOtherBytes(t *testing.T) {
	t.Parallel()
	apps := previewtest.ShopAndBlog("web", "values: |\n  # Saved on Windows.\r\n  \n  size: a\n  other: 1\n")
	repo := openArgoFolder(t, t.TempDir(), "", previewtest.Join(allValuesChart("web", ""), previewtest.Files{appsFile: apps, sharedFile: ""}))
	defer repo.Close()
	edits, err := EditApps(t.Context(), repo, []string{"shop"}, EditRequest{Request: setting("size=new")})
	fixture.Check(t, err)
	edited := strings.Replace(string(edits.Apps[0].files.editable().after), "new\r", "new", 1) // The edited line may end either way.
	fixture.Same(t, "the file", edited, strings.Replace(apps, "size: a", "size: new", 1))
}

// drawLayer returns the text of a layer that sets some of a few keys, with comments.
func drawLayer(t *rapid.T, name string) string {
	text := "# The values of " + name + ".\n"
	for _, part := range []string{"size: %s # Why.\n", "\nlimits:\n  # The limit.\n  memory: %s\n", "list:\n- %s\n", "other: '%s'\n"} {
		if rapid.Bool().Draw(t, name) {
			text += fmt.Sprintf(part, name)
		}
	}
	return text
}

func indented(text string) string {
	return "  " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n  ") + "\n"
}

// drawStack returns a repo in which shop has a random stack of layers.
func drawStack(t *rapid.T) previewtest.Files {
	files := previewtest.Join(allValuesChart("web", drawLayer(t, "web")), allValuesChart("own", drawLayer(t, "own")))
	names := []string{sharedFile, ownFile, "values/last.yaml"}
	for _, name := range names {
		files[name] = drawLayer(t, strings.TrimSuffix(path.Base(name), ".yaml"))
	}
	var helm string
	if read := rapid.Permutation(names).Draw(t, "order")[:rapid.IntRange(0, len(names)).Draw(t, "files")]; len(read) > 0 {
		helm = "valueFiles: [/" + strings.Join(read, ", /") + "]\n"
	}
	switch rapid.IntRange(0, 2).Draw(t, "inline") {
	case 1:
		helm += "valuesObject:\n" + indented(drawLayer(t, "object")+"kind: object\n")
	case 2:
		helm += "values: |\n" + indented(drawLayer(t, "text"))
	}
	if key := rapid.SampledFrom([]string{"", "size", "limits.memory"}).Draw(t, "parameter"); key != "" {
		helm += "parameters:\n- name: " + key + "\n  value: parameter\n"
	}
	files[appsFile] = previewtest.ShopAndBlog(rapid.SampledFrom([]string{"web", "own"}).Draw(t, "chart"), helm)
	files["root.yaml"] = previewtest.App("root", "path: .")
	save := rapid.SampledFrom([]func(string) string{
		strings.Clone,
		func(text string) string { return strings.ReplaceAll(text, "\n", "\r\n") },
		func(text string) string { return yamltext.ByteOrderMark + text },
		func(text string) string { return "---\n" + text },
	}).Draw(t, "how the files are saved")
	for _, name := range append(names, appsFile, "own/values.yaml") {
		files[name] = save(files[name])
	}
	return files
}

// renderedValues returns the values that the templates of an app get from Helm.
func renderedValues(t *rapid.T, repo Repo, name string) map[string]any {
	texts, err := argoapps.Matching(repo.Source.(argoSource).apps(), name)[0].Objects(t.Context())
	fixture.Check(t, err)
	return fixture.Tree(t, kubefields.NestedString(fixture.Must(manifest.Objects(texts))[0].Tree, "data", "all"))
}

// TestSetInAnyStack sets one key in random stacks of layers. Helm must then have the new value, and all other values of both
// apps as before. Of all files, only the line of the old value may go.
func TestSetInAnyStack(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	newFolder := t.TempDir
	rapid.Check(t, func(t *rapid.T) {
		files := drawStack(t)
		key := keys(rapid.SampledFrom([]string{"size", "limits.memory", "limits.cpu", "more"}).Draw(t, "key"))[0]
		before := openArgoFolder(t, newFolder(), "", files)
		defer before.Close()
		edits, err := EditApps(t.Context(), before, []string{"shop"}, EditRequest{Request: setting(key.Name() + "=new")})
		fixture.Check(t, err)
		written := edits.Apps[0].files.written()
		if edits.Refused() || len(written) != 1 {
			t.Fatalf("%d files change: %s", len(written), phrase.JSON(edits))
		}

		edited := written[0]
		after := openArgoFolder(t, newFolder(), "", previewtest.Join(files, previewtest.Files{edited.path: string(edited.after)}))
		defer after.Close()
		for name, want := range map[string]map[string]any{
			"shop": values.With(renderedValues(t, before, "shop"), key, "new"), "blog": renderedValues(t, before, "blog"),
		} {
			if got := renderedValues(t, after, name); !values.Equal(got, want) {
				t.Fatalf("%s has the values %v, want %v", name, got, want)
			}
		}
		if gone := goneLines(edited); len(gone) > 1 || (gone != nil && !keepsAllButValue(gone[0], edited.after)) {
			t.Fatalf("%s has lost the lines %q:\n%s", edited.path, gone, edited.after)
		}
		if bytes.Contains(edited.before, []byte("\r")) && bytes.Count(edited.after, []byte("\r\n")) != bytes.Count(edited.after, []byte("\n")) {
			t.Fatalf("%s has mixed line endings: %q", edited.path, edited.after)
		}
	})
}

// goneLines returns the lines of a file that it does not have in the same order after an edit, byte for byte.
func goneLines(edited file) (gone []string) {
	left := slices.Collect(strings.Lines(string(edited.after)))
	for line := range strings.Lines(string(edited.before)) {
		i := slices.Index(left, line)
		if i < 0 {
			gone = append(gone, line)
		}
		left = left[i+1:]
	}
	return gone
}

// keepsAllButValue reports whether a text has a line with the value "new", and with the same key and comment as an old line.
func keepsAllButValue(old string, text []byte) bool {
	return bytes.Contains(text, []byte(regexp.MustCompile(`: \w+`).ReplaceAllString(old, ": new")))
}
