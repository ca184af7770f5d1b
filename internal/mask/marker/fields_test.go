package marker_test

import (
	"strconv"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/alloc"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestConcealMasksEachFieldInACopy(t *testing.T) {
	id := manifest.ID{Kind: "ConfigMap", Name: "a"}
	spec := values.Path{}.Key("spec")
	fields := marker.Fields{id: {spec.Key("args").Index(1), spec.Key("auth").Key("user"), spec.Key("auth"), spec.Key("absent")}}
	newSpec := func() any {
		return map[string]any{"args": []any{"--token", "t"}, "auth": map[string]any{"user": "u", "realm": "r"}, "mode": "fast"}
	}

	value := newSpec()
	want := map[string]any{"args": []any{"--token", urlmask.Mask}, "auth": urlmask.Mask, "mode": "fast"}
	if got := fields.Conceal(id, spec, value); !values.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if !values.Equal(value, newSpec()) {
		t.Errorf("the value has changed to %v", value)
	}
}

func TestConcealCopiesALargeMapOnce(t *testing.T) {
	const entries, maxBytesPerEntry = 3000, 10_000
	id := manifest.ID{Kind: "ConfigMap", Name: "a"}
	table := map[string]any{}
	fields := marker.Fields{}
	for i := range entries {
		key := strconv.Itoa(i)
		table[key] = "secret"
		fields[id] = append(fields[id], values.Path{}.Key(key))
	}

	allocated := alloc.Bytes(func() { fields.Conceal(id, nil, table) })
	if perEntry := allocated / entries; perEntry > maxBytesPerEntry {
		t.Errorf("each entry allocates %d bytes, want at most %d", perEntry, maxBytesPerEntry)
	}
}
