package overrides

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

func TestWhy(t *testing.T) {
	t.Parallel()
	const container = "spec.template.spec.containers[0]"
	repo := newClone(t, platformFiles("shop/web", "replicas: 2\nseed: "+generated+"\n", "nodeSelector: {pool: a}\n"))
	repo.git.Write(t, customFile, "nodeSelector: {pool: a}\nimage: {tag: v2}\n")
	for name, tc := range map[string]struct {
		object, field string
		// keys has "KEY=VALUE LAYER STATE COMMAND" for each key.
		keys            []string
		hint, wantError string
	}{
		"a managed value":         {field: "spec.replicas", keys: []string{"replicas=2 managed committed --set replicas=VALUE"}},
		"an override in a map":    {field: "spec.template.spec.nodeSelector", keys: []string{`nodeSelector.pool="a" custom committed --set-string nodeSelector.pool=VALUE`}},
		"an uncommitted override": {field: container + ".image", keys: []string{`image.tag="v2" custom uncommitted --set-string image.tag=VALUE`}},
		"an empty list":           {field: container + ".env", keys: []string{"env=[] default --append-json env=ITEM"}},
		"a secret is masked":      {field: container + ".args", keys: []string{`seed="***" managed committed --set-string seed=VALUE`}},
		"a constant has no key":   {field: "spec.selector"},
		"a typo gets a hint":      {field: "spec.tempalte", hint: "template"},
		"a Secret is not shown":   {object: "secret/web", field: "stringData", wantError: "the fields of a Secret are not shown"},
	} {
		t.Run(name, func(t *testing.T) {
			request := WhyRequest{Object: "deploy/web", Field: fixture.Must(itempath.Parse(tc.field))}
			if tc.object != "" {
				request.Object = tc.object
			}
			found, err := Why(t.Context(), repo.Repo, request)
			if failsAs(t, err, tc.wantError) {
				return
			}
			var described []string
			for _, key := range found.Keys {
				described = append(described, describeKey(key))
			}
			same(t, "the keys", described, tc.keys)
			same(t, "the hint fits", strings.Contains(found.Hint, tc.hint), true)
			conceals(t, found, generated)
		})
	}
}

func describeKey(key FieldKey) string {
	var layer, committed string
	if key.Origin != nil {
		layer = string(key.Origin.Layer)
	}
	switch {
	case key.Uncommitted:
		committed = "uncommitted"
	case key.LastChange != nil:
		committed = "committed"
	}
	return phrase.Join(" ", key.Key+"="+phrase.JSON(key.Value), layer, committed, strings.TrimPrefix(key.Command, "kubectl apl values shop/web "))
}

func TestWithMasksOf(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ plain, masked, want string }{
		"a masked field keeps its type": {plain: "{a: 1, pin: 1234}", masked: "{a: 1, pin: 0}", want: "{a: 1, pin: '***'}"},
		"a key can be the secret":       {plain: "{a: 1, word: 2}", masked: "{a: 1, other: 2}", want: "{a: 1, '***': '***'}"},
		"an item is masked alone":       {plain: "[a, word]", masked: "[a, other]", want: "[a, '***']"},
		"a shorter list hides all":      {plain: "[a, word]", masked: "[a]", want: "'***'"},
		"a text keeps its other words":  {plain: "use word", masked: "use ***", want: "use ***"},
	} {
		t.Run(name, func(t *testing.T) {
			plain := fixture.Value(t, tc.plain)
			same(t, "the value", withMasksOf(plain, plain, fixture.Value(t, tc.masked)), fixture.Value(t, tc.want))
		})
	}
}
