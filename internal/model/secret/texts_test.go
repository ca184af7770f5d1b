package secret

import "testing"

func TestHideSecretThatContainsAnother(t *testing.T) {
	texts := New().Texts(map[string]any{"adminPassword": "kettle-91", "rootPassword": "kettle-91-Zq7x"})
	if got := texts.Hide("a kettle-91-Zq7x b kettle-91"); got != "a *** b ***" {
		t.Errorf("got %q", got)
	}
}
