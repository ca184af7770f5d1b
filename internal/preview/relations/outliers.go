package relations

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/version"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// minPeers is how many others have to agree before one that differs stands out. Only where git lacks the CRD or the
// project that would decide, the others are taken as a sign of what the cluster accepts.
const minPeers = 3

// olderVersions finds the custom resources that get an older version than all others of their kind have on the cluster.
func (x *index) olderVersions(ctx context.Context, p *graph.Pair) (problems []Problem) {
	known := map[[3]string][]string{}
	for _, e := range x.edits(p) {
		own := versionOf(e.After)
		isNew := e.After.Tree != nil && own != versionOf(e.Before)
		if !isNew || e.Answer.Unchecked == "" || !strings.Contains(e.ID.Group, ".") {
			continue
		}
		key := [3]string{e.ID.Group, e.ID.Kind, own}
		peers, isKnown := known[key]
		if !isKnown {
			peers = x.versionsOfPeers(ctx, p, e.ID, own)
			known[key] = peers
		}
		if common := unanimous(peers); common != "" && version.CompareKubeAwareVersionStrings(own, common) < 0 {
			message := fmt.Sprintf("%s uses the API version %s, but the %d other objects of its kind use %s", nameOf(e.ID), own, len(peers), common)
			problems = append(problems, newNote(p, dryrun.RuleSuspect, finding.Warning, message, finding.Prose("use "+common+", or check that the cluster still serves "+own)).about(e.After))
		}
	}
	return problems
}

// versionsOfPeers returns the versions of the objects of a kind, apart from those to which the change gives a version too.
// It renders other apps only if some file has a newer version of the group.
func (x *index) versionsOfPeers(ctx context.Context, p *graph.Pair, id manifest.ID, own string) (versions []string) {
	apps := []*graph.Pair{p}
	if x.hasNewerVersion(id.Group, own) {
		apps = append(apps, slices.DeleteFunc(x.neighbours(p), func(other *graph.Pair) bool { return !x.mentions(other, id.Group, id.Kind) })...)
	}
	for _, app := range apps {
		for _, o := range x.objectsOf(ctx, app, x.Apps.Work) {
			if o.ID.Group != id.Group || o.ID.Kind != id.Kind {
				continue
			}
			earlier, isEdited := x.earlierVersion(app, o)
			if getsSame := isEdited && versionOf(o) == own && versionOf(earlier) != own; !getsSame {
				versions = append(versions, versionOf(o))
			}
		}
	}
	return versions
}

// hasNewerVersion reports whether a file of the work tree names a newer version of an API group.
func (x *index) hasNewerVersion(group, own string) bool {
	apiVersion := regexp.MustCompile(regexp.QuoteMeta(group) + `/(v\d+\w*)`)
	return slices.ContainsFunc(x.filesWith(x.Apps.Work, group+"/v"), func(name string) bool {
		text, _ := x.Apps.Work.Tree.ReadFile(name) // It has been read before.
		return slices.ContainsFunc(apiVersion.FindAllSubmatch(text, -1), func(match [][]byte) bool {
			return version.CompareKubeAwareVersionStrings(own, string(match[1])) < 0
		})
	})
}

func versionOf(o manifest.Object) string {
	return path.Base(kubefields.NestedString(o.Tree, "apiVersion"))
}

// strayApplication finds a new Application in another namespace than all others of its owner are in, or else all
// others of its Argo CD. That can be a copy which an app makes of itself, as a kustomization with a namespace does.
func (x *index) strayApplication(ctx context.Context, p *graph.Pair) []Problem {
	namespaceOf := func(n *graph.Node) string { return kubefields.NestedString(n.Tree, "metadata", "namespace") }
	own := namespaceOf(p.After)
	isNew := p.Before == nil
	for _, o := range x.added(p) {
		isCopy := o.ID.Kind == argocd.Kind && o.ID.Group == graph.ArgoGroup && o.ID.Name == p.After.Name
		hasOwnPair := func(child *graph.Node) bool { return child.Name == o.ID.Name && namespaceOf(child) == o.ID.Namespace }
		if isCopy && !slices.ContainsFunc(p.After.Children, hasOwnPair) {
			own, isNew = o.ID.Namespace, true
		}
	}
	isWatched := own == x.Apps.ArgoNamespace || (own == inventory.AddOnsNamespace && p.IsAddOn())
	if !isNew || own == "" || isWatched {
		return nil
	}
	var peers, all []string
	for _, other := range x.Pairs {
		if other.Before.Destination() == nil || !x.groups.shareArgoCD(p, other) {
			continue
		}
		if namespace := namespaceOf(other.Before); namespace != "" {
			all = append(all, namespace)
		}
		if other.Owner == p.Owner {
			peers = append(peers, namespaceOf(other.Before))
		}
	}
	if len(peers) < minPeers {
		peers = all
	}
	common := unanimous(peers)
	if common == "" || common == own {
		return nil
	}
	if p.Before == nil && x.projectsOf(ctx, p, x.Apps.Work, p.After.App.Project()) != nil { // Its project decides.
		return nil
	}
	message := fmt.Sprintf("the Application is in the namespace %q, but the other %d Applications are in %q, so Argo CD may not be watching it", own, len(peers), common)
	return []Problem{newNote(p, dryrun.RuleSuspect, finding.Warning, message, finding.Prose("set metadata.namespace to "+common))}
}

// unanimous returns the text that all peers have, or "" if they differ or are too few.
func unanimous(peers []string) string {
	if len(peers) < minPeers || slices.ContainsFunc(peers, func(text string) bool { return text != peers[0] }) {
		return ""
	}
	return peers[0]
}
