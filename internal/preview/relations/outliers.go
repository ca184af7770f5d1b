package relations

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/version"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// minPeers is how many others have to agree before one that differs stands out. Only where git lacks the CRD or the
// project that would decide, the others are taken as a sign of what the cluster accepts.
const minPeers = 3

// olderVersions finds the custom resources that get an older version than all others of their kind in the app have.
func (x *index) olderVersions(ctx context.Context, p *graph.Pair) (problems []Problem) {
	for _, e := range x.edits(p) {
		own := versionOf(e.After)
		isNew := e.After.Tree != nil && own != versionOf(e.Before)
		if !isNew || e.Answer.Unchecked == "" || !strings.Contains(e.ID.Group, ".") {
			continue
		}
		objects := x.objectsOf(ctx, p, x.Apps.Work)
		var peers []string
		for _, o := range objects {
			if o.ID.Group == e.ID.Group && o.ID.Kind == e.ID.Kind && o.ID != e.ID {
				peers = append(peers, versionOf(o))
			}
		}
		if common := unanimous(peers); common != "" && version.CompareKubeAwareVersionStrings(own, common) < 0 {
			message := fmt.Sprintf("%s has the version %s, while the %d others of its kind have %s", nameOf(e.ID), own, len(peers), common)
			problems = append(problems, newNote(p, dryrun.RuleSuspect, finding.Warning, message, "use "+common+", or check that the cluster still serves "+own))
		}
	}
	return problems
}

func versionOf(o manifest.Object) string { return path.Base(kube.NestedString(o.Tree, "apiVersion")) }

// strayApplication finds a new Application in another namespace than all others of its owner are in.
func (x *index) strayApplication(ctx context.Context, p *graph.Pair) []Problem {
	namespaceOf := func(n *graph.Node) string { return kube.NestedString(n.Tree, "metadata", "namespace") }
	own := namespaceOf(p.After)
	if p.Before != nil || own == "" || own == x.Apps.ArgoNamespace {
		return nil
	}
	var peers []string
	for _, other := range x.Pairs {
		if other.Owner == p.Owner && other.Before.Destination() != nil && x.groups.shareArgoCD(p, other) {
			peers = append(peers, namespaceOf(other.Before))
		}
	}
	common := unanimous(peers)
	if common == "" || common == own || x.projectsOf(ctx, p, x.Apps.Work, p.After.App.Project()) != nil {
		return nil
	}
	message := fmt.Sprintf("the Application is in the namespace %s, while the %d others are in %s; Argo CD ignores it unless it watches %[1]s", own, len(peers), common)
	return []Problem{newNote(p, dryrun.RuleSuspect, finding.Warning, message, "set metadata.namespace to "+common)}
}

// unanimous returns the text that all peers have, or "" if they differ or are too few.
func unanimous(peers []string) string {
	if len(peers) < minPeers || slices.ContainsFunc(peers, func(text string) bool { return text != peers[0] }) {
		return ""
	}
	return peers[0]
}
