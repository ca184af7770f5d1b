// Package livefields reads the objects that a commit changes, and tells whether the cluster has their changed fields. Argo CD
// can show Synced for a commit that it has never applied, and for a removed field that another field manager keeps. If that
// manager is Helm, the package hands the field over to Argo CD. It reads a Secret only if an override removes something from it.
//
// A hand-over is one patch of one object. The patch tests the resourceVersion, and is made again after a conflict. No record
// is kept, because the object shows what is left to do. A removed field takes its children along, such as the defaults of a
// probe. A list, or a map such as annotations or limits, keeps the entries that the manifest has never had.
package livefields

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// Cluster reads and patches live objects, and reads how Argo CD compares them.
type Cluster interface {
	Patcher
	Live(ctx context.Context, object map[string]any) (map[string]any, error)
	Kinds(ctx context.Context) ([]cluster.Kind, error)
	Comparing(ctx context.Context, namespace string) (label string, ignored []argocd.Ignored, err error)
}

// Change is what a commit does to the objects of one app.
type Change struct {
	// Before and After hold the objects that differ. One that only one of them has is removed or added.
	Before, After map[manifest.ID]manifest.Object
	// Random holds the fields and names that differ in each render.
	Random []manifest.Difference
}

// Result is what the cluster shows of a Change. Its names and paths are the user's text, but it has no values.
type Result struct {
	Missing []Missing
	// Unread holds the objects that are not confirmed, each with the reason.
	Unread []Unread
}

// Missing is a changed field that the cluster does not have.
type Missing struct {
	Object manifest.ID
	// Field is nil if the object does not exist, or still does.
	Field treediff.Path
	// Managers holds the field managers that own the field now.
	Managers []string
	// IsLeftOver is true for an object that the commit removes.
	IsLeftOver bool
}

// Unread is an object that was not compared.
type Unread struct {
	Object manifest.ID
	Reason string
}

const mayNotGet = "you lack permission to get it"

// Checker compares changes with one cluster.
type Checker struct {
	cluster Cluster
	kinds   []cluster.Kind
	ignored []argocd.Ignored
	// LacksSettings is true if argocd-cm may not be read, so that a field which it ignores counts too.
	LacksSettings bool
}

// NewChecker reads the kinds of a cluster, and the settings of the Argo CD in a namespace.
func NewChecker(ctx context.Context, from Cluster, namespace string) (c *Checker, err error) {
	c = &Checker{cluster: from}
	c.kinds, err = from.Kinds(ctx)
	if err != nil {
		return nil, err
	}
	_, c.ignored, err = from.Comparing(ctx, namespace)
	c.LacksSettings = errors.Is(err, cluster.ErrForbidden)
	if c.LacksSettings || errors.Is(err, cluster.ErrNotFound) {
		return c, nil
	}
	return c, err
}

// Check reads each object of a change, apart from hooks. The Application is the live one.
func (c *Checker) Check(ctx context.Context, a *argocd.Application, change Change) (result Result, err error) {
	app, err := c.forApp(a)
	if err != nil {
		return result, err
	}
	app.random = change.Random
	changed := map[manifest.ID]manifest.Object{}
	maps.Copy(changed, change.Before)
	maps.Copy(changed, change.After)
	byName := func(a, b manifest.ID) int { return strings.Compare(a.String(), b.String()) }
	for _, id := range slices.SortedFunc(maps.Keys(changed), byName) {
		if changed[id].Hook || app.isExcluded(id) {
			continue
		}
		if err := app.check(ctx, changed[id], change.Before[id].Tree, change.After[id].Tree, &result); err != nil {
			return result, err
		}
	}
	return result, nil
}

// appCheck is the check of one app.
type appCheck struct {
	*Checker
	application *argocd.Application
	random      []manifest.Difference
	rules       []*manifest.Ignore
	// trusted holds the managers whose fields Argo CD ignores.
	trusted []string
}

func (c *Checker) forApp(a *argocd.Application) (appCheck, error) {
	app := appCheck{Checker: c, application: a}
	for _, rule := range slices.Concat(c.ignored, a.Ignored()) {
		compiled, err := manifest.NewIgnore(rule.Group, rule.Kind, rule.Namespace, rule.Name, rule.Pointers, rule.Expressions, rule.Managers...)
		if err != nil {
			return app, fmt.Errorf("the ignoreDifferences of %s: %w", a.Name(), err)
		}
		app.rules = append(app.rules, compiled)
		app.trusted = append(app.trusted, rule.Managers...)
	}
	return app, nil
}

// check adds to a result what the cluster shows of one object. One of its two versions can be nil.
func (c appCheck) check(ctx context.Context, rendered manifest.Object, before, after map[string]any, result *Result) error {
	o := c.inNamespace(rendered)
	if reason := c.whyUnread(rendered.ID); reason != "" {
		result.Unread = append(result.Unread, Unread{Object: o.ID, Reason: reason})
		return nil
	}
	live, err := c.cluster.Live(ctx, o.Tree)
	isMissing := errors.Is(err, cluster.ErrNotFound) || errors.Is(err, cluster.ErrUnserved)
	switch {
	case errors.Is(err, cluster.ErrForbidden):
		result.Unread = append(result.Unread, Unread{Object: o.ID, Reason: mayNotGet})
	case isMissing && after != nil:
		result.Missing = append(result.Missing, Missing{Object: o.ID})
	case isMissing:
	case err != nil:
		return err
	case after == nil && c.isPruned(live):
		result.Missing = append(result.Missing, Missing{Object: o.ID, IsLeftOver: true})
	case after != nil:
		compared := comparison{left: manifest.Left{ID: o.ID, Noise: c.random, Ignored: c.rules}, live: live, trusted: c.trusted}
		missing, err := compared.missing(before, after)
		if err != nil {
			result.Unread = append(result.Unread, Unread{Object: o.ID, Reason: "it cannot be compared"})
		}
		result.Missing = append(result.Missing, missing...)
	}
	return nil
}

// whyUnread returns "" for an object that is to be read.
func (c appCheck) whyUnread(id manifest.ID) string {
	hasRandomName := func(d manifest.Difference) bool { return d.Change == manifest.Renamed && d.Object.Kind == id.Kind }
	switch {
	case id.Group == "" && id.Kind == "Secret":
		return "a Secret is never read"
	case c.application.Remote():
		return "it is on another cluster"
	case slices.ContainsFunc(c.random, hasRandomName):
		return "its name may be random"
	}
	return ""
}

// inNamespace returns an object in the namespace that Argo CD applies it to.
func (c appCheck) inNamespace(o manifest.Object) manifest.Object {
	isClusterScoped := func(k cluster.Kind) bool { return k.Group == o.ID.Group && k.Kind == o.ID.Kind && !k.Namespaced }
	if slices.ContainsFunc(c.kinds, isClusterScoped) {
		return o.In("")
	}
	return o.In(cmp.Or(o.ID.Namespace, c.application.DestinationNamespace()))
}

// isExcluded reports whether the settings of Argo CD keep it from applying an object. It says so in a condition.
func (c appCheck) isExcluded(id manifest.ID) bool {
	return slices.ContainsFunc(kubefields.Nested[[]any](c.application.Object(), "status", "conditions"), func(item any) bool {
		condition, _ := item.(map[string]any)
		namesObject := strings.Contains(kubefields.NestedString(condition, "message"), id.Group+"/"+id.Kind+" "+id.Name+" ")
		return condition["type"] == "ExcludedResourceWarning" && namesObject
	})
}

// isPruned reports whether a sync should have deleted a live object that git no longer has.
func (c appCheck) isPruned(live map[string]any) bool {
	annotations := kubefields.NestedMap(live, "metadata", "annotations")
	isOwn := strings.HasPrefix(kubefields.NestedString(annotations, "argocd.argoproj.io/tracking-id"), c.application.Name()+":")
	isKept := strings.Contains(kubefields.NestedString(annotations, "argocd.argoproj.io/sync-options"), "Prune=false")
	isGoing := kubefields.NestedString(live, "metadata", "deletionTimestamp") != ""
	isPrunable := isOwn && !isKept && !isGoing
	return isPrunable && c.application.Automation()["prune"] == true
}
