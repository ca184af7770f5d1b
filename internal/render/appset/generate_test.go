package appset_test

import (
	"context"
	"errors"
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestDiff of internal/test/e2e compares the results of Generate with the controller's. These tests cover refusals.

var errNoRepo = errors.New("no such repo")

func generate(ctx context.Context, t *testing.T, spec string) error {
	t.Helper()
	set, err := values.DecodeObject("set", []byte("spec: {"+spec+"}"))
	if err != nil {
		t.Fatal(err)
	}
	apps, err := appset.Generate(ctx, set, func(_ context.Context, url, _ string) (fs.FS, error) {
		if url != "" {
			return nil, errNoRepo
		}
		return fstest.MapFS{
			".gitmodules":  {Data: []byte("[submodule \"x\"]\n\tpath = vendor/x\n")},
			"aliases.yaml": {Data: []byte("a: &a " + strings.Repeat("x", 100_000) + "\nb: [" + strings.Repeat("*a,", 100) + "]")},
			"broken.yaml":  {Data: []byte("a: 1\nb: *hunter2")},
			"dir/file":     {},
			"text.yaml":    {Data: []byte("hunter2")},
		}, nil
	})
	if err == nil || apps != nil {
		t.Fatalf("got %d Applications and error %v", len(apps), err)
	}
	return err
}

func withTemplate(text string) string {
	return `goTemplate: true, goTemplateOptions: [missingkey=error], generators: [{list: {elements: [{secret: hunter2}]}}],` +
		`template: {metadata: {name: web}, spec: {project: ` + phrase.JSON(text) + `}}`
}

func TestGenerateRefuses(t *testing.T) {
	list := "{list: {elements: [" + strings.Repeat("{},", 101) + "]}}"
	doubling := func(call string) string {
		return withTemplate(`{{ $a := .secret }}{{ range 64 }}{{ $a = ` + call + ` }}{{ end }}{{ $a }}`)
	}
	for name, tc := range map[string]struct{ spec, want string }{
		"Clusters":   {`generators: [{clusters: {}}]`, "spec.generators[0]: clusters is not supported"},
		"InMatrix":   {`generators: [{matrix: {generators: [` + list + `, {plugin: {}}]}}]`, `matrix.generators[1]: "plugin" is`},
		"NewerField": {`generators: [{git: {newer: 1}}]`, `"git.newer" is`},
		"TwoInOne":   {`generators: [{git: {}, list: {}}]`, "exactly one generator"},
		"MergeCrash": {`goTemplate: true, generators: [{matrix: {generators: [{list: {elements: [{values: {a: b}}]}}, ` +
			`{git: {directories: [{path: "*"}], values: {a: c}}}]}}]`, "the controller crashes"},
		"Pathspec":     {`generators: [{git: {files: [{path: ":(glob)*"}]}}]`, "git.files"},
		"OutsideRepo":  {`generators: [{git: {files: [{path: "../*"}]}}]`, "outside the repo"},
		"Submodule":    {`generators: [{git: {directories: [{path: "v*/x/*"}]}}]`, "submodules"},
		"Directive":    {withTemplate("") + `, templatePatch: "spec: {$patch: replace}"`, "$patch"},
		"Random":       {withTemplate(`{{ randAlpha 3 }}`), "the function randAlpha"},
		"Tpl":          {withTemplate(`{{ tpl .secret . }}`), "the function tpl, which needs Argo CD 3.6 or later, is not"},
		"OCI":          {`generators: [{oci: {repoURL: u, revision: v1}}]`, `"oci" is`},
		"Cycle":        {withTemplate(`{{ set . "a" . }}`), "32 MiB"},
		"GrowsInside":  {withTemplate(`{{ $a := dict }}{{ $top := list $a }}{{ range 64 }}{{ $b := dict }}{{ $_ := set $a "x" (list $b $b) }}{{ $a = $b }}{{ end }}{{ $top }}`), "32 MiB"},
		"CycleInPatch": {withTemplate("") + `, templatePatch: '{{ $_ := set . "a" . }}'`, "2 MiB"},
		"SelfMerge":    {withTemplate(`{{ $a := dict }}{{ merge $a (dict "a" $a) $a }}`), "32 MiB"},
		"SetParameter": {withTemplate(`{{ set . "a" 1 }}`), "changing a parameter"},
		"Recursion":    {withTemplate(`{{ if 1 }}{{ template "" }}{{ end }}`), "calls itself without end"},
		"SilentLoop":   {withTemplate(`{{ range 1000000000000 }}{{ end }}`), "loop rounds"},
		"Output":       {withTemplate(`{{ range 1000000000000 }}` + strings.Repeat("x", 1000) + `{{ end }}`), "32 MiB"},
		"Repeat":       {withTemplate(`{{ repeat 1000000000000 "x" }}`), "32 MiB"},
		"Until":        {withTemplate(`{{ until -9223372036854775808 }}`), "32 MiB"},
		"Replace":      {withTemplate(`{{ $a := repeat 100000 "x" }}{{ replace "x" $a $a }}`), "32 MiB"},
		"Width":        {withTemplate(`{{ printf "%9999999d" 1 }}`), "2 MiB"},
		"DoubledText":  {doubling(`print $a $a`), "32 MiB"},
		"DoubledList":  {doubling(`list $a $a`), "32 MiB"},
		"Aliases":      {`generators: [{git: {files: [{path: aliases.yaml}]}}]`, "aliases.yaml: YAML of more than 2 MiB"},
		"Applications": {`generators: [{matrix: {generators: [` + list + `,` + list + `]}}]`, "10000 Applications"},
	} {
		t.Run(name, func(t *testing.T) {
			if err := generate(t.Context(), t, tc.spec); !errors.Is(err, appset.ErrUnsupported) || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("got %q, want ErrUnsupported with %q", err, tc.want)
			}
		})
	}
}

func TestGenerateQuotesNoValue(t *testing.T) {
	for name, tc := range map[string]struct{ spec, want string }{
		"MissingKey":  {withTemplate("\n{{ .other }}"), `spec.template.spec.project: the template fails at line 2: map has no entry for key "other"`},
		"Fail":        {withTemplate(`{{ fail .secret }}`), "error calling fail"},
		"Range":       {withTemplate(`{{ range .secret }}{{ end }}`), "range can't iterate"},
		"Panic":       {withTemplate(`{{ slugify .secret .secret }}`), "error calling slugify"},
		"Environment": {withTemplate(`{{ env "HOME" }}`), `function "env" not defined`},
		"Network":     {withTemplate(`{{ if false }}{{ getHostByName "" }}{{ end }}`), `function "getHostByName" not defined`},
		"Patch":       {withTemplate("") + `, templatePatch: "a: *{{ .secret }}"`, "spec.templatePatch: invalid YAML"},
		"Name":        {`generators: [{list: {elements: [{a: back_office, b: hunter2}]}}], template: {metadata: {name: "{{a}}"}}`, `"back_office" is not a valid name`},
		"Element":     {`generators: [{list: {elements: [{a: [hunter2]}]}}]`, "list.elements[0].a"},
		"Elements":    {`generators: [{list: {elements: [hunter2]}}]`, "list.elements"},
		"File":        {`generators: [{git: {files: [{path: broken.yaml}]}}]`, "broken.yaml: invalid YAML"},
		"Scalar":      {`generators: [{git: {files: [{path: text.yaml}]}}]`, "text.yaml: the YAML is not"},
		"MergeKeys":   {`generators: [{merge: {mergeKeys: [a], generators: [{list: {elements: [{a: hunter2}, {a: hunter2}]}}, {}]}}]`, "same mergeKeys"},
		"Conflict":    {`generators: [{matrix: {generators: [{list: {elements: [{a: hunter2}]}}, {list: {elements: [{a: b}]}}]}}]`, "set a;"},
	} {
		t.Run(name, func(t *testing.T) {
			err := generate(t.Context(), t, tc.spec)
			if errors.Is(err, appset.ErrUnsupported) || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "hunter2") {
				t.Errorf("got %q, want a failure with %q and no value", err, tc.want)
			}
		})
	}
}

// unreadable is a repo in which the folder apps/module cannot be listed.
type unreadable struct{ fstest.MapFS }

func (u unreadable) ReadDir(name string) ([]fs.DirEntry, error) {
	if name == "apps/module" {
		return nil, fs.ErrPermission
	}
	return u.MapFS.ReadDir(name)
}

func TestGenerateBesideSubmodule(t *testing.T) {
	repo := unreadable{fstest.MapFS{".gitmodules": {Data: []byte("\tpath = apps/module\n")}, "apps/module/x": {}, "apps/web/x": {}}}
	set, err := values.DecodeObject("set", []byte(
		`spec: {generators: [{git: {directories: [{path: "apps/*"}]}}], template: {metadata: {name: "{{path.basename}}"}, spec: {}}}`))
	if err != nil {
		t.Fatal(err)
	}
	apps, err := appset.Generate(t.Context(), set, func(context.Context, string, string) (fs.FS, error) { return repo, nil })
	if err != nil || len(apps) != 2 || apps[0].Name() != "module" || apps[1].Name() != "web" {
		t.Errorf("got %d Applications and error %v, want module and web", len(apps), err)
	}
}

func TestGenerateKeepsCauses(t *testing.T) {
	if err := generate(t.Context(), t, `generators: [{matrix: {generators: [{git: {repoURL: other}}, {}]}}]`); !errors.Is(err, errNoRepo) {
		t.Errorf("got %q, want the error of files", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := generate(ctx, t, withTemplate("{{ .secret }}")); !errors.Is(err, context.Canceled) {
		t.Errorf("got %q, want the error of the context", err)
	}
}
