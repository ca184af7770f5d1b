package helmengine

import (
	"reflect"
	"testing"

	"github.com/Masterminds/sprig/v3"
)

func TestFasterCopyEqualsSprigs(t *testing.T) {
	type files map[string][]byte
	type metadata struct{ Keywords []string }
	sample := func() map[string]any {
		return map[string]any{
			"Files": files{"a": []byte("text"), "empty": {}, "none": nil},
			"Chart": &metadata{Keywords: []string{"k"}},
			"Values": map[string]any{
				"null": nil, "unset": map[string]any(nil), "empty": map[string]any{}, "int": int64(1), "float": 1.5,
				"list": []any{nil, "a", map[string]any{"b": true}},
			},
		}
	}
	sprigCopy := sprig.TxtFuncMap()["mustDeepCopy"].(func(any) (any, error))
	want, err := sprigCopy(sample())
	if err != nil {
		t.Fatal(err)
	}
	original := sample()
	got, err := fasterCopy(sprigCopy)(original)
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("got %#v and %v, want %#v", got, err, want)
	}
	values := got.(map[string]any)["Values"].(map[string]any)
	values["empty"].(map[string]any)["new"] = 1
	values["list"].([]any)[2].(map[string]any)["b"] = false
	if !reflect.DeepEqual(original, sample()) {
		t.Errorf("a change of the copy has reached the original: %#v", original)
	}
}
