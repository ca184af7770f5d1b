package objectpatch_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/objectpatch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const (
	password = "otter-umbrella-83"

	strategic  = objectpatch.Strategic
	merge      = objectpatch.Merge
	operations = objectpatch.JSON

	pod    = "apiVersion: v1\nkind: Pod\nspec: {hostname: a, containers: [{name: web, image: web, args: [" + password + "]}]}"
	custom = "apiVersion: example.test/v1\nkind: Route\nspec: {timeout: 1s, hosts: [a]}"
	web    = "{name: web, image: web, args: [" + password + "]}"
)

func TestParse(t *testing.T) {
	for name, tc := range map[string]struct{ patchType, text, wantErr string }{
		"JSON with tabs":            {strategic, "{\n\t\"spec\": {\"timeout\": \"2s\"}\n}", ""},
		"YAML between separators":   {strategic, "# Slower\n---\nspec:\n  timeout: 2s\n---\n", ""},
		"a byte order mark, CRLF":   {merge, "\ufeffspec:\r\n  timeout: 2s\r\n", ""},
		"UTF-16":                    {merge, "\xff\xfe" + strings.Join(strings.Split("spec: {timeout: 2s}", ""), "\x00") + "\x00", ""},
		"operations in YAML":        {operations, "- {op: replace, path: /spec/timeout, value: 2s}", ""},
		"an unknown type":           {"apply", "{}", "--type must be one of strategic, merge, json"},
		"only a comment":            {strategic, "# Nothing\n", "found 0 YAML documents"},
		"two documents":             {strategic, "a: 1\n---\nb: 2\n", "found 2 YAML documents"},
		"a key twice":               {strategic, "a: 1\na: " + password, "p.yaml:2: the patch is not valid JSON or YAML"},
		"an error in a later part":  {strategic, "# One\n---\na: 1\nb: " + password + ": c\n", "p.yaml:4: "},
		"operations without a type": {strategic, "[{op: remove, path: /a}]", "add --type json"},
		"fields as operations":      {operations, "{a: " + password + "}", "takes a list of operations"},
		"an unknown operation":      {operations, "[{op: set, path: /a, value: " + password + "}]", "takes a list of operations"},
		"an assignment":             {strategic, "spec.word=" + password, "expected the fields to change"},
		"null":                      {merge, "null", "expected the fields to change"},
		"too large":                 {merge, strings.Repeat(" ", objectpatch.MaxSize+1), "larger than 1 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			patch, err := objectpatch.Parse("p.yaml", tc.patchType, []byte(tc.text))
			if fixture.FailsAs(t, err, tc.wantErr) {
				fixture.Conceals(t, err, password)
				return
			}
			patched := fixture.Must(patch.Apply(fixture.Tree(t, custom)))
			fixture.Same(t, "spec", phrase.JSON(patched["spec"]), `{"hosts":["a"],"timeout":"2s"}`)
		})
	}
}

func TestApply(t *testing.T) {
	for name, tc := range map[string]struct{ object, patchType, patch, wantSpec, wantErr string }{
		"null removes":            {pod, strategic, "spec: {hostname: null}", "{containers: [" + web + "]}", ""},
		"a new item comes first":  {pod, strategic, "spec: {containers: [{name: b}]}", "{hostname: a, containers: [{name: b}, " + web + "]}", ""},
		"an item merges":          {pod, strategic, "spec: {containers: [{name: web, args: [b]}]}", "{hostname: a, containers: [{name: web, image: web, args: [b]}]}", ""},
		"an item goes":            {pod, strategic, "spec: {containers: [{name: web, $patch: delete}]}", "{hostname: a, containers: []}", ""},
		"merge replaces a list":   {pod, merge, "spec: {containers: [{name: b}]}", "{hostname: a, containers: [{name: b}]}", ""},
		"an operation appends":    {custom, operations, "[{op: add, path: /spec/hosts/-, value: b}]", "{timeout: 1s, hosts: [a, b]}", ""},
		"a large number":          {custom, merge, "spec: {timeout: 9007199254740993}", "{timeout: 9007199254740993, hosts: [a]}", ""},
		"a custom kind, new list": {custom, strategic, "spec: {timeout: null, paths: [b]}", "{hosts: [a], paths: [b]}", ""},
		"a custom kind, its list": {custom, strategic, "spec: {hosts: [b]}", "", "a Route has no strategic merge for spec.hosts"},
		"a custom kind, $patch":   {custom, strategic, "spec: {$patch: replace}", "", "a Route has no strategic merge"},
		"an item without a name":  {pod, strategic, "spec: {containers: [{args: [" + password + "]}]}", "", "does not contain declared merge key: name"},
		"a map as a name":         {pod, strategic, "spec: {containers: [{name: {a: b}}, {name: {a: b}}]}", "", "in place of its name"},
		"items of two types":      {pod, strategic, "spec: {containers: [null]}", "", "the patch does not apply"},
		"an unknown directive":    {pod, strategic, "spec: {$patch: " + password + "}", "", "unknown patch type"},
		"a missing path":          {pod, operations, "[{op: remove, path: /spec/tty}]", "", "/spec/tty"},
		"a missing field is set":  {custom, operations, "[{op: replace, path: /spec/port, value: 80}]", "{timeout: 1s, hosts: [a], port: 80}", ""},
		"a missing parent":        {custom, operations, "[{op: replace, path: /spec/tls/port, value: 80}]", "", "/spec/tls/port"},
		"a copy, then a change":   {custom, operations, "[{op: copy, from: /spec/hosts, path: /spec/b}, {op: remove, path: /spec/hosts}]", "{timeout: 1s, b: [a]}", ""},
		"copies that double":      {custom, operations, "[" + strings.Repeat("{op: copy, from: /spec/hosts, path: /spec/hosts/-}, ", 40) + "]", "", "they copy more than"},
		"a test that fails":       {pod, operations, "[{op: test, path: /spec/containers/0/args/0, value: b}]", "", "test failed"},
		"a list as the object":    {pod, operations, `[{op: replace, path: "", value: []}]`, "", "replaces the whole object"},
	} {
		t.Run(name, func(t *testing.T) {
			object := fixture.Tree(t, tc.object)
			patched, err := fixture.Must(objectpatch.Parse("-p", tc.patchType, []byte(tc.patch))).Apply(object)
			fixture.Same(t, "the original", object, fixture.Tree(t, tc.object))
			if fixture.FailsAs(t, err, tc.wantErr) {
				fixture.Conceals(t, err, password)
				return
			}
			fixture.Same(t, "spec", phrase.JSON(patched["spec"]), phrase.JSON(fixture.Value(t, tc.wantSpec)))
		})
	}
}
