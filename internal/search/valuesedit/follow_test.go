package valuesedit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestEditsOfAnOverride edits the list l, which was overridden when the managed value was seen, and follows since.
func TestEditsOfAnOverride(t *testing.T) {
	key := values.Path{}.Key("l")
	item := func(operation valuesedit.Operation, path, typed string) valuesedit.Request {
		parsed, err := itempath.Parse(path)
		if err != nil {
			t.Fatal(err)
		}
		return valuesedit.Request{Items: []valuesedit.ItemEdit{{Operation: operation, Path: parsed, Value: fixture.Value(t, typed), Typed: typed}}}
	}
	set := func(name, value string) valuesedit.Request {
		return valuesedit.Request{Set: []values.Assignment{{Name: name, Value: value}}}
	}
	text := func(list string) valuesedit.Request { return valuesedit.Request{Text: []byte("l: " + list + "\n")} }
	both := func(a, b valuesedit.Request) valuesedit.Request {
		return valuesedit.Request{Items: append(a.Items, b.Items...)}
	}
	removeJSON := item(valuesedit.Remove, "l", "b")
	removeJSON.Items[0].Typed = ""
	keptText := text("[a, u, v]")
	keptText.Keep = []values.Path{key}
	follow := valuesedit.Request{Follow: []values.Path{key}}
	for name, tc := range map[string]struct {
		seen, override, managed string
		request                 valuesedit.Request
		want                    string // the override, or a part of the error
	}{
		"a new item is refused":          {"[a, b]", "[a]", "[a, b, c]", item(valuesedit.Remove, "l", "c"), `["a"]`},
		"a new item is accepted":         {"[a, b]", "[a]", "[a, b, c]", follow, `["a","c"]`},
		"an append does not accept it":   {"[a, b]", "[a]", "[a, b, c]", item(valuesedit.Append, "l", "d"), "has a conflict"},
		"unless it names that item":      {"[a, b]", "[a]", "[a, b, c]", item(valuesedit.Append, "l", "c"), `["a","c"]`},
		"another removal does not":       {"[a, b, d]", "[a, d]", "[a, b, d, c]", item(valuesedit.Remove, "l", "d"), "has a conflict"},
		"nor does a field":               {"[{name: a}, b]", "[{name: a}]", "[{name: a}, b, c]", item(valuesedit.Set, "l[name=a].v", "x"), "has a conflict"},
		"the edit of a field wins":       {"[{name: a, v: x}]", "[{name: a, v: u}]", "[{name: a, v: p, w: p}]", follow, `[{"name":"a","v":"u","w":"p"}]`},
		"a removal answers for a field":  {"[{name: a, v: x}]", "[{name: a, v: u}]", "[{name: a, v: p}, b]", item(valuesedit.Remove, "l", "a"), `["b"]`},
		"but not that of another item":   {"[{name: a, v: x}]", "[{name: a, v: u}]", "[{name: a, v: p}, b]", item(valuesedit.Remove, "l", "b"), "has a conflict"},
		"a flag keeps its value":         {"[-l, a, -h, old]", "[-l, u, -h, old]", "[-l, p, -v, -h, new]", follow, `["-l","u","-v","-h","new"]`},
		"two versions need a person":     {"[run old 2]", "[run old 8]", "[run new 2]", follow, "by hand"},
		"an id keeps its digits":         {"[{name: a, v: x}]", "[{name: a, v: x}]", "[{name: a, v: x}]", item(valuesedit.Set, "l[name=a].v", "3108617"), `[{"name":"a","v":"3108617"}]`},
		"a list of strings gets strings": {"[a]", "[a]", "[a]", item(valuesedit.Append, "l", "true"), `["a","true"]`},

		"an index does not answer":          {"[a, b]", "[a]", "[a, b, c]", set("l[0]", "u"), "has a conflict"},
		"a saved file leaves the conflict":  {"[a, b]", "[a]", "[a, b, c]", text("[u]"), `["u"]`},
		"unless it has the item":            {"[a, b, d]", "[a, d]", "[a, b, c, e]", text("[a, c, e]"), `["a","c","e"]`},
		"the words of a line are merged":    {`"x = [old]\ny = old\n"`, `"x = [u, old]\ny = old\n"`, `"x = [new]\ny = new\n"`, follow, `"x = [u, new]\ny = new\n"`},
		"a saved line answers for its text": {`"x = 1\ny = old\n"`, `"x = 2\ny = old\n"`, `"x = 3\ny = new\n"`, text(`"x = 4\ny = old\n"`), `"x = 4\ny = new\n"`},
		"an option is appended whole":       {"[-o, a]", "[-o, a]", "[-o, a]", both(item(valuesedit.Append, "l", "-o"), item(valuesedit.Append, "l", "b")), `["-o","a","-o","b"]`},
		"but only once":                     {"[-o, a]", "[-o, a]", "[-o, a]", both(item(valuesedit.Append, "l", "-o"), item(valuesedit.Append, "l", "a")), `["-o","a"]`},
		"a repeated value needs an index":   {"[-o, a, -p, a]", "[-o, a, -p, a]", "[-o, a, -p, a]", item(valuesedit.Remove, "l", "a"), "--remove 'l[1]'"},
		"JSON does not name an empty text":  {`["", a, b]`, `["", a, b]`, `["", a, b]`, removeJSON, `["","a"]`},
		"a list in a text":                  {`"- name: a # why\n  v: x\n"`, `"- name: a # why\n  v: x\n"`, `"- name: a # why\n  v: p\n"`, item(valuesedit.Set, "l[name=a].w", "u"), `"- name: a # why\n  v: p\n  w: u\n"`},
		"another text":                      {`"a\nb\n"`, `"a\nb\n"`, `"a\nb\n"`, item(valuesedit.Append, "l", "u"), "kubectl apl edit shop/web --path l"},

		"a repeated append catches up":     {"[a]", "[a, u]", "[p]", item(valuesedit.Append, "l", "u"), `["p","u"]`},
		"so does a repeated removal":       {"[{name: a, v: x}, {name: b}]", "[{name: a, v: x}]", "[{name: a, v: p}, {name: b}]", item(valuesedit.Remove, "l", "b"), `[{"name":"a","v":"p"}]`},
		"and a repeated deletion":          {"[{name: a, v: x}, {name: b}]", "[{name: a, v: x}]", "[{name: a, v: p}, {name: b}]", item(valuesedit.Delete, "l[name=b]", ""), `[{"name":"a","v":"p"}]`},
		"and a repeated field":             {"[{name: a, v: x}]", "[{name: a, v: x, w: u}]", "[{name: a, v: p}]", item(valuesedit.Set, "l[name=a].w", "u"), `[{"name":"a","v":"p","w":"u"}]`},
		"a repeated removal answers none":  {"[a, b]", "[a]", "[a, b, c]", item(valuesedit.Remove, "l", "b"), "has a conflict"},
		"nobody has ever had the item":     {"[a]", "[a, u]", "[p]", item(valuesedit.Remove, "l", "z"), "no such item"},
		"an index means the list as it is": {"[{name: a}]", "[{name: a}, u]", "[p, {name: a}]", set("l[0].v", "w"), `["p",{"name":"a","v":"w"},"u"]`},
		"a saved file catches up":          {"[a]", "[a, u]", "[p]", text("[a, u, v]"), `["p","u","v"]`},
		"unless the list is kept":          {"[a]", "[a, u]", "[p]", keptText, `["a","u","v"]`},
		"or is set whole":                  {"[a]", "[a, u]", "[p]", set("l", "{a,v}"), `["a","v"]`},
		"both sides change one place":      {"[{name: a, v: x}]", "[{name: a, v: x}, u]", "[{name: a, v: p}]", set("l[0].v", "u"), "--follow l --write"},
	} {
		t.Run(name, func(t *testing.T) {
			parse := func(list string) *values.Document {
				doc, err := values.Parse("file", []byte("l: "+list+"\n"))
				if err != nil {
					t.Fatal(err)
				}
				return doc
			}
			seen, custom := parse(tc.seen).Values, parse(tc.override)
			tc.request.Choices = overridestate.Choices{}.Following(key, seen["l"], custom.Values["l"])
			tc.request.Past = overridestate.Change{ManagedBefore: seen, CustomBefore: custom.Values}
			edit, err := tc.request.Apply(t.Context(), inventory.App{ID: app.ID{Namespace: "shop", Release: "web"}, Managed: parse(tc.managed)}, []byte(custom.Text()))
			got := fmt.Sprint(err)
			if err == nil {
				got = phrase.JSON(edit.App.Custom.Values["l"])
			}
			if !strings.Contains(got, tc.want) {
				t.Errorf("got %s, want %s", got, tc.want)
			}
		})
	}
}

func TestWhichCopiesFollow(t *testing.T) {
	for name, tc := range map[string]struct {
		custom      string
		assignments []values.Assignment
		follows     bool
	}{
		"an item by its index":        {"", []values.Assignment{{Name: "l[0]", Value: "u"}}, true},
		"the next index":              {"", []values.Assignment{{Name: "l[2]", Value: "u"}}, true},
		"a field as JSON":             {"", []values.Assignment{{Name: "l[1].v", Value: "[1]", JSON: true}}, true},
		"an index after a comma":      {"", []values.Assignment{{Name: "other", Value: "1,l[0]=u"}}, true},
		"a whole list with brackets":  {"", []values.Assignment{{Name: "l", Value: "{a,u[0]}"}}, false},
		"an index into a typed list":  {"", []values.Assignment{{Name: "l", Value: "{a,b}"}, {Name: "l[0]", Value: "u"}}, false},
		"an index of another list":    {"", []values.Assignment{{Name: "l", Value: "{a}"}, {Name: "other[0]", Value: "u"}}, false},
		"an override that was before": {"l: [a]\n", []values.Assignment{{Name: "l[0]", Value: "u"}}, false},
	} {
		t.Run(name, func(t *testing.T) {
			managed := fixture.Must(values.Parse("managed", []byte("l: [a, {name: b}]\n")))
			edit := fixture.Must(valuesedit.Request{Set: tc.assignments}.Apply(t.Context(), inventory.App{Managed: managed}, []byte(tc.custom)))
			if got := edit.Choices.Follows(values.Path{}.Key("l")); got != tc.follows {
				t.Errorf("the list follows: %v, want %v", got, tc.follows)
			}
		})
	}
}
