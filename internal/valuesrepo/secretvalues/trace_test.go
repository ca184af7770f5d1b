package secretvalues_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestIn(t *testing.T) {
	const token = "Rb5Ym2Wk8Nd3"
	// The chart writes login to a Secret if mail is true.
	chart := secretvalues.Tracer(func(tree map[string]any, candidates []marker.Value) []marker.Value {
		return slices.DeleteFunc(slices.Clone(candidates), func(v marker.Value) bool { return tree["mail"] != true || v.Path[0].Key != "login" })
	})
	on, off := map[string]any{"mail": true}, map[string]any{"mail": false}
	digest := "web@sha256:" + strings.Repeat("a1", 32)
	for name, tc := range map[string]struct {
		trace           secretvalues.Tracer
		managed, custom map[string]any
		key             string
		value, want     any
	}{
		"a token without a chart":      {key: "login", value: token, want: "***"},
		"a line without a chart":       {key: "login", value: "a: b\nc: " + token + "\n", want: "a: b\n***\n"},
		"an item without a chart":      {key: "login", value: []any{"a", "id-" + token}, want: []any{"a", "***"}},
		"a word without a chart":       {key: "login", value: "juniper", want: "juniper"},
		"a tag":                        {key: "tag", value: "4f9c2a71", want: "4f9c2a71"},
		"a digest":                     {key: "sidecar", value: digest, want: digest},
		"the host of a cluster":        {key: "host", value: "git.lke512345.example.test", want: "git.lke512345.example.test"},
		"a word for a Secret":          {trace: chart, managed: on, key: "login", value: "juniper", want: "***"},
		"a token for no Secret":        {trace: chart, managed: on, key: "build", value: token, want: token},
		"an override adds the Secret":  {trace: chart, managed: off, custom: on, key: "login", value: token, want: "***"},
		"an override drops the Secret": {trace: chart, managed: on, custom: off, key: "login", value: token, want: "***"},
	} {
		t.Run(name, func(t *testing.T) {
			got := tc.trace.In(tc.managed, tc.custom, values.Path{}.Key(tc.key), tc.value).Conceal(tc.value)
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
