package artifact

import (
	"bytes"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Live returns what somebody declared of an object that comes from a cluster, or why nobody did: then it is left out of git.
type Live func(object map[string]any) (declared map[string]any, left string)

// declare writes an object from a cluster anew, as it was declared, or leaves it out. It returns the metadata that it has then. A Secret is judged by
// all that was given: a note of the data that it had refuses it.
func (p *placer) declare(i *Item, metadata map[string]any) (map[string]any, error) {
	injected := kube.InjectsCA(metadata) && bytes.Contains(i.Object.Text, []byte("caBundle"))
	if p.Live == nil || !kube.FromCluster(metadata) && !injected || i.Object.Kind() == (GroupKind{"", "Secret"}) {
		return metadata, nil
	}
	tree, err := values.DecodeObject("", i.Object.Text)
	if err != nil {
		return nil, err
	}
	if tree, i.Left = p.Live(tree); i.Left != "" {
		return nil, nil
	}
	if i.Object.Text, err = values.Marshal(tree); err != nil {
		return nil, err
	}
	i.Object.rewritten, i.Object.plain = true, plain(i.Object.Text, tree)
	i.note(finding.Info, ruleLive, "live resource: status and server-set fields are dropped", "")
	metadata, _ = tree["metadata"].(map[string]any)
	return metadata, nil
}
