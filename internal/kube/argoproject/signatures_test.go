package argoproject

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestDemandsSignature(t *testing.T) {
	const keys = "signatureKeys: [{keyID: A}]"
	policy := func(repos, mode string) string {
		return "sourceIntegrity: {git: {policies: [{repos: [" + repos + "], gpg: {mode: " + mode + "}}]}}"
	}
	for spec, want := range map[string]bool{
		"":                                       false,
		keys:                                     true,
		policy("{url: '*'}", "head"):             true,
		policy("{url: '*/other.git'}", "strict"): false,
		policy("{url: '*'}, {url: '!*/deploy.git'}", "head"): false,
		policy("{url: '!*/other.git'}", "head"):              false,
		keys + ", " + policy("{url: '*'}", "none"):           false,
	} {
		project := Project{Spec: fixture.Values(t, "{"+spec+"}")}
		fixture.Same(t, spec, project.DemandsSignature("https://git.example.test/deploy.git"), want)
	}
}
