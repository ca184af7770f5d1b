package render

import "testing"

func TestHasName(t *testing.T) {
	for text, want := range map[string]bool{
		"namespace: certs":             true,
		`{{ default "certs" .name }}`:  true,
		`{"values":"list:\ncerts\n"}`:  true,
		"secret: certs/ca":             true,
		"certs{{ .suffix }}":           true,
		"certs.io/v1 certs":            true,
		`# {{ $namespace := "certs"}}`: true,
		"  # namespace: certs":         false,
		"apiVersion: certs.io/v1":      false,
		"name: certs-webhook":          false,
		"name: {{ .name }}-certs":      false,
		"host: webhook.certs":          false,
	} {
		if got := hasName([]byte(text), "certs"); got != want {
			t.Errorf("%q: got %t", text, got)
		}
	}
}

func TestHasWord(t *testing.T) {
	for text, want := range map[string]bool{"app-7": true, "app-70 app-7.svc": true, `a\napp-7"`: true, "app-70": false, "app-7x": false, "": false} {
		if got := hasWord([]byte(text), "app-7"); got != want {
			t.Errorf("%q: got %t", text, got)
		}
	}
}
