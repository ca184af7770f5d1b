package dryrun

import "testing"

// A search through ByGroup must not miss a CRD that MayDefine finds.
func TestByGroupAgreesWithMayDefine(t *testing.T) {
	for field, want := range map[string]bool{
		"group: acme.test\n":           true,
		"group: acme.test":             true,
		`{"group":"acme.test"}`:        true,
		"{group: acme.test, a: b}":     true,
		"group:\r\n  'acme.test'\r\n":  true,
		"a group group: acme.test\n":   true,
		"group: acme.test.example\n":   false,
		"group: other\nx: acme.test\n": false,
	} {
		text := "kind: " + DefinitionKind + "\nkind: Widget\n" + field
		if mayDefine, isNamed := MayDefine(text, "acme.test", "Widget"), len(ByGroup([]string{text})["acme.test"]) == 1; mayDefine != want || isNamed != want {
			t.Errorf("%q: MayDefine reports %t and ByGroup %t, want %t", field, mayDefine, isNamed, want)
		}
	}
}
