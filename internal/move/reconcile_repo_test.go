package move_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

const (
	oldRepo = "https://git.example.test/values.git"
	newRepo = "https://new.example.test/values.git"
)

func TestFilesFollowTheRootApp(t *testing.T) {
	at := func(url, revision string) argocd.ValuesRepo { return argocd.ValuesRepo{URL: url, Revision: revision} }
	moved, unmoved := at(newRepo, "main"), at(oldRepo, "main")
	for name, tc := range map[string]struct {
		root, secret, flags argocd.ValuesRepo
		change              func(s *site)
		want                argocd.ValuesRepo
		reported            bool
	}{
		"another host":          {root: moved, secret: moved, want: moved},
		"another branch":        {root: at(oldRepo, "next"), want: at(oldRepo, "next")},
		"another spelling":      {root: at("https://git.example.test/values", "refs/heads/main"), secret: unmoved, want: unmoved},
		"a login in the Secret": {root: moved, secret: at("https://bot:warm-kettle-19@new.example.test/values.git", "main"), want: moved},
		"only the root app":     {root: moved, secret: unmoved, want: unmoved, reported: true},
		"only the Secret":       {root: unmoved, secret: at("https://bot:warm-kettle-19@new.example.test/values.git", "main"), want: unmoved, reported: true},
		"an outdated flag":      {root: moved, flags: at(oldRepo, ""), want: unmoved, reported: true},
		"a login in the root":   {root: at("https://bot:warm-kettle-19@new.example.test/values.git", "main"), want: unmoved, reported: true},
		"the chart's repo":      {root: at(chartsURL, "main"), want: unmoved, reported: true},
		"with an upgrade":       {root: moved, want: moved, change: func(s *site) { s.apps["web"].revision = "v2.0.0" }},
		"a held app":            {root: moved, want: moved, change: func(s *site) { s.apps["web"].values = "password: warm-kettle-19" }},
		"an unreadable file":    {root: moved, want: moved, change: func(s *site) { s.commit(customFile, gitserver.Symlink+"gone") }},
		"a paused operator":     {root: moved, want: moved, change: func(s *site) { s.paused = true }},
		"no Application":        {root: moved, want: moved, change: func(s *site) { delete(s.apps, "web") }},
		"an excluded app":       {root: moved, want: unmoved, reported: true, change: func(s *site) { s.commit(".apl.yaml", "exclude: [{app: shop/web, reason: ours}]\n") }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, nil, files{"web": "a: 1", "db": "a: 1"})
			s.edit(webFile, "spec:\n", "# ours\nspec:\n")
			if tc.change != nil {
				tc.change(s)
			}
			s.root = tc.root
			request := s.request()
			request.GitSecret = tc.secret
			request.Options.ValuesURL = tc.flags.URL
			result := s.run(request)
			text := s.server.File(t, webFile)
			file, err := argocd.New(s.decode(text))
			if err != nil {
				t.Fatal(err)
			}
			if url, revision, _ := file.ValuesSource(); url != tc.want.URL || revision != tc.want.Revision || !strings.Contains(text, "# ours") {
				t.Errorf("the file is\n%s", text)
			}
			said := fmt.Sprint(result.Plan.Findings, appOf(result, "web").Findings)
			if strings.Contains(said, argocd.RuleRepoDiffers) != tc.reported || strings.Contains(said+s.server.Git(t, "log", "-p", "main"), "kettle") {
				t.Errorf("the findings are %s", said)
			}
			if tc.want.String() != unmoved.String() && !strings.HasPrefix(result.Message, "Follow the moved values repo") {
				t.Errorf("the message is\n%s", result.Message)
			}
			request.History = nil
			if again := s.run(request); again.Status != move.Unchanged {
				t.Errorf("a second run is %s", again.Status)
			}
		})
	}
}

func TestCommandCommitsAMoveThatItLeftInTheWorkTree(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil, files{"web": "a: 1", "db": "a: 1"})
	s.root = argocd.ValuesRepo{URL: newRepo, Revision: "main"}
	s.apps["web"].revision = "v2.0.0"
	if result := s.run(move.ReconcileRequest{DryRun: true, RootApp: "another"}); result.Files != 1 {
		t.Errorf("%d files change, although that root app does not exist", result.Files)
	}
	s.run(move.ReconcileRequest{NoCommit: true})
	result, err := move.Reconcile(t.Context(), s.deps, move.ReconcileRequest{Push: true})
	if err != nil || result.Files != 2 || !strings.Contains(s.server.File(t, webFile), newRepo) {
		t.Fatalf("%v: %+v", err, result.Plan)
	}
	if !strings.Contains(result.Message, "The values repo has moved to "+newRepo+" at main.") {
		t.Errorf("the message is\n%s", result.Message)
	}
}
