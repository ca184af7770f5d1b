package move_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

func exception(path, rule string) string {
	return fmt.Sprintf("- {app: shop/web, path: %q, rule: %s, reason: a default}\n", path, rule)
}

func TestExceptionCoversOneValue(t *testing.T) {
	part.LeaveToGate(t)
	const (
		accepted = "{name: DB_PASSWORD, value: changeme}"
		other    = "{name: DB_PASSWORD, value: warm-kettle-19}"
		harmless = "{name: MODE, value: fast}"
		goesOn   = "update secret-named-env"
		held     = "blocked secret-changed"
	)
	entry := "secrets:\n" + exception("env[0].value", "secret-named-env")
	env := func(s *site, want string, items ...string) {
		s.Helper()
		s.apps["web"].values = "env: [" + strings.Join(items, ", ") + "]"
		result := s.round(want)
		if strings.Contains(fmt.Sprint(result.Plan.Apps[0].Findings, result.Message), "kettle") {
			s.Errorf("a secret is in the output: %+v", result.Plan.Apps[0].Findings)
		}
		if strings.HasPrefix(want, "blocked") && strings.Contains(s.server.Git(s, "log", "-p", "main"), "kettle") {
			s.Error("the secret is in git")
		}
	}
	accept := func(s *site) string {
		request := s.request()
		request.History = nil
		request.Options.AcceptSecrets = []app.ID{{Namespace: "shop", Release: "web"}}
		return s.run(request).Message
	}
	for name, test := range map[string]func(s *site){
		"another value waits for a person, each time": func(s *site) {
			env(s, held, other)
			if message := accept(s); !strings.Contains(message, "accepts another value in plaintext at env[0].value") {
				s.Errorf("the message is\n%s", message)
			}
			env(s, "same secret-named-env", other)
			s.apps["web"].values = "env: [{name: DB_PASSWORD, value: cold-lantern-20}]"
			s.round(held)
		},
		"the value moves, twice, and back": func(s *site) {
			env(s, goesOn, harmless, accepted)
			env(s, "same secret-named-env", harmless, accepted)
			env(s, goesOn, harmless, harmless, accepted)
			env(s, goesOn, accepted)
			if text := s.server.File(s, managedFile); strings.Contains(text, "moved") {
				s.Errorf("the header still has a move:\n%s", text)
			}
		},
		"it moves to a key of another rule": func(s *site) {
			s.apps["web"].values = "auth: {password: changeme}"
			s.round(goesOn)
			s.apps["web"].values = "auth: {password: warm-kettle-19}"
			s.round(held)
			accept(s)
			s.round("same secret-named-env")
		},
		"another secret pushes it down": func(s *site) {
			env(s, held, other, accepted)
			accept(s)
			env(s, "same secret-named-env", other, accepted)
		},
		"another secret takes the index later": func(s *site) {
			env(s, goesOn, harmless, accepted)
			env(s, held, other, accepted)
		},
		"a person renumbers the entry after a move": func(s *site) {
			env(s, goesOn, harmless, accepted)
			s.commit(".apl.yaml", strings.Replace(entry, "[0]", "[1]", 1))
			env(s, "same secret-named-env", harmless, accepted)
			env(s, held, harmless, other)
		},
		"a move ends with its entry": func(s *site) {
			env(s, goesOn, harmless, accepted)
			s.commit(".apl.yaml", "# none\n")
			env(s, "blocked secret-named-env", harmless, accepted)
		},
		"a copy is no move": func(s *site) { env(s, "blocked secret-named-env", accepted, accepted) },
		"the value goes, and another comes": func(s *site) {
			env(s, "update", harmless)
			env(s, held, other)
		},
		"a placeholder comes in between": func(s *site) {
			env(s, goesOn, "{name: DB_PASSWORD, value: CHANGE_ME}")
			env(s, held, other)
		},
		"a new entry admits the value that waits, and the flag does not": func(s *site) {
			env(s, "blocked secret-named-env", accepted, other)
			accept(s)
			env(s, "blocked secret-named-env", accepted, other)
			s.commit(".apl.yaml", entry+exception("env[1].value", "secret-named-env"))
			env(s, goesOn, accepted, other)
		},
		"an app that is enabled again": func(s *site) {
			s.commit(webSettings, "spec: {enabled: false}\n")
			s.round("remove application-removed")
			s.commit(webSettings, "spec: {enabled: true}\n")
			s.apps["web"].moved = false
			s.root = argocd.ValuesRepo{URL: oldRepo, Revision: "main"}
			env(s, held, other)
		},
		"a field of the Application": func(s *site) {
			const field = "syncPolicy: {managedNamespaceMetadata: {annotations: {password: %s}}}"
			s.commit(".apl.yaml", entry+exception("spec.syncPolicy.managedNamespaceMetadata.annotations.password", "secret-named-key"))
			s.apps["web"].spec = fmt.Sprintf(field, "cold-lantern-20")
			s.round("update secret-named-env secret-named-key")
			s.apps["web"].spec = fmt.Sprintf(field, "warm-kettle-19")
			env(s, held, accepted)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(newSite(t, files{".apl.yaml": entry}, files{"web": "env: [" + accepted + "]"}))
		})
	}
}
