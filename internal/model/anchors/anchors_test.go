package anchors_test

import (
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/anchors"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestRevise(t *testing.T) {
	const scalar, merged = "a: &x 1\nb: *x\nc: *x\n", "a: &x\n  p: 1\nb:\n  <<: *x\n"
	for name, tc := range map[string]struct{ text, set, want, followers, wantError string }{
		"the anchor":            {text: scalar, set: "a: 2", want: "a: &x 2\nb: *x\nc: *x\n", followers: "[b c]"},
		"an alias":              {text: scalar, set: "b: 2", want: "a: &x 2\nb: *x\nc: *x\n", followers: "[a c]"},
		"two values":            {text: scalar, set: "{b: 2, c: 3}", wantError: "f:1:4: keys that share this value"},
		"a key in an alias":     {text: "a: &x\n  p: 1\nb: *x\n", set: "b: {q: 2}", want: "a: &x\n  p: 1\n  q: 2\nb: *x\n", followers: "[a]"},
		"a merged key":          {text: merged, set: "b: {p: 2}", want: merged + "  p: 2\n", followers: "[]"},
		"the source of a merge": {text: merged, set: "a: {p: 2}", want: "a: &x\n  p: 2\nb:\n  <<: *x\n", followers: "[b.p]"},
		"a new key there":       {text: merged, set: "a: {q: 2}", want: "a: &x\n  p: 1\n  q: 2\nb:\n  <<: *x\n", followers: "[b.q]"},
		"an alias that moves":   {text: "a: &x 1\nb:\n- 5\n- *x\n- 7\n", set: "b: [1, 7]", want: "a: &x 1\nb:\n- *x\n- 7\n", followers: "[]"},
		"an alias in an item": {
			text: "a: &x 1\nb:\n- name: p\n  v: *x\n", set: "b: [{name: p, v: 2}]", want: "a: &x 2\nb:\n- name: p\n  v: *x\n", followers: "[a]",
		},
		"an item that is written anew": {text: "a: &x 1\nb:\n- name: p\n  v: *x\n  w: 1\n", set: "b: [{name: p, v: 1}]", wantError: "f:4:6: the edit would replace this alias"},
	} {
		t.Run(name, func(t *testing.T) {
			read := func(text string) map[string]any { return fixture.Must(values.Parse("", []byte(text))).Values }
			got, followers, err := anchors.Revise("f", []byte(tc.text), values.Merge(read(tc.text), read(tc.set)))
			if !fixture.FailsAs(t, err, tc.wantError) {
				fixture.Same(t, "the text", string(got), tc.want)
				fixture.Same(t, "the followers", fmt.Sprint(followers), tc.followers)
			}
		})
	}
}
