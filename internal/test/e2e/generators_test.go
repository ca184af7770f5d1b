//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/txtar"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// extract writes a txtar file of testdata into a new folder of the scratch folder, and returns that folder.
func (a *argoCD) extract(name, dir string, replace ...string) string {
	dir = filepath.Join(a.dir, dir)
	text := strings.NewReplacer(replace...).Replace(string(a.read(filepath.Join("testdata", name))))
	a.check(txtar.Write(txtar.Parse([]byte(text)), dir))
	return dir
}

// generators demands that appset.Generate and the controller make the same Applications, and fail on the same sets.
// The clusters get addresses below server, and no Application is deployed to them.
func (f *fleet) generators(server string) {
	dir := f.extract("generators.txtar", "generators", "$SERVER", server)
	f.run("cd generators; git init -q -b main; git add -A; git commit -qm Start")
	specs, err := values.DecodeObject("sets.yaml", f.read(dir+"/sets.yaml"))
	f.check(err)
	version, err := argoversion.Parse(f.version)
	f.check(err)
	if version.Has(argoversion.LocalClusterLast) { // Such a version lists the other clusters in a random order.
		delete(specs, "ordered-clusters")
	}
	secrets := f.read(dir + "/clusters.txt")
	f.Install(f.t, secrets)
	sets := map[string]map[string]any{}
	for name, spec := range specs {
		sets[name] = map[string]any{"apiVersion": "argoproj.io/v1alpha1", "kind": "ApplicationSet",
			"metadata": map[string]any{"name": name, "namespace": "argocd"}, "spec": complete(spec, "file://"+dir)}
		f.Install(f.t, []byte(phrase.JSON(sets[name])))
	}
	files := func(context.Context, string, string) (fs.FS, error) { return os.DirFS(dir), nil }
	clusters := func() ([]argocd.Cluster, error) { return argocd.ReadClusters(secrets), nil }
	for name, set := range sets {
		apps, err := appset.GenerateForClusters(f.t.Context(), version, set, files, clusters)
		fails := strings.HasPrefix(name, "fails")
		if strings.HasPrefix(name, "newer") {
			fails = !version.Has(argoversion.OwnValuesInMatrix)
		}
		if fails != (err != nil) || errors.Is(err, appset.ErrUnsupported) || !fails && len(apps) == 0 {
			f.t.Errorf("%s: %d Applications, error %v", name, len(apps), err)
			continue
		}
		ours := map[string]string{}
		for _, app := range apps {
			ours[app.Name()] = f.declared(app.Object())
		}
		f.eventually(func() error {
			live, err := f.sets.Get(f.t.Context(), name, metav1.GetOptions{})
			f.check(err)
			if !slices.ContainsFunc(kubefields.Nested[[]any](live.Object, "status", "conditions"), func(c any) bool {
				return kubefields.NestedString(c, "type") == "ErrorOccurred" && (kubefields.NestedString(c, "status") == "True") == fails
			}) {
				return fmt.Errorf("%s: want failure: %t, got %s", name, fails, field(live, "status", "conditions"))
			}
			return nil
		})
		theirs := map[string]string{}
		for _, app := range f.list() {
			if owners := app.GetOwnerReferences(); len(owners) > 0 && owners[0].Name == name {
				theirs[app.GetName()] = f.declared(app.Object)
			}
		}
		if diff := cmp.Diff(theirs, ours); diff != "" && !fails {
			f.t.Errorf("%s: -controller +Generate\n%s", name, diff)
		}
	}
}

// complete adds the fields that the CRD requires to each template and each git generator in tree.
func complete(tree any, url string) any {
	switch v := tree.(type) {
	case []any:
		for _, item := range v {
			complete(item, url)
		}
	case map[string]any:
		for _, item := range v {
			complete(item, url)
		}
		if git := kubefields.NestedMap(v, "git"); git != nil {
			git["repoURL"], git["revision"] = url, "HEAD"
		}
		if template := kubefields.NestedMap(v, "template"); template != nil {
			template["spec"] = values.Merge(map[string]any{"project": "default", "source": map[string]any{"repoURL": url, "path": "none"},
				"destination": map[string]any{"server": "https://kubernetes.default.svc"}}, kubefields.NestedMap(template, "spec"))
		}
	}
	return tree
}

// declared returns the fields of an Application or a set that its controller does not write, as YAML.
func (f *fleet) declared(object map[string]any) string {
	out := map[string]any{"spec": argocd.NormalizeSpec(kubefields.NestedMap(object, "spec"))}
	for _, key := range []string{"namespace", "labels", "annotations", "finalizers"} {
		out[key] = kubefields.NestedMap(object, "metadata")[key]
	}
	text, err := yaml.Marshal(out)
	f.check(err)
	return string(text)
}
