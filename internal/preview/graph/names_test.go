package graph

import (
	"strings"
	"testing"
)

func TestWithoutSharedWords(t *testing.T) {
	t.Parallel()
	for texts, want := range map[string]string{
		"env/values-dev.yaml env/values-prod-eu.yaml": "dev prod-eu",
		"argocd argocd-prod":                          "argocd argocd-prod",
		"in-cluster https://eu.example.test":          "in-cluster https://eu.example.test",
		"a-b a.b":                                     "a-b a.b",
	} {
		if got := strings.Join(WithoutSharedWords(strings.Fields(texts)), " "); got != want {
			t.Errorf("%s: got %s, want %s", texts, got, want)
		}
	}
}
