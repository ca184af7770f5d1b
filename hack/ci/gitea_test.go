//go:build e2e

package ci

import (
	"fmt"
	"html"
	"regexp"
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

// TestActionOnGitea follows a pull request in a plain Argo CD repository. Gitea starts the workflow of the manual, and
// gives each job its token and its event.
func TestActionOnGitea(t *testing.T) {
	t.Parallel()
	const issues = "/repos/example/values/issues/"
	m, repo := newMachine(t), t.TempDir()
	g := startGitea(m)
	g.as("example", "POST", "/user/repos", files{"name": "values", "default_branch": "main"})
	g.as("example", "POST", strings.TrimSuffix(issues, "/"), files{"title": "Another issue"})
	url := g.url + "/example/values.git"
	workflow := strings.NewReplacer("fetch-depth: 2", "fetch-depth: 0", "uses: example/", "uses: "+g.url+"/example/").Replace(snippet(t, "on:"))
	push := func(branch string, change files) string {
		commit := m.commit(repo, change)
		m.git(repo, "push", "--quiet", strings.Replace(url, "//", "//example:"+giteaPassword+"@", 1), "HEAD:refs/heads/"+branch)
		return commit
	}
	m.git(repo, "init", "--quiet", "--initial-branch=main")
	push("main", files{
		".gitea/workflows/preview.yaml": workflow, "shop.yaml": fmt.Sprintf(giteaApplication, url), "env/prod.yaml": "motto: zero\n",
		"shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}\n", "shop/values.yaml": "motto: none\n",
		"shop/templates/all.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {motto: {{ toJson .Values.motto }}}}\n",
	})
	m.git(repo, "checkout", "--quiet", "-b", "change")
	first := push("change", files{"env/prod.yaml": "moto: one\nmotto: zero\n"})
	await.NoError(t, "Gitea to know the branches", func() error {
		_, err := g.send(files{"user": "example"}, "POST", "/api/v1/repos/example/values/pulls", files{"title": "Change", "head": "change", "base": "main"})
		return err
	})

	// run runs the job of a commit, and returns all comments of the action.
	run := func(commit string) (own []comment) {
		context := g.takeJob(commit)
		pr := context.Event.PullRequest
		j := &job{
			machine: m.with("GITEA_ACTIONS=true"), api: &commentAPI{url: context.APIURL}, source: source(t, realRelease()), inputs: fetch,
			pr: pullRequest{base: pr.Base.SHA, head: pr.Head.SHA, merge: context.SHA}, workspace: t.TempDir(), ref: version,
			event: "pull_request", actor: "example", headRepository: "example/values", token: context.Token, number: pr.Number,
		}
		m.git(j.workspace, "clone", "--quiet", url, ".")
		m.git(j.workspace, "checkout", "--quiet", context.SHA)
		j.ends(true)
		var all []comment
		g.decode(g.as("example", "GET", issues+"2/comments", nil), &all)
		for _, c := range all {
			if c.User.Login != "example" {
				own = append(own, c)
			}
		}
		return own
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
	contains(t, body, "### ✅ 1 app: 1 unchanged.")
	lacks(t, body, "motto")
	if mentions := string(g.as("planted", "GET", "/repos/issues/search?mentioned=true", nil)); strings.TrimSpace(mentions) != "[]" {
		t.Errorf("the comment has mentioned a user: %s", mentions)
	}
}
