package compare

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// parallel limits concurrent requests, because the API server divides its capacity among users.
const parallel = 8

// Cluster reads live objects. cluster.Client implements it.
type Cluster interface {
	// PatchObject is only called for a dry run.
	livefields.Patcher
	// Live returns the live object that has the given object's apiVersion, kind, namespace and name. The error wraps a
	// sentinel error of package cluster.
	Live(ctx context.Context, object map[string]any) (map[string]any, error)
	// ServerSideApply is only called for a dry run.
	ServerSideApply(ctx context.Context, object map[string]any, options cluster.WriteOptions, force bool) (map[string]any, error)
}

// objectComparer compares the rendered objects of one app with the live ones, concurrently.
type objectComparer struct {
	*Manifests
	application *argocd.Application
	// random holds the fields and names that change on every render.
	random  []manifest.Difference
	ignored []*manifest.Ignore
	// trusted holds the field managers whose fields Argo CD ignores.
	trusted []string
	// texts are the secrets in the values. Templates can copy them into any field.
	texts secret.Texts
	// masker also knows what reaches a Secret. Finding that takes renders, so it waits for the first object that differs.
	masker      func() *mask.Masker
	sync        syncrules.Options
	definitions dryrun.Definitions
	server      apicheck.Server
}

// outcome is the result of comparing one object. If both sides are equal, only id is set.
type outcome struct {
	id      manifest.ID
	differs *Object
	unknown error
	live    map[string]any // set for an object that exists only in the cluster
}

// compare returns an outcome for each rendered object. It fails only if the cluster is unreachable or ctx ends.
func (o *objectComparer) compare(ctx context.Context, rendered []manifest.Object) ([]outcome, error) {
	out := make([]outcome, len(rendered))
	return out, each(ctx, rendered, func(ctx context.Context, i int, r manifest.Object) (err error) {
		out[i].id = r.ID
		out[i].differs, err = o.compareObject(ctx, r)
		out[i].unknown = err
		return err
	})
}

// each runs the callback for every item concurrently. It stops if the cluster is unreachable or ctx ends. It discards
// other errors, so the callback must record them itself.
func each[T any](ctx context.Context, items []T, do func(ctx context.Context, i int, item T) error) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var group concurrent.Group
	group.SetLimit(parallel)
	for i, item := range items {
		group.Go(func() error {
			if err := do(ctx, i, item); errors.Is(err, cluster.ErrUnreachable) || ctx.Err() != nil {
				stop(err)
				return context.Cause(ctx) // This is the first failure, whichever call returns first.
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return fmt.Errorf("compare with live resources: %w", err)
	}
	return nil
}

// onlyLive returns the objects that the Application's status lists but the chart did not render. It omits objects that
// no longer exist.
func (o *objectComparer) onlyLive(ctx context.Context, have map[manifest.ID]bool) ([]outcome, error) {
	var left []argocd.Resource
	for _, r := range o.application.Resources() {
		if !have[idOf(r)] {
			left = append(left, r)
		}
	}
	found := make([]*outcome, len(left))
	err := each(ctx, left, func(ctx context.Context, i int, r argocd.Resource) error {
		version := strings.TrimPrefix(r.Group+"/"+r.Version, "/")
		live, err := o.Cluster.Live(ctx, map[string]any{"apiVersion": version, "kind": r.Kind, "metadata": map[string]any{"namespace": r.Namespace, "name": r.Name}})
		if !errors.Is(err, cluster.ErrNotFound) {
			found[i] = &outcome{id: idOf(r), unknown: err, live: live}
		}
		return err
	})
	var out []outcome
	for _, f := range found {
		if f != nil {
			out = append(out, *f)
		}
	}
	return out, err
}

func idOf(r argocd.Resource) manifest.ID {
	return manifest.ID{Group: r.Group, Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}
}

// compareObject compares a rendered object with the live one. It returns nil if nothing would change.
func (o *objectComparer) compareObject(ctx context.Context, r manifest.Object) (*Object, error) {
	found, err := o.Cluster.Live(ctx, r.Tree)
	switch {
	case errors.Is(err, cluster.ErrNotFound):
		added := o.object(r.ID, nil, manifest.Plain(r.Tree), o.masker)
		added.answer = o.ask(ctx, r, nil, nil, nil)
		return added, nil
	case err != nil:
		return nil, err
	}
	desired, left := o.withInstanceLabel(r.Tree, found), manifest.Left{ID: r.ID, Noise: o.random, Ignored: o.ignored}
	predicted := func() (*Object, error) {
		before, after, err := left.Applied(desired, found)
		if err != nil {
			return nil, o.explain(ctx, r, err)
		}
		object := o.object(r.ID, before, after, o.masker)
		if object != nil {
			object.answer = o.ask(ctx, r, manifest.Plain(found), before, after)
		}
		return object, nil
	}
	if !o.ServerSide {
		return predicted()
	}
	applied, err := o.Cluster.ServerSideApply(ctx, desired, cluster.WriteOptions{Manager: managedfields.ArgoCDManager, DryRun: true}, true)
	if errors.Is(err, cluster.ErrRefused) {
		if object, _ := predicted(); object != nil && object.answer.Refused() {
			return object, nil // The answer explains why the dry run failed, without quoting a value.
		}
	}
	if err != nil {
		return nil, err
	}
	return o.served(ctx, livefields.DryRun{Left: left, Trusted: o.trusted, Desired: desired, Live: found, Applied: applied})
}

// withInstanceLabel returns a copy of the rendered object with the live object's tracking label, which Argo CD adds
// during a sync. If the label does not name this Application, the rendered object is returned unchanged.
func (o *objectComparer) withInstanceLabel(rendered, live map[string]any) map[string]any {
	metadata, _ := live["metadata"].(map[string]any)
	labels, _ := metadata["labels"].(map[string]any)
	owner, _ := labels[o.InstanceLabel].(string)
	if !argocd.LabelNames(owner, o.application.Name()) {
		return rendered
	}
	out := maps.Clone(rendered)
	own, _ := rendered["metadata"].(map[string]any)
	own = maps.Clone(own)
	had, _ := own["labels"].(map[string]any)
	if had = maps.Clone(had); had == nil {
		had = map[string]any{}
	}
	had[o.InstanceLabel] = owner
	own["labels"], out["metadata"] = had, own
	return out
}
