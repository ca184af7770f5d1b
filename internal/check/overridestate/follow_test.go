package overridestate_test

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func web() app.ID { return app.ID{Namespace: "shop", Release: "web"} }

func key() values.Path { return values.Path{}.Key("server").Key("key") }

// site is an app with one followed key. Like a repo, it keeps only the texts of its files between two runs.
type site struct {
	managed         map[string]any
	custom, choices []byte
	// versions has the key after each run, newest first.
	versions []overridestate.Version
}

func at(value any) map[string]any {
	if value == nil {
		return map[string]any{}
	}
	return map[string]any{"server": map[string]any{"key": value}}
}

func follow(managed, override any) *site {
	const others = "# Mine\nreplicas:   '2' # more readers\nserver:\n  port: 0x50\n"
	return &site{
		managed: at(managed), versions: []overridestate.Version{{Managed: values.At(at(managed), key()), Override: override}},
		custom:  fixture.Must(overridestate.Rewrite("custom", []byte(others), values.Leaf{Path: key(), Value: override})),
		choices: fixture.Must(overridestate.Choices{}.Following(key(), values.At(at(managed), key()), override).Text()),
	}
}

func (s *site) Origin(_ context.Context, _ values.Path, override any) overridestate.Origin {
	age := 0
	for age < len(s.versions) && values.Equal(s.versions[age].Override, override) {
		age++
	}
	return overridestate.Origin{Managed: s.versions[max(age-1, 0)].Managed, IsExact: true, Older: slices.Values(s.versions[age:])}
}

func (s *site) app() overridestate.App {
	return overridestate.App{
		ID: web(), Managed: &values.Document{Values: s.managed}, Custom: fixture.Must(values.Parse("custom", s.custom)),
		Choices: fixture.Must(overridestate.Parse(web(), s.choices)), Past: s,
	}
}

// reconcile gives the key a new managed value, and returns its override.
func (s *site) reconcile(managed any) overridestate.Override {
	a := s.app()
	updates, choices := a.Follow(context.Background(), at(managed))
	s.custom = fixture.Must(overridestate.Rewrite("custom", s.custom, updates...))
	s.choices = fixture.Must(choices.Update(a.Choices, s.choices))
	s.managed = at(managed)
	written := overridestate.Version{Managed: values.At(s.managed, key()), Override: values.At(s.app().Custom.Values, key())}
	s.versions = slices.Concat([]overridestate.Version{written}, s.versions)
	all := s.app().Overrides(context.Background(), secret.New())
	return all[slices.IndexFunc(all, func(o overridestate.Override) bool { return o.Path.Compare(key()) == 0 })]
}

func anyItem(depth int) *rapid.Generator[any] {
	scalar := rapid.SampledFrom([]any{"a", "b", "1", json.Number("1"), "yes", "--a=1", "--a=2", "a: b", "x\ny\n", "x\nz", "", true, nil})
	return rapid.Custom(func(t *rapid.T) any {
		if depth == 0 || rapid.Bool().Draw(t, "isScalar") {
			return scalar.Draw(t, "scalar")
		}
		item := rapid.MapOfN(rapid.SampledFrom([]string{"k", "v"}), rapid.OneOf(anyItem(depth-1), anyList(depth-1)), 0, 2).Draw(t, "fields")
		if name := rapid.SampledFrom([]string{"", "a", "b", "c d"}).Draw(t, "name"); name != "" {
			item["name"] = name
		}
		return item
	})
}

func anyList(depth int) *rapid.Generator[any] {
	return rapid.Custom(func(t *rapid.T) any { return append([]any{}, rapid.SliceOfN(anyItem(depth), 0, 4).Draw(t, "items")...) })
}

// versionOf draws a list or a text that differs from another in one or two places.
func versionOf(t *rapid.T, value any) any {
	for range rapid.IntRange(1, 2).Draw(t, "edits") {
		if text, isText := value.(string); isText {
			lines := strings.SplitAfter(text, "\n")
			i := rapid.IntRange(1, len(lines)-1).Draw(t, "line")
			line := rapid.SampledFrom([]string{"", "c: 1\n", "d: 2\n", "x = 1\n", "  - e\n"}).Draw(t, "text")
			value = strings.Join(slices.Replace(lines, i, i+rapid.IntRange(0, 1).Draw(t, "replaced"), line), "")
			continue
		}
		items := slices.Clone(value.([]any))
		i := rapid.IntRange(0, len(items)).Draw(t, "index")
		var fields map[string]any
		if i < len(items) {
			fields, _ = items[i].(map[string]any)
		}
		switch kind := rapid.IntRange(0, 3).Draw(t, "kind"); {
		case kind == 0 && i < len(items):
			items = slices.Delete(items, i, i+1)
		case kind > 1 && fields != nil:
			fields = maps.Clone(fields)
			fields[rapid.SampledFrom([]string{"k", "v"}).Draw(t, "field")] = anyItem(1).Draw(t, "value")
			items[i] = fields
		default:
			items = slices.Insert(items, i, anyItem(1).Draw(t, "item"))
		}
		value = items
	}
	return value
}

func TestFollowing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		base := rapid.OneOf(anyList(2), anyList(2), rapid.Just[any]("a: 1\nb:\n  - c\n  - d\n")).Draw(t, "base")
		user, platform := versionOf(t, base), versionOf(t, base)
		if got := follow(base, base).reconcile(platform); got.State != overridestate.Following || !values.Equal(got.Value, platform) {
			t.Fatalf("without edits, the override is %s: %v", got.State, got.Value)
		}

		s := follow(base, user)
		first := *s
		got := s.reconcile(platform)
		_, conflicts := treediff.Apply(treediff.Diff(base, user), platform)
		if got.State != overridestate.Conflict && (got.State != overridestate.Following || len(conflicts) > 0) {
			t.Fatalf("the override is %s, and the file is:\n%s", got.State, s.custom)
		}
		second := *s
		if again := s.reconcile(platform); again.State != got.State || !bytes.Equal(s.custom, second.custom) {
			t.Fatalf("a second run makes the override %s, and the file:\n%s", again.State, s.custom)
		}
		if back := s.reconcile(base); back.State != overridestate.Following || !bytes.Equal(s.custom, first.custom) {
			t.Fatalf("the reversal makes the override %s, and the file:\n%s\nwant:\n%s", back.State, s.custom, first.custom)
		}
		if !bytes.Equal(s.choices, first.choices) {
			t.Fatalf("the edits have become:\n%s\nwant:\n%s", s.choices, first.choices)
		}
	})
}

func TestCommentsStayWithTheirItems(t *testing.T) {
	const file = "server:\r\n  key:\r\n    # the public name\r\n    - \"old\"\r\n    - mine   # until May\r\n"
	s := follow([]any{"old"}, []any{"old", "mine"})
	s.custom = []byte(file)
	s.reconcile([]any{"first", "old", "last"})
	const want = "server:\r\n  key:\r\n    - first\r\n    # the public name\r\n    - \"old\"\r\n    - last\r\n    - mine   # until May\r\n"
	if string(s.custom) != want {
		t.Errorf("got %q, want %q", s.custom, want)
	}
	if s.reconcile([]any{"old"}); string(s.custom) != file {
		t.Errorf("after the reversal, got %q, want %q", s.custom, file)
	}
}
