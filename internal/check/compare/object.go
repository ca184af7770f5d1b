package compare

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Object is a Kubernetes object that differs between the repository and the cluster.
type Object struct {
	manifest.ID
	// Change is `added` if only the repository has the object, `removed` if only the cluster has it, and otherwise `changed`.
	Change Change `json:"change"`
	// Differences lists the fields that differ, if `change` is `changed`.
	Differences []Difference `json:"differences,omitempty"`

	live, repo map[string]any // masked copies; nil if the cluster or the repo lacks the object
	answer     dryrun.Answer
	kept       livefields.Kept
}

// object compares two versions of an object, and returns nil if they are equal. A nil version means that the object is
// absent. The result masks the secrets that the detector finds, and those of the app's masker, which may be nil.
func (c *Comparer) object(id manifest.ID, live, repo map[string]any, ofApp func() *mask.Masker) *Object {
	if live != nil && repo != nil && values.Equal(live, repo) {
		return nil
	}
	m := mask.New(c.Detector)
	if ofApp != nil {
		m = ofApp()
	}
	m = m.For(live, repo)
	for _, tree := range []map[string]any{live, repo} {
		for _, path := range manifest.SecretFields(tree) {
			m.Add(m.Path(path))
		}
	}
	out := &Object{ID: id, Change: Changed}
	switch {
	case live == nil:
		out.Change = Added
	case repo == nil:
		out.Change = Removed
	default:
		d := differ{masker: m}
		d.maps(live, repo, nil)
		out.Differences = d.found
	}
	shownLive, shownRepo := maskedPair(m, nil, out.Change, live, repo)
	if live != nil {
		out.live, _ = shownLive.(map[string]any)
	}
	if repo != nil {
		out.repo, _ = shownRepo.(map[string]any)
	}
	return out
}

// Relabelled reports whether the object differs only in the metadata.labels that carry the chart or app version, as
// most objects do after an upgrade. Pod template labels do not qualify, because changing them restarts the pods.
func (o *Object) Relabelled() bool {
	return o.Change == Changed && !slices.ContainsFunc(o.Differences, func(d Difference) bool {
		return !helmversion.VersionLabel(d.At)
	})
}

// source compares the chart and the rendering options of two Applications. It ignores all their other fields.
func (c *Comparer) source(live, repo *argocd.Application) *Object {
	group, _, _ := strings.Cut(argocd.APIVersion, "/")
	id := manifest.ID{Group: group, Kind: argocd.Kind, Namespace: repo.Namespace(), Name: repo.Name()}
	return c.object(id, live.Rendered(), repo.Rendered(), nil)
}
