//go:build e2e

package ci

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
)

const giteaApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  project: default
  destination: {server: https://kubernetes.default.svc, namespace: shop}
  source: {repoURL: '%s', path: shop, helm: {valueFiles: [../env/prod.yaml]}}
`

const giteaIssues = "/repos/example/values/issues/"

// giteaRepo is a repository on Gitea that has the workflow of the manual, with a clone.
type giteaRepo struct {
	*gitea
	m          *machine
	clone, url string
}

// newGiteaRepo starts Gitea, and pushes the files that a function returns for the repository's URL.
func newGiteaRepo(t *testing.T, content func(url string) files) giteaRepo {
	m := newMachine(t)
	g := startGitea(m)
	r := giteaRepo{gitea: g, m: m, clone: t.TempDir(), url: g.url + "/example/values.git"}
	g.as("example", "POST", "/user/repos", files{"name": "values", "default_branch": "main"})
	first := content(r.url)
	first[".gitea/workflows/preview.yaml"] = strings.ReplaceAll(snippet(t, "on:"), "uses: example/", "uses: "+g.url+"/example/")
	m.git(r.clone, "init", "--quiet", "--initial-branch=main")
	r.push("main", first)
	return r
}

func (r giteaRepo) push(branch string, change files) (commit string) {
	commit = r.m.commit(r.clone, change)
	r.m.git(r.clone, "push", "--quiet", strings.Replace(r.url, "//", "//example:"+giteaPassword+"@", 1), "HEAD:refs/heads/"+branch)
	return commit
}

// propose opens a pull request from a new branch of main.
func (r giteaRepo) propose(branch string, change files) (commit string) {
	r.m.git(r.clone, "checkout", "--quiet", "-b", branch, "main")
	commit = r.push(branch, change)
	await.NoError(r.m.t, "Gitea to know the branches", func() error {
		_, err := r.send(files{"user": "example"}, "POST", "/api/v1/repos/example/values/pulls", files{"title": "Change", "head": branch, "base": "main"})
		return err
	})
	return commit
}

// job returns the job that Gitea starts for a commit, with the inputs of the manual.
func (r giteaRepo) job(commit string) *job {
	t, context := r.m.t, r.takeJob(commit)
	pr := context.Event.PullRequest
	_, inputs := documentedWorkflow(t)
	j := &job{
		machine: r.m.with("GITEA_ACTIONS=true"), api: &commentAPI{url: context.APIURL}, source: source(t, realRelease()), inputs: inputs,
		pr: pullRequest{base: pr.Base.SHA, head: pr.Head.SHA, merge: context.SHA}, workspace: t.TempDir(), ref: version,
		event: "pull_request", actor: "example", headRepository: "example/values", token: context.Token, number: pr.Number,
	}
	r.m.git(j.workspace, "clone", "--quiet", r.url, ".")
	r.m.git(j.workspace, "checkout", "--quiet", context.SHA)
	return j
}

// ownComments returns the comments of the action on a pull request.
func (r giteaRepo) ownComments(number int) []comment {
	var all []comment
	r.decode(r.as("example", "GET", fmt.Sprint(giteaIssues, number, "/comments"), nil), &all)
	return slices.DeleteFunc(all, func(c comment) bool { return c.User.Login == "example" })
}

// TestFindingsOnGitea makes pull requests in a plain Argo CD repository that has an error. The manual's workflow fails for those
// that add one or delete data. Each input that is never takes back its part.
func TestFindingsOnGitea(t *testing.T) {
	t.Parallel()
	r := newGiteaRepo(t, plainRepository)
	for name, c := range plainChanges() {
		j := r.job(r.propose(name, c.change))
		var annotations, blocked []string
		if c.rule != "" {
			annotations = []string{"::error file=" + c.file + ",line=" + c.line + ","}
		}
		if c.isBlocked() {
			blocked = []string{"::error title=kubectl-apl::Blocked"}
		}
		ended := j.ends(!c.isBlocked())
		ended.annotates(t, slices.Concat(blocked, annotations)...)
		lacks(t, ended.log, secret)

		j.inputs = files{"fail-on": "never"}
		j.ends(c.rule == "")
		j.inputs = files{"fail-on": "never", "validate-fail-on": "never"}
		j.ends(true).annotates(t, annotations...)
		own := r.ownComments(j.number)
		if len(own) != 1 {
			t.Fatalf("%s: want one comment, got %+v", name, own)
		}
		c.checkComment(t, own[0].Body)
	}
}

// TestActionOnGitea follows a pull request in a plain Argo CD repository. Gitea starts the workflow of the manual, and
// gives each job its token and its event.
func TestActionOnGitea(t *testing.T) {
	t.Parallel()
	const issues = giteaIssues
	r := newGiteaRepo(t, func(url string) files {
		return files{
			"shop.yaml": fmt.Sprintf(giteaApplication, url), "env/prod.yaml": "motto: zero\n",
			"shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}\n", "shop/values.yaml": "motto: none\n",
			"shop/templates/all.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {motto: {{ toJson .Values.motto }}}}\n",
		}
	})
	g, m, repo, push := r.gitea, r.m, r.clone, r.push
	g.as("example", "POST", strings.TrimSuffix(issues, "/"), files{"title": "Another issue"})
	first := r.propose("change", files{"env/prod.yaml": "moto: one\nmotto: zero\n"})
	run := func(commit string) []comment {
		j := r.job(commit)
		j.inputs = files{"fail-on": "data-loss"} // The default would block the misspelt keys.
		j.ends(true)
		return r.ownComments(2)
	}

	// A person's copy of the marker is not ours. With 100 comments, GitHub would have a second page.
	marker := "<!-- kubectl-apl " + m.exits(0, repo, "sh", "-c", `printf '\n\n' | git hash-object --stdin`)[:12] + " -->"
	for range 100 {
		g.as("example", "POST", issues+"2/comments", files{"body": marker})
	}
	posted := run(first)
	if len(posted) != 1 {
		t.Fatalf("a warning got the comments %+v", posted)
	}
	contains(t, posted[0].Body, marker, "### ⚠️", "moto")
	updated := func(commit string) string {
		t.Helper()
		own := run(commit)
		if len(own) != 1 || own[0].ID != posted[0].ID {
			t.Fatalf("want the comment %d alone, got %+v", posted[0].ID, own)
		}
		return own[0].Body
	}

	const text = "@planted #1 !1 :smile: <img src=x> [x](x) **x** $x$"
	body := updated(push("change", files{"env/prod.yaml": fmt.Sprintf("motto: %q\n%q: 1\n", text, text)}))
	page := string(g.as("example", "POST", "/markup", files{"Mode": "comment", "Context": g.url + "/example/values", "Text": body}))
	for _, element := range regexp.MustCompile(`<(img|a|math)\b[^>]*>|class="language-math|<strong>x`).FindAllString(page, -1) {
		if !strings.Contains(element, "docs/rules") && !strings.Contains(element, "anchor") {
			t.Errorf("Gitea makes %s of:\n%s", element, body)
		}
	}
	shown := html.UnescapeString(regexp.MustCompile("<[^>]*>|\u200b").ReplaceAllString(page, ""))
	contains(t, shown, `motto: "zero" → "`+text+`"`, `+ data.motto: "`+text+`"`)
	lacks(t, string(g.as("example", "GET", issues+"1/timeline", nil)), "_ref")

	// The head of the branch is now a merge, whose first parent is not the target.
	m.git(repo, "checkout", "--quiet", "main")
	push("main", files{"README.md": "Text\n"})
	m.git(repo, "checkout", "--quiet", "change")
	m.git(repo, "merge", "--quiet", "--no-commit", "main")
	contains(t, updated(push("change", files{"env/prod.yaml": "motto: two\n"})), `"zero" → "two"`)

	body = updated(push("change", files{"env/prod.yaml": "motto: zero\n"}))
	contains(t, body, "### ✅ Nothing changes in the rendered objects.")
	lacks(t, body, "motto")
	if mentions := string(g.as("planted", "GET", "/repos/issues/search?mentioned=true", nil)); strings.TrimSpace(mentions) != "[]" {
		t.Errorf("the comment has mentioned a user: %s", mentions)
	}
}
