package argoversion

import (
	"os"
	"regexp"
	"slices"
	"testing"
)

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
	if v.Has(RefusesExternalSchemas) || !v.Peek().Has(PreDeleteHooks) || v.Mattered() {
		t.Error("neither a feature that the reference lacks nor a peek must matter")
	}
	if !v.Has(PreDeleteHooks) || !v.Mattered() {
		t.Error("a feature that only the reference has must matter")
	}
}

func TestMayHave(t *testing.T) {
	for _, test := range []struct {
		version      string
		feature      Feature
		has, mayHave bool
	}{
		{"", RefusesExternalSchemas, false, true},
		{"3.3", ClaimTemplateOption, false, false},
		{"3.4", ClaimTemplateOption, false, true},
		{"3.4.17", ClaimTemplateOption, false, false},
		{"3.4.18", ClaimTemplateOption, true, true},
		{"3.5.11", ClaimTemplateOption, false, false},
		{"3.5.12", ClaimTemplateOption, true, true},
		{"3.6", ClaimTemplateOption, true, true},
		{"3.5", RefusesExternalSchemas, false, false},
		{"3.6", RefusesExternalSchemas, false, true},
		{"3.6.4", RefusesExternalSchemas, false, false},
		{"3.7", RefusesExternalSchemas, true, true},
		{"4.4", ClaimTemplateOption, true, true},
	} {
		v, _ := Parse(test.version) // The empty text is no version.
		if has, mayHave := v.Has(test.feature), v.MayHave(test.feature); has != test.has || mayHave != test.mayHave {
			t.Errorf("%q, for a feature of %s: has it: %t, may have it: %t", test.version, test.feature.Versions(), has, mayHave)
		}
	}
}

func TestAfter(t *testing.T) {
	for name, c := range map[string]struct{ running, before, after, want string }{
		"an upgrade":                  {"3.4.3", "3.4.4", "3.6.3", "3.6.3"},
		"a change of something else":  {"3.4.3", "3.4.4", "3.4.4", "3.4.3"},
		"another cluster's Argo CD":   {"3.4.3", "3.5.1", "3.6.3", "3.4.3"},
		"a change that adds Argo CD":  {"3.4.3", "", "3.6.3", "3.4.3"},
		"one after which git is mute": {"3.4.3", "3.4.3", "", "3.4.3"},
	} {
		if got := MustParse(c.running).After(c.before, c.after).String(); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestManualHasTheVersions(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/helm.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile(`(?m)^\| ((\d+\.\d+)[.\d]*) \| (\S+) \| (\S+) \|$`).FindAllStringSubmatch(string(page), -1)
	var listed []string
	for _, row := range rows {
		version, minor, helm, kustomize := row[1], row[2], "v"+row[3], "v"+row[4]
		if helm != BundledHelm(minor) || kustomize != MustParse(version).Kustomize() {
			t.Errorf("the row of %s should have Helm %s and Kustomize %s", version, BundledHelm(minor), MustParse(version).Kustomize())
		}
		listed = append(listed, version)
	}
	for _, version := range slices.Concat(ClaimTemplateOption.since(), HelmVersion4.since(), ChartNamespaces.since(), []string{Oldest}) {
		if !slices.Contains(listed, version) {
			t.Errorf("the table has no row for %s", version)
		}
	}
}
