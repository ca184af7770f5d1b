package plugin_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// laterCommit replaces a text in a file. It changes no object in the app prod if isUnrelated is true.
type laterCommit struct {
	file, old, new string
	isUnrelated    bool
}

// layoutWithCommits returns the files of the app prod, as an overlay or as a chart, and the commits that can follow its render.
func layoutWithCommits(isChart bool) (map[string]string, []laterCommit) {
	const note = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: note}\ndata: {text: hello}\n"
	if !isChart {
		const overlay = "prod/kustomization.yaml"
		files := overlayFiles("staging", "prod")
		files["prod/note.yaml"] = note
		files[overlay] = "namespace: prod\nresources:\n- ../base\n- note.yaml\nconfigMapGenerator: [{name: flags, literals: [MODE=fast]}]\n"
		return files, []laterCommit{
			{file: "base/web.yaml", old: "replicas: 2", new: "replicas: 7"},
			{file: "base/web.yaml", old: "shop:v2", new: "shop:v3"},
			{file: "base/web.yaml", old: "        env:\n        - name: LEVEL\n          value: \"2\"\n"},
			{file: overlay, old: "- note.yaml", new: "# - note.yaml"},
			{file: overlay, old: "MODE=fast", new: "MODE=safe"},
			{file: overlay, old: "namespace: prod\n", new: "namespace: prod\ncommonAnnotations: {team: shop}\n"},
			{file: overlay, old: "resources:\n", new: "resources: # Sorted.\n", isUnrelated: true},
			{file: "staging/kustomization.yaml", old: "resources:", new: "namePrefix: test-\nresources:", isUnrelated: true},
		}
	}
	const own = "values/prod.yaml"
	web := strings.NewReplacer(
		"replicas: 2", "replicas: {{ .Values.replicas }}", "shop:v2", "shop:{{ .Values.tag }}", `value: "2"`, "value: {{ .Values.token }}",
		"  name: web\n", "  name: web\n  annotations: {at: '{{ now.UnixNano }}', build: b{{ randAlphaNum 8 }}}\n",
	).Replace(plainWeb)
	files := previewtest.Chart("web", "replicas: 2\nhasNote: true\n", web+"{{- if .Values.hasNote }}\n---\n"+note+"{{- end }}\n"+
		"---\napiVersion: v1\nkind: Secret\nmetadata: {name: web}\nstringData: {token: {{ .Values.token }}}\n")
	files[own] = "tag: v2\ntoken: Zq8vLm2xTr5nWc7k\n"
	files["apps/prod.yaml"] = teamApplication("prod", folderSource("web, helm: {valueFiles: [/"+own+"]}"))
	return files, []laterCommit{
		{file: own, old: "token:", new: "replicas: 7\ntoken:"},
		{file: own, old: "tag: v2", new: "tag: v3"},
		{file: "web/values.yaml", old: "hasNote: true", new: "hasNote: false"},
		{file: own, old: "Zq8vLm2xTr5nWc7k", new: "Hn3cBf8YsJ6gUe5A", isUnrelated: true}, // The render masks it.
		{file: own, old: "tag:", new: "# The release.\ntag:", isUnrelated: true},
	}
}

// A user saves a render and changes its replicas, while colleagues commit. apply never reverts such a commit without a question,
// and never questions a file whose objects git has not changed. Every second pair of seeds applies the file in a shallow clone.
//
//test:seeds
func TestApplyLosesNoLaterCommit(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	for _, seed := range drawnSeeds(t, 40, 4) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			files, commits := layoutWithCommits(seed%2 == 1)
			r, git := newRepoWithAuthor(t, files)
			file := filepath.Join(t.TempDir(), "objects.yaml")
			save := func() {
				_, rendered, _ := runMain(t, "render", "prod", "--repo", r.dir, "--offline", fmt.Sprint("--show-secrets=", seed%8 == 7))
				r.write(t, file, strings.NewReplacer("replicas: 2", "replicas: 4", "replicas: 7", "replicas: 4").Replace(rendered))
			}
			save()
			isOutdated := false
			for _, i := range random.Perm(len(commits))[:random.IntN(3)] {
				c := commits[i]
				text := r.read(t, c.file)
				fixture.Same(t, "whether "+c.file+" has "+c.old, strings.Contains(text, c.old), true)
				r.write(t, r.path(c.file), strings.Replace(text, c.old, c.new, 1))
				git.Git(t, "commit", "-qam", "Change "+c.file)
				showsOldSecret := seed%8 == 7 && strings.HasPrefix(c.old, "Zq8")
				isOutdated = isOutdated || !c.isUnrelated || showsOldSecret
			}
			if seed%4 >= 2 {
				git = shallowCloneOf(t, git)
				r.dir = git.Dir
			}
			if isOutdated {
				head := git.Git(t, "rev-parse", "HEAD")
				code, out := r.runAnyBuild(t, "apply", "-f", file, "--write")
				advisesRender := strings.Contains(out, "kubectl apl render prod")
				if code != plugin.ExitFinding || !advisesRender || git.Git(t, "rev-parse", "HEAD") != head {
					t.Fatalf("the outdated file gives exit code %d:\n%s", code, out)
				}
				save()
			}
			code, out := r.runAnyBuild(t, "apply", "-f", file, "--write")
			if code != plugin.ExitDone || !strings.Contains(out, "changes 1 object") {
				t.Fatalf("the fresh file gives exit code %d:\n%s", code, out)
			}
		})
	}
}

// shallowCloneOf returns a clone with only the last commit of a repository, and with the same remote.
func shallowCloneOf(t *testing.T, full gittest.Repo) gittest.Repo {
	t.Helper()
	clone := gittest.Repo{Dir: filepath.Join(t.TempDir(), "clone")}
	full.Git(t, "clone", "-q", "--depth=1", "--no-local", "-c", "user.name=Test", "-c", "user.email=test@example.test", ".", clone.Dir)
	clone.Git(t, "remote", "set-url", "origin", strings.TrimSpace(full.Git(t, "config", "remote.origin.url")))
	return clone
}
