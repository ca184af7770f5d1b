package plugin_test

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// listLayout says where the files of the app shop have a list.
type listLayout string

const (
	listInManifest   listLayout = "manifest"
	listInBase       listLayout = "base of an overlay"
	listInValues     listLayout = "values"
	listBeforeOwnEnd listLayout = "values, before an item of the template"
)

// listField is a list of a Deployment, below the spec of its pods.
type listField string

const (
	initContainers listField = "initContainers"
	arguments      listField = "containers[0].args"
	sources        listField = "containers[0].envFrom"
	variables      listField = "containers[0].env"
)

// item returns the item for a word such as "a" or "a2". The letter tells the items apart, and a digit changes one.
func (f listField) item(word string) any {
	name, version := word[:1], word[1:]
	switch f {
	case initContainers:
		return map[string]any{"name": name, "image": "job-" + name + ":1" + version}
	case variables:
		return map[string]any{"name": name, "value": "v" + version}
	case sources:
		source := map[string]any{"configMapRef": map[string]any{"name": name, "optional": true}}
		if version != "" {
			source["prefix"] = "P" + version
		}
		return source
	case arguments:
	}
	if name < "d" {
		return "--" + name + "=v" + version
	}
	return word
}

func (f listField) items(words []string) []any {
	items := []any{}
	for _, word := range words {
		items = append(items, f.item(word))
	}
	return items
}

func (f listField) path() treediff.Path {
	return fixture.Must(itempath.Parse("spec.template.spec." + string(f)))
}

// deployment returns the manifest of the Deployment, with a value in the place of the list.
func (f listField) deployment(t *testing.T, list any) string {
	t.Helper()
	object, err := values.DecodeObject("", []byte(strings.Replace(plainWeb, "  name: web\n", "  name: web\n  namespace: shop\n", 1)))
	fixture.Check(t, err)
	object, err = valuesedit.ItemEdit{Operation: valuesedit.Set, Path: f.path(), Value: list}.Apply(object)
	fixture.Check(t, err)
	return string(fixture.Must(values.Marshal(object)))
}

// listEdit is one run of edit. With listBeforeOwnEnd, the template prints the last item of before.
type listEdit struct {
	layout        listLayout
	field         listField
	before, saved []string
}

func (e listEdit) files(t *testing.T) map[string]string {
	t.Helper()
	items := e.field.items(e.before)
	files := map[string]string{"apps/shop.yaml": teamApplication("shop", folderSource("shop"))}
	written := e.field.deployment(t, items)
	template := "{{- toYaml .Values.items | nindent 12 }}"
	switch e.layout {
	case listInManifest:
		files["shop/web.yaml"] = written
		return files
	case listInBase:
		maps.Copy(files, overlayFiles("shop", "other"))
		files["base/web.yaml"] = written
		return files
	case listBeforeOwnEnd:
		template = "{{- with .Values.items }}{{ toYaml . | nindent 12 }}{{ end }}\n            - " + phrase.JSON(items[len(items)-1])
		items = items[:len(items)-1]
	case listInValues:
	}
	files["shop/Chart.yaml"] = "apiVersion: v2\nname: shop\nversion: 1.0.0\n"
	files["shop/values.yaml"] = "items: " + phrase.JSON(items) + "\n"
	files["shop/templates/web.yaml"] = strings.Replace(e.field.deployment(t, "LIST"), "LIST", template, 1)
	return files
}

// run saves the list in the editor, whose text is in the file savedFile. It reports whether the edit was written, and returns an
// error unless the app then renders the saved list, or else no file has changed.
func (e listEdit) run(t *testing.T, savedFile string) (isWritten bool, output string, _ error) {
	t.Helper()
	r := newRemoteRepo(t, e.files(t))
	saved := e.field.items(e.saved)
	r.write(t, savedFile, e.field.deployment(t, saved))
	code, out, errOut := runMain(t, "edit", "deployment/web", "--app", "shop", "--repo", r.dir, "--write", "--no-commit", "--offline")
	output = out + errOut
	if code != plugin.ExitDone {
		if changed := inClone(t, &r.platformRepo, "git status --porcelain"); changed != "" {
			return false, output, fmt.Errorf("the edit was refused, and changed %s", changed)
		}
		return false, output, nil
	}
	_, out, _ = runMain(t, "render", "shop", "--repo", r.dir, "--offline")
	rendered, _ := treediff.At(fixture.Must(manifest.Objects([]manifest.Text{{Content: out}}))[0].Tree, e.field.path()).([]any)
	if e.mayMoveVariables() {
		byText := func(a, b any) int { return strings.Compare(phrase.JSON(a), phrase.JSON(b)) }
		slices.SortFunc(rendered, byText)
		slices.SortFunc(saved, byText)
	}
	if got, want := phrase.JSON(append([]any{}, rendered...)), phrase.JSON(saved); got != want {
		return true, output, fmt.Errorf("the app renders %s, want %s", got, want)
	}
	return true, output, nil
}

// mayMoveVariables reports whether Kustomize or the template decides on the order of variables, which the user has not changed.
func (e listEdit) mayMoveVariables() bool {
	pairs := treediff.Pair(e.field.items(e.before), e.field.items(e.saved))
	keepsOrder := slices.IsSorted(slices.DeleteFunc(pairs, func(partner int) bool { return partner == treediff.None }))
	isPlacedByTool := e.layout == listInBase || e.layout == listBeforeOwnEnd
	return e.field == variables && isPlacedByTool && keepsOrder
}

// useEditorThatCopies returns a file whose text replaces that of each draft.
func useEditorThatCopies(t *testing.T) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "saved.yaml")
	t.Setenv("KUBE_EDITOR", "cp "+file)
	return file
}

func TestEditOfAList(t *testing.T) {
	savedFile := useEditorThatCopies(t)
	for name, tc := range map[string]struct {
		layout                 listLayout
		field                  listField
		before, saved, refusal string
	}{
		"a new first item, and a field less in the next": {listInManifest, sources, "a2", "b a", ""},
		"the same in an overlay":                         {listInBase, sources, "a2", "b a", ""},
		"the same in values":                             {listInValues, sources, "a2", "b a", ""},
		"another order beside a change":                  {listInManifest, initContainers, "a b c", "b a c2", ""},
		"a new item between others, in values":           {listInValues, initContainers, "a b", "a c b", ""},
		"the items of the template stay out of values":   {listBeforeOwnEnd, arguments, "a b e", "b2 a e", ""},
		"a template puts a variable where it likes":      {listBeforeOwnEnd, variables, "a b", "a b c", ""},
		"but not an argument":                            {listBeforeOwnEnd, arguments, "a e", "a e f", "a different order, in spec.template.spec.containers[name=main].args"},
		"a patch does not move what Kustomize merges":    {listInBase, variables, "a b c", "b a c2", "a patch cannot move"},
	} {
		t.Run(name, func(t *testing.T) {
			isWritten, output, err := listEdit{tc.layout, tc.field, strings.Fields(tc.before), strings.Fields(tc.saved)}.run(t, savedFile)
			if err != nil || isWritten != (tc.refusal == "") || !strings.Contains(output, tc.refusal) {
				t.Errorf("written: %t, error: %v, want the refusal %q:\n%s", isWritten, err, tc.refusal, output)
			}
		})
	}
}

func drawListEdit(t *rapid.T) listEdit {
	e := listEdit{
		layout: rapid.SampledFrom([]listLayout{listInManifest, listInBase, listInValues, listBeforeOwnEnd}).Draw(t, "layout"),
		field:  rapid.SampledFrom([]listField{initContainers, arguments, sources, variables}).Draw(t, "field"),
	}
	version := rapid.SampledFrom([]string{"", "2", "3"})
	names := rapid.Permutation(strings.Fields("a b c d e f g h")).Draw(t, "names")
	for range rapid.IntRange(1, 4).Draw(t, "length") {
		e.before = append(e.before, names[0]+version.Draw(t, "version"))
		names = names[1:]
	}
	e.saved = slices.Clone(e.before)
	for _, name := range names[:rapid.IntRange(1, 4).Draw(t, "steps")] {
		step := rapid.SampledFrom([]string{"insert", "remove", "move", "change"}).Draw(t, "step")
		word := name
		if step != "insert" && len(e.saved) > 0 {
			i := rapid.IntRange(0, len(e.saved)-1).Draw(t, "item")
			word = e.saved[i]
			if step == "change" {
				e.saved[i] = word[:1] + version.Draw(t, "version")
				continue
			}
			e.saved = slices.Delete(e.saved, i, i+1)
		}
		if step != "remove" {
			e.saved = slices.Insert(e.saved, rapid.IntRange(0, len(e.saved)).Draw(t, "place"), word)
		}
	}
	return e
}

func TestEditWritesTheSavedListOrNothing(t *testing.T) {
	part.LeaveToGate(t)
	savedFile := useEditorThatCopies(t)
	rapid.Check(t, func(rt *rapid.T) {
		e := drawListEdit(rt)
		isWritten, output, err := e.run(t, savedFile)
		if err != nil {
			rt.Fatalf("%+v: %v\n%s", e, err, output)
		}
		holdsWholeList := e.layout == listInManifest || e.layout == listInValues
		if holdsWholeList && !isWritten {
			rt.Fatalf("%+v: the edit is refused, although one file of the app has the whole list:\n%s", e, output)
		}
	})
}

// With several apps, the editor shows the list of the first, and the others repeat its changes.
func TestEditOfAListInSeveralApps(t *testing.T) {
	savedFile := useEditorThatCopies(t)
	for name, tc := range map[string]struct{ other, saved, want string }{
		"a new item goes before the same item":      {"d a b", "a c b", "d a c b"},
		"an item at the end stays there":            {"d", "a b c", "d c"},
		"a place that the other list does not have": {"a d", "a c b", ""},
		"another order of other items":              {"a b d", "b a", ""},
	} {
		t.Run(name, func(t *testing.T) {
			files := listEdit{layout: listInManifest, field: initContainers, before: []string{"a", "b"}}.files(t)
			files["apps/test.yaml"] = teamApplication("test", folderSource("test"))
			inTest := func(words string) string {
				return strings.Replace(initContainers.deployment(t, initContainers.items(strings.Fields(words))), "namespace: shop", "namespace: test", 1)
			}
			files["test/web.yaml"] = inTest(tc.other)
			r := newRemoteRepo(t, files)
			r.write(t, savedFile, initContainers.deployment(t, initContainers.items(strings.Fields(tc.saved))))
			const command = "edit deployment/web --app shop --app test --no-commit"
			if tc.want == "" {
				r.expect(t, command, plugin.ExitFinding, "edit this object separately")
				return
			}
			r.expect(t, command, plugin.ExitDone, "^OK")
			got, want := []byte(r.read(t, "test/web.yaml")), []byte(inTest(tc.want))
			fixture.Same(t, "the other app", fixture.Must(values.DecodeObject("", got)), fixture.Must(values.DecodeObject("", want)))
		})
	}
}
