package validate

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// webManifest has its memory on line 12.
const webManifest = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: main
        image: web:1
        resources: {limits: {cpu: 1, memory: 1Gi}}
`

const overlayFile = "prod/kustomization.yaml"

// fileCase is a change of an overlay and its base.
type fileCase struct {
	committed, changed previewtest.Files
	isHook             bool
	want               string // the findings, with commas between them
}

func runFileCases(t *testing.T, cases map[string]fileCase) {
	t.Helper()
	start := previewtest.Files{
		"app.yaml": previewtest.App("prod", "path: prod"), overlayFile: "resources: [../base]\n",
		"base/kustomization.yaml": "resources: [a.yaml, b.yaml]\n", "base/a.yaml": webManifest, "base/b.yaml": mailManifest(),
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			found := validateChange(t, previewtest.Join(start, tc.committed), tc.changed, tc.isHook)
			fixture.Same(t, "the findings", strings.Join(found, ", "), tc.want)
		})
	}
}

func mailManifest() string { return strings.ReplaceAll(webManifest, "web", "mail") }

// overlayWith returns the overlay with more fields from its second line on, and other files as pairs of a name and a text.
func overlayWith(fields string, others ...string) previewtest.Files {
	files := previewtest.Files{overlayFile: "resources: [../base]\n" + fields}
	for pair := range slices.Chunk(others, 2) {
		files[pair[0]] = pair[1]
	}
	return files
}

func TestValidateTextOfFiles(t *testing.T) {
	t.Parallel()
	type files = previewtest.Files
	const (
		jsonPatch = "patches: [{path: p.yaml, target: {name: web}}]\n"
		secret    = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  url: https://db.example.test\n  password: warm-kettle-19\n"
	)
	plain := files{"app.yaml": previewtest.App("prod", "path: plain"), "plain/a.yaml": webManifest + "        image: web:2\n"}
	runFileCases(t, map[string]fileCase{
		"nothing is wrong":              {},
		"syntax in a second document":   {committed: files{"base/a.yaml": webManifest + "---\nkind: A\nb: c: d\n"}, want: "error preview-failed base/a.yaml:15"},
		"in a JSON patch":               {committed: overlayWith(jsonPatch, "prod/p.yaml", "---\n- op: add\n  path: a: b\n"), want: "error preview-failed prod/p.yaml:3"},
		"in an inline patch":            {committed: overlayWith("patches:\n- patch: |\n    kind: A\n    b: c: d\n"), want: "error preview-failed " + overlayFile + ":5"},
		"in a file behind the first":    {committed: files{"base/a.yaml": "a: b: c\n", "base/b.yaml": "\na: b: c\n"}, want: "error preview-failed base/a.yaml:1, warning values-parse base/b.yaml:2"},
		"a duplicate key in a manifest": {committed: plain, want: "error values-parse plain/a.yaml:13"},
		"one that Kustomize refuses":    {committed: files{"base/a.yaml": plain["plain/a.yaml"]}, want: "error preview-failed base/a.yaml:13"},
		"one in a kustomization":        {committed: overlayWith("namePrefix: a\nnamePrefix: b\n"), want: "error values-parse " + overlayFile + ":3"},
		"one that loses no value":       {committed: overlayWith("namePrefix: a\nnamePrefix: a\n"), want: "warning values-parse " + overlayFile + ":3"},
		"one in an inline patch": {
			committed: overlayWith("patches:\n- patch: |\n    apiVersion: apps/v1\n    kind: Deployment\n    metadata: {name: web}\n    spec: {replicas: 1, replicas: 2}\n"),
			want:      "error values-parse " + overlayFile + ":7",
		},
		"one that the change leaves out": {committed: plain, changed: files{"plain/b.yaml": mailManifest()}, isHook: true},
		"a Secret that git has":          {committed: files{"base/a.yaml": webManifest + secret}, want: "info values-secret base/a.yaml:18, warning values-secret base/a.yaml:19"},
		"a secret in a JSON patch": {
			changed: overlayWith(jsonPatch, "prod/p.yaml", "- op: add\n  path: /spec/template/spec/containers/0/env\n  value: [{name: DB_PASSWORD, value: warm-kettle-19}]\n"),
			isHook:  true, want: "error values-secret prod/p.yaml:3",
		},
	})
}

func TestValidateGeneratedSecrets(t *testing.T) {
	t.Parallel()
	const value = "warm-kettle-19"
	generator := func(fields string, others ...string) previewtest.Files {
		return overlayWith("secretGenerator:\n- name: db\n  "+fields+"\n", others...)
	}
	refused := func(changed previewtest.Files, at string) fileCase {
		return fileCase{changed: changed, isHook: true, want: "error values-secret " + at}
	}
	inFile := generator("files: [password=data/a]", "prod/data/a", value+"\n")
	const exception = "secrets: [{app: default/db, path: stringData.password, rule: secret-object, reason: ours}]\n"
	runFileCases(t, map[string]fileCase{
		"a literal":             refused(generator("literals: [a="+value+"]"), overlayFile+":4"),
		"a file":                refused(inFile, "prod/data/a:1"),
		"a binary file":         refused(generator("files: [a.jks]", "prod/a.jks", "\x00\xfe"+value), "prod/a.jks:1"),
		"variables":             refused(generator("envs: [a.txt]", "prod/a.txt", "# a=b\r\nA="+value+"\r\nB=\r\n"), "prod/a.txt:2"),
		"a value of two lines":  refused(generator("envs: [a]", "prod/a", "A=b\n"+value+"==\n"), "prod/a:1"),
		"the older field env":   refused(generator("env: .env", "prod/.env", "PASSWORD="+value), "prod/.env:1"),
		"a literal as its file": {changed: generator("files: [password=" + value + "]"), isHook: true, want: "error preview-failed " + overlayFile + ":4, error values-secret " + overlayFile + ":4"},
		"a plugin": refused(overlayWith("generators: [g.yaml]\n", "prod/a", value,
			"prod/g.yaml", "{apiVersion: builtin, kind: SecretGenerator, metadata: {name: db}, files: [a]}"), "prod/a:1"),
		"a later line":      {committed: inFile, changed: previewtest.Files{"prod/data/a": value + "\nmore\n"}, isHook: true, want: "error values-secret prod/data/a:1"},
		"an old literal":    {committed: generator("literals: [a=" + value + "]"), changed: generator("literals: ['a=" + value + "', b=]"), isHook: true},
		"a moved file":      {committed: inFile, changed: generator("files: [b]", "prod/b", value+"\n", "prod/data/a", ""), isHook: true},
		"an encrypted file": {changed: generator("envs: [a]", "prod/a", "sops_version=3.9\nsops_mac=ENC[AES256_GCM,data:a]\n"), isHook: true},
		"an exception":      {committed: previewtest.Files{".apl.yaml": exception}, changed: inFile, isHook: true},
		"one that git has":  {committed: inFile, want: "warning values-secret prod/data/a:1"},
	})
}

func TestValidateRisks(t *testing.T) {
	t.Parallel()
	enforcing := func(level string) previewtest.Files {
		return previewtest.Files{
			"base/a.yaml": webManifest + "      hostNetwork: true\n",
			"base/b.yaml": "{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: " + level + "}}}\n",
		}
	}
	runFileCases(t, map[string]fileCase{
		"Pod Security allows the pods": {committed: enforcing("privileged")},
		"it forbids them":              {committed: enforcing("baseline"), want: "warning app-at-risk base/a.yaml:8"},
	})
}

func TestValidateUnmatchedEntries(t *testing.T) {
	t.Parallel()
	const (
		unmatched = "warning entry-unmatched " + overlayFile
		baseFile  = "base/kustomization.yaml"
		renames   = "resources: [a.yaml]\nimages: [{name: web, newName: shop}]\n"
		addsLabel = `[{"op": "add", "path": "/metadata/labels", "value": {"a": "b"}}]`
		deletes   = "{$patch: delete, apiVersion: apps/v1, kind: Deployment, metadata: {name: any}}"
	)
	patch := func(target, text string) string { return "- {target: " + target + ", patch: '" + text + "'}\n" }
	const local = "{apiVersion: v1, kind: ConfigMap, metadata: {name: local, annotations: {config.kubernetes.io/local-config: 'true'}}}"
	const localPod = "{apiVersion: v1, kind: Pod, metadata: {name: local, annotations: {config.kubernetes.io/local-config: 'true'}}, spec: {containers: [{image: job}]}}"
	const allLocal = "commonAnnotations: {config.kubernetes.io/local-config: 'true'}\n"
	runFileCases(t, map[string]fileCase{
		"an image of a local object":         {committed: overlayWith("images:\n- {name: job, newTag: '2'}\n- {name: shop, newTag: '2'}\n", "base/b.yaml", localPod), want: unmatched + ":4"},
		"one that its folder makes local":    {committed: overlayWith("", baseFile, "resources: [a.yaml]\nimages: [{name: web, newTag: '2'}]\n"+allLocal)},
		"an image that the base has renamed": {committed: overlayWith("images: [{name: web, newTag: '2'}]\n", baseFile, renames), want: unmatched + ":2"},
		"one that the overlay renames again": {committed: overlayWith("images: [{name: shop, newName: store}]\n", baseFile, renames)},
		"one that an earlier entry renames":  {committed: overlayWith("images: [{name: web, newName: a}, {name: a, newName: b}, {name: b, newName: c}]\n")},
		"an image of the Application":        {committed: previewtest.Files{"app.yaml": previewtest.App("prod", "path: prod, kustomize: {images: ['shop:2']}")}, want: "warning entry-unmatched app.yaml:7"},
		"a target with the prefix":           {committed: overlayWith("namePrefix: a-\npatches:\n" + patch("{name: web}", addsLabel) + patch("{name: a-web}", addsLabel)), want: unmatched + ":5"},
		"one with an earlier patch's label":  {committed: overlayWith("patches:\n" + patch("{name: web}", addsLabel) + patch("{labelSelector: a=b}", addsLabel))},
		"one that is deleted":                {committed: overlayWith("patches:\n" + patch("{name: web}", addsLabel) + patch("{name: web}", deletes))},
		"one that is never applied":          {committed: overlayWith("patches:\n"+patch("{name: local}", addsLabel), "base/b.yaml", local)},
		"an older kind of patch":             {committed: overlayWith("patchesJson6902:\n" + patch("{name: shop}", addsLabel)), want: unmatched + ":3"},
		"a component":                        {committed: overlayWith("components: [c]\n", "prod/c/kustomization.yaml", "{kind: Component, images: [{name: shop, newTag: '2'}]}")},
		"replicas":                           {committed: overlayWith("replicas:\n- {name: web, count: 2}\n- {name: shop, count: 2}\n"), want: "error preview-failed " + overlayFile + ":4"},
		"a patch that names its object": {
			committed: overlayWith("patches: [path: p.yaml]\n", "prod/p.yaml", "# Shop\n"+strings.ReplaceAll(webManifest, "web", "shop")), want: "error preview-failed prod/p.yaml:2",
		},
	})
}

func TestHookRefusesOnlyAddedErrors(t *testing.T) {
	t.Parallel()
	type files = previewtest.Files
	wrong := func(manifest string) string { return strings.Replace(manifest, "1Gi", "1GB", 1) }
	bothWrong := files{"base/a.yaml": wrong(webManifest), "base/b.yaml": wrong(mailManifest())}
	const broken = "a: b: c\n"
	inProject := strings.Replace(previewtest.App("prod", "path: prod"), "project: default", "project: team", 1)
	project := func(namespace string) string {
		return "{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: team}, spec: {sourceRepos: ['*'], " +
			"destinations: [{server: '*', name: '*', namespace: '" + namespace + "'}]}}"
	}
	cases := map[string]fileCase{
		"a repair":              {committed: bothWrong, changed: files{"base/a.yaml": webManifest}, want: "warning object-refused base/b.yaml:12"},
		"an edit on its line":   {committed: files{"base/a.yaml": wrong(webManifest)}, changed: files{"base/a.yaml": "\n" + strings.Replace(wrong(webManifest), "cpu: 1", "cpu: 2", 1)}, want: "warning object-refused base/a.yaml:13"},
		"another wrong value":   {committed: files{"base/a.yaml": wrong(webManifest)}, changed: files{"base/a.yaml": strings.Replace(webManifest, "1Gi", "2GB", 1)}, want: "error object-refused base/a.yaml:12"},
		"the same error again":  {committed: files{"base/a.yaml": wrong(webManifest)}, changed: bothWrong, want: "error object-refused base/b.yaml:12, warning object-refused base/a.yaml:12"},
		"a new app that has it": {committed: files{"base/a.yaml": wrong(webManifest)}, changed: files{"new.yaml": strings.Replace(previewtest.App("new", "path: base"), "namespace: ", "namespace: new-", 2)}, want: "error object-refused base/a.yaml:12"},
		"one behind a failure":  {committed: files{"base/a.yaml": broken, "base/b.yaml": wrong(mailManifest())}, changed: files{"base/a.yaml": webManifest}, want: "warning object-refused base/b.yaml:12"},
		"one with the repair":   {committed: files{"base/a.yaml": broken}, changed: files{"base/a.yaml": wrong(webManifest)}, want: "error object-refused base/a.yaml:12"},
		"a second failure":      {committed: files{"base/a.yaml": broken, "base/b.yaml": broken + broken}, changed: files{"base/a.yaml": webManifest}, want: "warning preview-failed base/b.yaml:1"},
		"a new one before it":   {committed: files{"base/b.yaml": broken}, changed: files{"base/a.yaml": broken}, want: "error preview-failed base/a.yaml:1"},
		"a new one behind it":   {committed: files{"base/a.yaml": broken}, changed: files{"base/b.yaml": broken}, want: "error values-parse base/b.yaml:1, warning preview-failed base/a.yaml:1"},
		"a deletion beside a repair": {
			committed: files{"base/b.yaml": broken}, want: "error object-refused base/a.yaml:4, error object-refused base/a.yaml:6",
			changed: files{"base/b.yaml": mailManifest(), "base/a.yaml": strings.Replace(webManifest, "  selector: {matchLabels: {app: web}}\n", "", 1)},
		},
		"a project that permits less": {
			committed: files{"project.yaml": project("*"), "app.yaml": inProject}, changed: files{"project.yaml": project("other")}, want: "warning object-refused app.yaml:6",
		},
	}
	for name, tc := range cases {
		tc.isHook = true
		cases[name] = tc
	}
	runFileCases(t, cases)
}
