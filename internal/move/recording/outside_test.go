package recording

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestOutsideGit(t *testing.T) {
	const ours, ofSet = "{repoURL: ours, path: p}", ", ownerReferences: [{kind: "
	var resources []string
	for _, name := range []string{"Application root", "Application child", "Application chart", "Application other", "ApplicationSet known"} {
		kind, name, _ := strings.Cut(name, " ")
		resources = append(resources, "{group: argoproj.io, namespace: argocd, kind: "+kind+", name: "+name+"}")
	}
	var all []*argocd.Application
	for _, a := range [][3]string{
		{"root", ours, strings.Join(resources, ", ")}, {"child", ours}, {"chart", "{repoURL: charts, chart: c}"}, {"other", "{repoURL: theirs, path: p}"},
		{"generated" + ofSet + "ApplicationSet, name: known}]", ours}, {"stray" + ofSet + "ApplicationSet, name: unknown}]", ours},
	} {
		tree, err := values.DecodeObject("app", []byte("{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {namespace: argocd, name: "+a[0]+
			"}, spec: {source: "+a[1]+"}, status: {resources: ["+a[2]+"]}}"))
		if err != nil {
			t.Fatal(err)
		}
		application, err := argocd.New(tree)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, application)
	}
	var names []string
	for _, a := range OutsideGit(all) {
		names = append(names, a.Name())
	}
	if got, want := strings.Join(names, " "), "root other stray"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
