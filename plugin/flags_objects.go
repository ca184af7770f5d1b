package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
)

// objectFlags are the flags for the objects of -artifacts releases.
type objectFlags struct {
	move.Objects
	crds []string
}

func (o *objectFlags) add(f flags) {
	o.AtVersion, o.DefineKinds = f.platformCheckout, o.readCRDs
	f.dir(&o.Rendered, "rendered", "rendered -artifacts releases, as <namespace>-<releaseName>.yaml")
	f.StringSliceVar(&o.crds, "crds", nil, "CustomResourceDefinitions that tell which kinds are namespaced")
	choice(f, &o.Options.Protect, "protect", artifact.ProtectData, "objects to protect from deletion", "data", "all", "none")
	f.mark(rare, "rendered", "crds", "protect")
	o.addTarget(f)
}

func (o *objectFlags) addTarget(f flags) {
	fallback := "the cluster's"
	if f.connection == nil {
		fallback = move.BuiltInKubernetes
	}
	f.StringVar(&o.KubeVersion, "kube-version", "", "Kubernetes version to render for (default: "+fallback+")")
	f.StringSliceVar(&o.APIVersions, "api-versions", nil, "API versions to render for, besides Helm's own")
	f.mark(rare, "kube-version", "api-versions")
}

const argoVersionFlag = "argocd-version"

// addArgoVersion adds the flag that a render or a preview advises if the version of Argo CD decides its result.
func (o *objectFlags) addArgoVersion(f flags) {
	f.StringVar(&o.ArgoCD, argoVersionFlag, "", "the version of Argo CD (default: argocd in .apl.yaml, or "+argoversion.Reference+")")
	f.mark(rare, argoVersionFlag)
}

func (o *objectFlags) addCharts(f flags) {
	f.dir(&o.Checkout, "charts", "checkout of apl-core, to render -artifacts releases")
	f.mark(fromInputs, "charts")
	f.addHelm()
}

func (o *objectFlags) validate() error {
	kubeVersion := cmp.Or(o.KubeVersion, move.BuiltInKubernetes)
	if _, err := version.ParseGeneric(kubeVersion); err != nil {
		return fmt.Errorf("--kube-version %q is not a version like 1.34.0", o.KubeVersion)
	}
	if o.ArgoCD == "" {
		return nil
	}
	if _, err := argoversion.Parse(o.ArgoCD); err != nil {
		return fmt.Errorf("--argocd-version: %w", err)
	}
	return nil
}

// eachStream parses each input of a flag, and calls use(name, stream) with the input's objects.
func eachStream(ctx context.Context, flag string, names []string, stdin io.Reader, use func(string, *artifact.Stream) error) error {
	return eachInput(ctx, flag, names, stdin, func(name string, r io.Reader) error {
		read, err := artifact.Read(r)
		if err != nil {
			return fmt.Errorf("%s %s: %w", flag, name, err)
		}
		return use(name, read)
	})
}

// readCRDs records the scope of each kind that the files of --crds define.
func (o *objectFlags) readCRDs(ctx context.Context, scopes *artifact.Scopes) error {
	some := false
	err := eachStream(ctx, "--crds", o.crds, nil, func(name string, read *artifact.Stream) error {
		for _, p := range read.Problems {
			return fmt.Errorf("--crds %s:%d: %s", name, p.Line, p.Message)
		}
		for _, object := range read.Objects {
			some = some || object.ID.Kind == "CustomResourceDefinition"
			if err := scopes.Define(object); err != nil {
				return fmt.Errorf("--crds %s:%d: CustomResourceDefinition %s: %w", name, object.Line, object.ID.Name, err)
			}
		}
		return nil
	})
	if err == nil && len(o.crds) > 0 && !some {
		err = fmt.Errorf("--crds %s: it holds no CustomResourceDefinition", strings.Join(o.crds, ","))
	}
	return err
}
