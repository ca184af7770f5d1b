package compare

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const maxProblems = 5 // of one rule and one object

const willFail = "the sync will fail: "

// ask returns what the API server has against a rendered object. before and after are the live object without and with
// the apply, or nil if the cluster lacks it.
func (o *objectComparer) ask(ctx context.Context, rendered manifest.Object, live, before, after map[string]any) dryrun.Answer {
	change := dryrun.Change{ID: rendered.ID, Object: rendered.Tree, Sync: &o.sync, KubeVersion: o.Capabilities.KubeVersion, Definitions: o.definitions}
	answer := dryrun.Ask(ctx, &o.server, change, live)
	if live == nil || !o.sync.TriesUpdate(live, rendered.Tree) {
		return answer
	}
	// The manifest lacks what the cluster has filled in, such as a claim's volume, so it is no valid update.
	change.Object = after
	change.Before = before
	answer.Immutable = dryrun.Ask(ctx, &o.server, change, nil).Immutable
	return answer
}

// explain names the invalid field for which an object cannot be compared. If it finds none, it returns err.
func (o *objectComparer) explain(ctx context.Context, rendered manifest.Object, err error) error {
	invalid := o.ask(ctx, rendered, nil, nil, nil).Invalid
	if len(invalid) == 0 {
		return err
	}
	return fmt.Errorf("%s%s: %s", willFail, o.masker().PathText(invalid[0].At), invalid[0].Message)
}

// reportAnswer warns about a breaking change of a CRD, or else about what the API server refuses or drops.
func (o *objectComparer) reportAnswer(r *appReader, object *Object) {
	name := o.texts.Hide(object.ID.String())
	if breaks := manifest.Breaking(object.ID, object.live, object.repo); object.Change == Changed && breaks != "" {
		r.add(finding.Finding{Rule: RuleDefinition, Severity: finding.Warning, Message: name + ": " + breaks,
			Next: "migrate stored resources to a remaining version before the sync"})
		return
	}
	warn := func(rule string, at values.Path, message string, next finding.Advice) {
		m := o.masker()
		r.add(finding.Finding{Rule: rule, Severity: finding.Warning, Path: m.PathText(at), Message: m.Hide(name + ": " + message), Next: next.Map(m.Hide)})
	}
	first := func(problems []dryrun.Problem) []dryrun.Problem { return problems[:min(len(problems), maxProblems)] }
	for _, p := range first(object.answer.Invalid) {
		warn(dryrun.RuleRefused, p.At, willFail+p.Message, p.Next)
	}
	for _, p := range first(object.answer.Immutable) {
		warn(RuleImmutable, p.At[:min(2, len(p.At))], willFail+phrase.Join(": ", o.masker().PathText(p.At), p.Message),
			finding.Prose("revert the change, or "+dryrun.Recreate(object.ID)))
	}
	for _, p := range first(object.answer.Dropped) {
		warn(dryrun.RuleDropped, p.At, dryrun.DropsField, p.Next)
	}
	for _, p := range first(object.answer.Suspect) {
		rule := dryrun.RuleOfSuspect(p)
		warn(rule, p.At, p.Message, p.Next)
	}
}

// newDefinitions finds the CRDs of an app's custom resources: the one that the app renders, or else the cluster's.
func newDefinitions(rendered []manifest.Object, cluster Cluster) dryrun.Definitions {
	own := func(_ context.Context, group, kind string) []*dryrun.Definition {
		for _, o := range rendered {
			if dryrun.Defines(o.Tree, group, kind) {
				return []*dryrun.Definition{{Object: o.Tree}}
			}
		}
		return nil
	}
	return dryrun.Chain(own, func(ctx context.Context, group, kind string) []*dryrun.Definition {
		return liveDefinition(ctx, cluster, group, kind)
	})
}

func liveDefinition(ctx context.Context, cluster Cluster, group, kind string) []*dryrun.Definition {
	// A CRD is named after its plural. With an unusual plural, or without the right to read it, the kind is unchecked.
	guess, _ := meta.UnsafeGuessKindToResource(schema.GroupVersionKind{Kind: kind})
	for _, plural := range slices.Compact([]string{guess.Resource, strings.ToLower(kind) + "s"}) {
		metadata := map[string]any{"name": phrase.Join(".", plural, group)}
		live, err := cluster.Live(ctx, map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": dryrun.DefinitionKind, "metadata": metadata})
		if err == nil && dryrun.Defines(live, group, kind) {
			return []*dryrun.Definition{{Object: live}}
		}
	}
	return nil
}
