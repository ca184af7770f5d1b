package dryrun

import "testing"

// A search through Groups must not miss a CRD that MayDefine finds.
func TestGroupsAgreesWithMayDefine(t *testing.T) {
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
		if mayDefine, isNamed := MayDefine(text, "acme.test", "Widget"), Groups(text)["acme.test"]; mayDefine != want || isNamed != want {
			t.Errorf("%q: MayDefine reports %t and Groups %t, want %t", field, mayDefine, isNamed, want)
		}
	}
}
