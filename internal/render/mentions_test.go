package render

import "testing"

func TestHasWord(t *testing.T) {
	for text, want := range map[string]bool{"app-7": true, "app-70 app-7.svc": true, `a\napp-7"`: true, "app-70": false, "app-7x": false, "": false} {
		if got := hasWord([]byte(text), "app-7"); got != want {
			t.Errorf("%q: got %t", text, got)
		}
	}
}
