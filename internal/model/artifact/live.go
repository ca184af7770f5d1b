package artifact

import (
	"bytes"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Live returns the declared form of an object read from a cluster. If the object should be left out of git, for example
// because a controller created it, the second result gives the reason.
type Live func(object map[string]any) (declared map[string]any, left string)

// declare replaces an object read from a cluster with its declared form, and returns the new metadata. If the object
// should stay out of git, declare sets i.Left instead. Secrets are not changed, so that the check for secret data sees
// the original object.
func (p *preparer) declare(i *Item, metadata map[string]any) (map[string]any, error) {
	injected := kubefields.InjectsCA(metadata) && bytes.Contains(i.Object.Text, []byte("caBundle"))
	isFromCluster := kubefields.FromCluster(metadata) || injected
	isSecret := i.Object.Kind() == GroupKind{"", "Secret"}
	if p.Live == nil || !isFromCluster || isSecret {
		return metadata, nil
	}
	tree, err := values.DecodeObject("", i.Object.Text)
	if err != nil {
		return nil, err
	}
	tree, i.Left = p.Live(tree)
	if i.Left != "" {
		return nil, nil
	}
	if i.Object.Text, err = values.Marshal(tree); err != nil {
		return nil, err
	}
	i.Object.rewritten, i.Object.splittable = true, splittable(i.Object.Text, tree)
	i.addFinding(finding.Info, ruleLive, "live resource: status and server-set fields are dropped", "")
	metadata, _ = tree["metadata"].(map[string]any)
	return metadata, nil
}
