package cli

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

// ObjectFlags are the flags for the objects of -artifacts releases.
type ObjectFlags struct {
	move.Objects
	crds []string
}

// Add adds the flags that say where rendered objects come from.
func (o *ObjectFlags) Add(f Flags) {
	o.AtVersion, o.DefineKinds = f.platformCheckout, o.readCRDs
	f.Dir(&o.Rendered, "rendered", "rendered -artifacts releases, as <namespace>-<releaseName>.yaml")
	f.StringSliceVar(&o.crds, "crds", nil, "CRDs, used to determine which kinds are namespaced")
	Choice(f, &o.Options.Protect, "protect", artifact.ProtectData, "objects to protect from deletion", "data", "all", "none")
	f.Mark(Rare, "rendered", "crds", "protect")
	o.AddTarget(f)
}

// AddTarget adds the flags that describe the cluster to render for.
func (o *ObjectFlags) AddTarget(f Flags) {
	fallback := "the cluster's"
	if f.Connection == nil {
		fallback = move.BuiltInKubernetes
	}
	f.StringVar(&o.KubeVersion, "kube-version", "", "Kubernetes version to render for (default: "+fallback+")")
	f.StringSliceVar(&o.APIVersions, "api-versions", nil, "API versions to render for, in addition to Helm's defaults")
	f.Mark(Rare, "kube-version", "api-versions")
}

// ArgoVersionFlag is the name of the flag with the version of Argo CD.
const ArgoVersionFlag = "argocd-version"

// AddArgoVersion adds the flag that a render or a preview advises if the version of Argo CD decides its result.
func (o *ObjectFlags) AddArgoVersion(f Flags) {
	f.StringVar(&o.ArgoCD, ArgoVersionFlag, "", "the version of Argo CD (default: argocd in .apl.yaml, or "+argoversion.Reference+")")
	f.Mark(Rare, ArgoVersionFlag)
}

// AddCharts adds --charts, for a command that renders -artifacts releases.
func (o *ObjectFlags) AddCharts(f Flags) {
	f.Dir(&o.Checkout, "charts", "checkout of apl-core, to render -artifacts releases")
	f.Mark(FromInputs, "charts")
	f.addHelm()
}

// Validate returns an error for an invalid value of a flag.
func (o *ObjectFlags) Validate() error {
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

// EachStream parses each input of a flag, and calls use(name, stream) with the input's objects.
func EachStream(ctx context.Context, flag string, names []string, stdin io.Reader, use func(string, *artifact.Stream) error) error {
	return EachInput(ctx, flag, names, stdin, func(name string, r io.Reader) error {
		read, err := artifact.Read(r)
		if err != nil {
			return fmt.Errorf("%s %s: %w", flag, name, err)
		}
		return use(name, read)
	})
}

// readCRDs records the scope of each kind that the files of --crds define.
func (o *ObjectFlags) readCRDs(ctx context.Context, scopes *artifact.Scopes) error {
	some := false
	err := EachStream(ctx, "--crds", o.crds, nil, func(name string, read *artifact.Stream) error {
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
