package argoversion

import "testing"

func TestHas(t *testing.T) {
	for text, want := range map[string][3]bool{
		"2.14": {}, "v3.2.11": {}, "3.3.0-rc1": {true}, "3.4": {true, true}, "v3.10.1+abc": {true, true, true},
		"3.3.12": {true}, "3.3.13": {true, false, true}, "3.4.4": {true, true}, "3.4.5": {true, true, true},
	} {
		v, err := Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		if got := [3]bool{v.Has(ChartNamespaces), v.Has(PruneOptionsOfApp), v.Has(ServerSideRBAC)}; got != want || v.Mattered() {
			t.Errorf("%s: got %v, want %v", text, got, want)
		}
	}
	if _, err := Parse("latest"); err == nil {
		t.Error("a word passes as a version")
	}
}

func TestMattered(t *testing.T) {
	v := Assumed()
	if v.Has(ServerSideRBAC) || v.Mattered() {
		t.Error("a feature that neither the reference nor the oldest version has must not matter")
	}
	if !v.Has(PreDeleteHooks) || !v.Mattered() {
		t.Error("a feature that only the reference has must matter")
	}
}
