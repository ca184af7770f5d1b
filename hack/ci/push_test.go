//go:build e2e

package ci

import (
	"cmp"
	"strings"
	"testing"
)

// TestPush gives the same pushes to the action and to the GitLab template. The repository is no values repo, and has an old error.
func TestPush(t *testing.T) {
	t.Parallel()
	const (
		url      = "https://git.example.test/team/deploy.git"
		oldPlace = "shop/service.yaml"
	)
	zero, gone := strings.Repeat("0", 40), strings.Repeat("1", 40)
	outer, repo := newMachine(t), t.TempDir()
	outer.git(repo, "init", "--quiet", "--initial-branch=main")
	start := outer.commit(repo, plainRepository(url))
	// commits returns the last of three commits on a new branch. Only the first of them has the change.
	commits := func(branch string, change files) string {
		outer.git(repo, "checkout", "--quiet", "-b", branch, start)
		outer.commit(repo, change)
		outer.commit(repo, files{"README.md": branch})
		return outer.commit(repo, nil)
	}
	sound, leak := commits("sound", plainChanges()["sound"].change), commits("leak", plainChanges()["secret"].change)
	loss := commits("loss", plainChanges()["claim"].change)
	grown := commits("grown", files{"shop/logs.yaml": strings.Replace(plainClaim, "name: data", "name: logs", 1)})
	outer.git(repo, "checkout", "--quiet", "--orphan", "rewritten", sound)
	rewritten := outer.commit(repo, nil)
	outer.git(repo, "checkout", "--quiet", "main")
	outer.commit(repo, files{"shop/later.yaml": strings.Replace(plainClaim, "name: data", "name: later", 1)}) // No new branch deletes it.
	tool := t.TempDir()
	write(t, tool, source(t, realRelease()))

	for name, c := range map[string]struct {
		before, after string
		branch        string // main, unless it is set
		isTag         bool
		depth         int
		isOffline     bool
		code          int
		says          string
	}{
		"a sound change passes, despite the old error":  {before: start, after: sound, isOffline: true, says: "This change updates the Deployment shop/web"},
		"a secret in an earlier commit, shallow":        {before: start, after: leak, depth: 1, code: 1, says: "shop/login.yaml"},
		"a loss of data":                                {before: start, after: loss, code: 1, says: "loses data"},
		"a shallow clone that cannot fetch":             {before: start, after: sound, depth: 2, isOffline: true, code: 2, says: "the commit before the push is not in this clone"},
		"a new branch has only its own commits":         {before: zero, after: sound, branch: "new", isOffline: true, says: "This change updates the Deployment shop/web"},
		"a new branch with a secret, shallow":           {before: zero, after: leak, branch: "new", depth: 1, code: 1, says: "shop/login.yaml"},
		"a new branch that cannot fetch":                {before: zero, after: sound, branch: "new", depth: 1, isOffline: true, code: 2, says: "cannot be fetched"},
		"a new branch without common history":           {before: zero, after: rewritten, branch: "new", code: 1, says: oldPlace},
		"a new tag":                                     {before: zero, after: loss, isTag: true, depth: 1, code: 1, says: "loses data"},
		"the first push validates everything":           {before: zero, after: start, depth: 1, code: 1, says: oldPlace},
		"a sound force push, shallow":                   {before: leak, after: sound, depth: 1, says: "1 changed"},
		"a force push that adds a secret":               {before: sound, after: leak, code: 1, says: "shop/login.yaml"},
		"a force push that drops the commit of a claim": {before: grown, after: sound, depth: 1, code: 1, says: "loses data"},
		"a force push of another history":               {before: sound, after: rewritten, depth: 1, code: 1, says: oldPlace},
		"a force push whose earlier commit is gone":     {before: gone, after: sound, code: 2, says: "the commit before the push is not in this clone"},
		"on another branch, that counts as new":         {before: gone, after: leak, branch: "new", depth: 1, code: 1, says: "shop/login.yaml"},
	} {
		branch := cmp.Or(c.branch, "main")
		ref := "refs/heads/" + branch
		if c.isTag {
			branch, ref = "", "refs/tags/v1"
		}
		clone := func(m *machine) string {
			dir := m.t.TempDir()
			m.checkout(dir, repo, c.after, c.depth)
			if c.isOffline { // Without credentials, a private repository cannot be fetched.
				m.git(dir, "remote", "set-url", "origin", m.t.TempDir())
			}
			return dir
		}
		check := func(t *testing.T, output string) {
			t.Helper()
			contains(t, output, c.says)
			lacks(t, output, secret, "shop/later")
		}
		t.Run("action/"+name, func(t *testing.T) {
			j := newJob(newMachine(t), startAPI(t), pullRequest{repo: repo, base: c.before, merge: c.after}, files{"args": "--repo-map=" + url + "=."})
			j.event, j.pushedRef, j.workspace = "push", ref, clone(j.machine)
			r := j.ends(c.code == 0)
			check(t, r.log+r.summary)
		})
		t.Run("template/"+name, func(t *testing.T) {
			m := newMachine(t).with("APL_REF="+version, "APL_PATH=.", "APL_ARGS=--repo-map="+url+"=.", "KUBECTL_APL_GITLAB_TOKEN="+commentToken,
				"CI_COMMIT_BEFORE_SHA="+c.before, "CI_COMMIT_SHA="+c.after, "CI_COMMIT_BRANCH="+branch, "CI_DEFAULT_BRANCH=main")
			dir := clone(m)
			output := m.exits(c.code, dir, "sh", tool+"/ci/gitlab.sh")
			if c.code == 0 {
				output += read(dir, "kubectl-apl-diff.html")
			}
			check(t, output)
		})
	}
}
