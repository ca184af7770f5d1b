package livefields

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Removals is what the overrides of an app remove from the objects that the platform's installer creates.
type Removals struct {
	Objects []Removal
	// Secrets holds the secrets in the app's values. A template can copy one into a name or a key.
	Secrets secret.Texts
}

// Removal holds the manifests of an object without and with the overrides. After is zero if they remove the whole object.
type Removal struct{ Before, After manifest.Object }

// Only returns the removals of some objects. An ID may have a namespace that its manifest lacks.
func (r Removals) Only(ids []manifest.ID) Removals {
	r.Objects = slices.DeleteFunc(slices.Clone(r.Objects), func(o Removal) bool {
		return !slices.ContainsFunc(ids, func(id manifest.ID) bool { return isSame(o.Before.ID, id) })
	})
	return r
}

// isSame reports whether two IDs name one object. A manifest can lack its namespace, or have one though its kind has none.
func isSame(a, b manifest.ID) bool {
	if a.Namespace == "" || b.Namespace == "" {
		a.Namespace = b.Namespace
	}
	return a == b
}

// remedy is what makes a leftover leave the cluster.
type remedy int

const (
	byHandOver remedy = iota // Helm has it, and HandOver gives it to Argo CD.
	bySync                   // Argo CD has it.
	byKubectl                // No sync removes it.
	byNothing                // It has to stay, as an object that another app renders.
)

// leftover is something that git has removed, and that the cluster still has. Without fields, it is the whole object.
type leftover struct {
	Kept
	remedy remedy
}

// removalCheck compares one removal with the cluster.
type removalCheck struct {
	appCheck
	Removal
	secrets secret.Texts
	// applications holds all live Applications.
	applications []*argocd.Application
}

// checksOf returns a check for each removal. The removals are by the names of the live Applications.
func (c *Checker) checksOf(applications []*argocd.Application, removals map[string]Removals) (checks []removalCheck, _ error) {
	for _, a := range applications {
		ofApp, hasRemovals := removals[a.Name()]
		if !hasRemovals || a.Remote() {
			continue
		}
		app, err := c.forApp(a)
		if err != nil {
			return nil, err
		}
		for _, r := range ofApp.Objects {
			checks = append(checks, removalCheck{appCheck: app, Removal: r, secrets: ofApp.Secrets, applications: applications})
		}
	}
	return checks, nil
}

func (c removalCheck) mask(text string) string { return mask.HideInName(c.secrets, text) }

// leftovers reads the object, and returns at most one leftover for each remedy. The error wraps cluster.ErrForbidden if the
// object may not be read.
func (c removalCheck) leftovers(ctx context.Context) ([]leftover, error) {
	rendered := c.After
	if rendered.Tree == nil {
		rendered = c.Before
	}
	rendered = c.inNamespace(rendered)
	live, err := c.cluster.Live(ctx, rendered.Tree)
	if errors.Is(err, cluster.ErrNotFound) || errors.Is(err, cluster.ErrUnserved) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	object := Kept{Object: rendered.ID, live: live}
	if c.After.Tree == nil {
		return c.leftObject(object), nil
	}
	return c.leftFields(object), nil
}

// leftFields returns the removed fields that a live object still has.
func (c removalCheck) leftFields(object Kept) (found []leftover) {
	compared := comparison{left: manifest.Left{ID: object.Object, Ignored: c.rules}, live: object.live, trusted: c.trusted}
	isServerSide := syncrules.OptionsOf(c.application).ServerSide(c.After.Tree)
	remedyFor := func(f field) remedy { return compared.remedyFor(f, isServerSide) }
	for _, fields := range group.By(compared.removed(c.Before.Tree, c.After.Tree), remedyFor) {
		found = append(found, leftover{Object: object.Object, fields: fields, live: object.live, remedy: remedyFor(fields[0])})
	}
	return slices.DeleteFunc(found, func(l leftover) bool { return l.remedy == byNothing })
}

// remedyFor returns what makes a removed field leave.
func (c comparison) remedyFor(f field, isServerSide bool) remedy {
	third := thirdManagers(f.owners)
	isHelms := slices.ContainsFunc(f.owners, managedfields.Entry.IsHelm)
	isIgnored := slices.ContainsFunc(f.owners, c.isIgnored)
	isSetSince := len(third) > 0 && !isHelms && !values.Equal(f.live, f.before)
	switch {
	case IsReplicas(f.path) && !values.Equal(f.live, 1): // Without the field, the workload would have one replica.
		return byNothing
	case isIgnored, isSetSince:
		return byNothing
	case len(third) > 0, !isServerSide:
		return byKubectl
	case isHelms:
		return byHandOver
	}
	return bySync
}

// leftObject returns a removed object, if the app's Helm release has created it and Argo CD may prune it. An object that
// someone else has put in its place is no leftover.
func (c removalCheck) leftObject(object Kept) []leftover {
	annotations := kubefields.NestedMap(object.live, "metadata", "annotations")
	isOfRelease := annotations["meta.helm.sh/release-name"] == c.application.Release() &&
		annotations["meta.helm.sh/release-namespace"] == c.application.DestinationNamespace()
	tracker, _, _ := strings.Cut(kubefields.NestedString(annotations, argocd.TrackingID), ":")
	isOfOtherApp := tracker != "" && tracker != c.application.Name()
	isDeleted := kubefields.NestedString(object.live, "metadata", "deletionTimestamp") != ""
	isProtected := syncrules.HasOption(object.live, syncrules.NeverPrune) || slices.Contains(c.application.PolicyOptions(), syncrules.NeverPrune)
	renderer := rendererOf(object.Object, c.applications)

	left := leftover{Kept: object}
	switch {
	case !isOfRelease, isOfOtherApp, isDeleted, isProtected:
		return nil
	case renderer == c.application.Name(): // Argo CD has not read the commit yet.
		return nil
	case tracker != "":
		left.remedy = bySync
	case renderer != "":
		left.remedy = byNothing
	case dryrun.HoldsData(object.Object), artifact.GeneratesSecret(object.live), syncrules.KeptByHelm(object.live):
		left.remedy = byKubectl
	}
	return []leftover{left}
}

// rendererOf returns the name of an Application that rendered an object at its last comparison, or "".
func rendererOf(id manifest.ID, applications []*argocd.Application) string {
	for _, a := range applications {
		for _, r := range a.Resources() {
			if !r.Gone && isSame(id, manifest.ID{Group: r.Group, Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}) {
				return a.Name()
			}
		}
	}
	return ""
}
