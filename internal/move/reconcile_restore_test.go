package move_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

func TestEnabledAgain(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(s *site)
		want   reconcile.Action
		repo   string
	}{
		"it gets its file back": {func(*site) {}, reconcile.Add, oldRepo},
		"the repo has moved since": {func(s *site) {
			s.root = argocd.ValuesRepo{URL: newRepo, Revision: "main"}
		}, reconcile.Add, newRepo},
		"a rollback has deleted the restored file": {func(s *site) {
			s.round("add")
			s.commit(webFile, gitserver.Delete)
		}, reconcile.Skipped, ""},
		"its value files are gone": {func(s *site) {
			s.server.Commit(s, "Roll back", files{customFile: gitserver.Delete, managedFile: gitserver.Delete})
		}, reconcile.Skipped, ""},
		"it has a parameter now": {func(s *site) {
			s.apps["web"].spec = "source: {helm: {parameters: [{name: b, value: c}]}}"
		}, reconcile.Skipped, ""},
		"its chart is from elsewhere": {func(s *site) { s.apps["web"].repo = "https://git.example.test/other.git" }, reconcile.Skipped, ""},
		"the operator is paused":      {func(s *site) { s.paused = true }, reconcile.Skipped, ""},
	} {
		for _, by := range []string{"controller", "command"} {
			t.Run(name+"/"+by, func(t *testing.T) {
				t.Parallel()
				s := newSite(t, nil, files{"web": "a: 1", "db": "a: 1"})
				s.commit(customFile, "storage: 200Gi\n")
				s.commit(webSettings, "spec: {enabled: false}\n")
				s.round("remove application-removed")
				s.commit(webSettings, "spec: {enabled: true}\n")
				s.apps["web"] = &applied{values: "a: 2", revision: "v2.0.0", repo: chartsURL, uid: "2"}
				tc.change(s)
				request := s.request()
				if by == "command" {
					request.History = nil
				}
				web := appOf(s.run(request), "web")
				text, restored := s.server.Files(t)[webFile]
				if web.Action != tc.want || restored != (tc.want == reconcile.Add) {
					t.Fatalf("got %+v", web)
				}
				if !restored {
					return
				}
				if !strings.Contains(text, tc.repo) || !strings.Contains(text, "v2.0.0") || !strings.Contains(text, customFile) {
					t.Errorf("the file is\n%s", text)
				}
				s.wantValues(managedFile, "a: 2")
				s.wantValues(customFile, "storage: 200Gi")
			})
		}
	}
}

// TestEnabledAgainBeforeTheOperator is case RA3: an app must not sync without its overrides, nor with its old values.
func TestEnabledAgainBeforeTheOperator(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil, files{"web": "a: 1", "db": "a: 1", "plain": "a: 1"})
	s.commit(customFile, "storage: 200Gi\n")
	setEnabled := func(enabled string) {
		s.server.Commit(s, "Switch", files{webSettings: "spec: {enabled: " + enabled + "}\n", "env/apps/plain.yaml": "spec: {enabled: " + enabled + "}\n"})
	}
	setEnabled("false")
	s.round("remove application-removed")
	delete(s.apps, "web")
	delete(s.apps, "plain")
	s.round("")

	setEnabled("true")
	if plain := appOf(s.round("add app-awaits-operator"), "plain"); plain.Action != "" {
		t.Errorf("an app without overrides loses nothing by starting inline, but got %+v", plain)
	}
	placeholder := s.server.File(t, webFile)
	if !strings.Contains(placeholder, argocd.SkipReconcile) || !strings.Contains(placeholder, customFile) {
		t.Fatalf("the file is\n%s", placeholder)
	}
	s.round("skipped app-awaits-operator")

	s.apps["web"] = &applied{values: "a: 2", revision: "v2.0.0", repo: chartsURL, uid: "2", moved: true}
	s.round("add")
	if text := s.server.File(t, webFile); strings.Contains(text, argocd.SkipReconcile) || !strings.Contains(text, "v2.0.0") {
		t.Errorf("the file is\n%s", text)
	}
	s.wantValues(managedFile, "a: 2")
	s.wantValues(customFile, "storage: 200Gi")
	s.round("same")
}
