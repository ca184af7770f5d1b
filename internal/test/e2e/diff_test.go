//go:build e2e && long

package e2e

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestDiff holds "diff --base" to what Argo CD does with each change, in a repository that has none of our conventions.
func TestDiff(t *testing.T) {
	inParallel(t)
	f := startSets(t)
	charts := httptest.NewServer(http.FileServer(http.Dir(f.dir + "/published")))
	t.Cleanup(charts.Close)
	origin := "file://" + f.dir + "/origin.git"
	repo := f.extract("plain.txtar", "repo", "$REPO", origin, "$CHARTS", charts.URL)
	f.run(`cp -r repo/charts/service next; helm package next -d published
		rm next/templates/service.yaml; sed -i 's/app:1/app:3/; s/account: false/account: true/' next/values.yaml
		helm package next -d published --version 2.0.0; helm repo index published
		git init -q --bare -b main origin.git; cd repo; git init -q -b main; git remote add origin ` + origin + `
		git add -A; git commit -qm Start; git push -qu origin main`)
	f.Namespace(t, "shop")
	f.Namespace(t, "teams")
	f.Install(t, f.read(repo+"/root.yaml"))
	f.settle()
	before := f.snapshot()

	for _, step := range []struct{ name, change, want string }{
		{"Values", `echo '{image: "app:2", service: true, unused: 1}' > values/web.yaml; echo 'greeting: hi' >> values/cache.yaml`, `
			added Service shop/web
			changed ConfigMap shop/cache
			changed Deployment shop/web
			removed ServiceAccount shop/web`},
		{"ChartInRepo", `cd charts/service; git mv templates/config.yaml templates/secret.yaml
			sed -i 's/ConfigMap/Secret/; s/^data/stringData/' templates/secret.yaml; sed -i s/app:1/app:4/ values.yaml`, `
			added Secret shop/web
			added Secret teams/green
			added Secret teams/red
			changed Deployment teams/green
			changed Deployment teams/red
			removed ConfigMap shop/web
			removed ConfigMap teams/green
			removed ConfigMap teams/red`},
		{"ChartVersion", `sed -i 's/1\.0\.0/2.0.0/' apps/cache.yaml`, `
			added ServiceAccount shop/cache
			changed Application argocd/cache
			changed Deployment shop/cache
			removed Service shop/cache`},
		{"ApplicationSet", `sed -i 's/team: green/team: blue/; s/hello/welcome/' apps/teams.yaml`, `
			added Application argocd/blue
			added Deployment teams/blue
			added Secret teams/blue
			changed ApplicationSet argocd/teams
			changed Secret teams/red
			removed Application argocd/green
			removed Deployment teams/green
			removed Secret teams/green`},
		// The set of folders preserves resources, and its Applications do not prune.
		{"Directories", `sed -i s/info/debug/ tools/settings.yaml tools/drafts/draft.yaml
			tail -1 tools/settings.yaml > tools/moved.yaml; sed -i '2,$d' tools/settings.yaml; sed -i s/reader/viewer/ tools/rbac/reader.yaml
			rm tools/old.yaml folders/wiki/pages.yaml; git mv folders/docs folders/blog; sed -i s/docs/blog/ folders/blog/docs.yaml`, `
			added Application argocd/blog
			added ClusterRole /viewer
			added ConfigMap teams/blog
			changed ConfigMap shop/settings
			kept ConfigMap shop/no-prune
			kept ConfigMap teams/docs
			kept ConfigMap teams/pages
			removed Application argocd/docs
			removed ClusterRole /reader
			removed ConfigMap shop/helm-keep
			removed ConfigMap shop/no-delete`},
		// Only legacy has the resources finalizer.
		{"RemovedApplications", `rm apps/legacy.yaml apps/web.yaml`, `
			kept ConfigMap shop/legacy-helm-keep
			kept ConfigMap shop/legacy-no-delete
			kept CustomResourceDefinition /widgets.example.test
			kept Deployment shop/web
			kept Secret shop/web
			kept Service shop/web
			removed Application argocd/legacy
			removed Application argocd/web
			removed ConfigMap shop/legacy
			removed ConfigMap shop/legacy-no-prune`},
	} {
		f.stage(step.name, func(*platform) {
			f.run("cd repo; " + step.change)
			predicted := f.predict()
			f.run("cd repo; git add -A; git commit -qm Change; git push -q")
			f.settle()
			after := f.snapshot()
			actual := changes(before, after)
			before = after
			if diff := cmp.Diff(strings.Split(step.want, "\n\t\t\t")[1:], actual); diff != "" {
				f.t.Errorf("-want +Argo CD\n%s", diff)
			}
			if diff := cmp.Diff(actual, predicted); diff != "" {
				f.t.Errorf("-Argo CD +predicted\n%s", diff)
			}
		})
	}
	f.stage("Generators", func(*platform) { f.generators(charts.URL) })
	f.stage("Charts", func(*platform) { f.charts(charts.URL) })
}

// changes returns a sorted line for each object that differs between two snapshots, or that is kept without a source.
func changes(before, after map[string]state) (lines []string) {
	for _, key := range values.Keys(before, after) {
		switch a, b := before[key], after[key]; {
		case a.uid == "":
			lines = append(lines, "added "+key)
		case b.uid == "":
			lines = append(lines, "removed "+key)
		case a.uid != b.uid:
			lines = append(lines, "replaced "+key)
		case a.version != b.version:
			lines = append(lines, "changed "+key)
		case a.wanted && !b.wanted:
			lines = append(lines, "kept "+key)
		}
	}
	slices.Sort(lines)
	return lines
}
