// Package relations finds what a change breaks between objects and apps: what a project does not permit, what another app
// applies too, and what needs a namespace, a CRD or another object. It reports only what held in the base. An app that the
// change leaves alone is rendered only if such a question is open, and its namespace or files suggest that it has the answer.
package relations

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// The rules of this package's findings.
const (
	RuleShared           = "object-shared"
	RuleUnknownNamespace = "namespace-unknown"
	RuleUnknownProject   = "project-unknown"
	RuleUnknownReference = "reference-unknown"
	RuleMisspelt         = "reference-misspelt"
	RuleTargetPort       = "target-port"
)

// Change is a change with what its syncs do by themselves.
type Change struct {
	Apps *graph.Graph
	// Pairs holds all apps. Compared holds those that were rendered, and Effects one item for each of them.
	Pairs    []*graph.Pair
	Compared []*rendered.Comparison
	Effects  []syncrisk.Assessment
	Judge    syncrisk.Judge
	// IsValidation is true if the compared apps are only taken for new ones, so that the cluster may well have their objects.
	IsValidation bool
}

// Problem is a risk or a note of one app, which need not be among the compared ones.
type Problem struct {
	Pair *graph.Pair
	// Object has the ID that it gets in the cluster. It is zero for a risk of the Application itself.
	Object manifest.Object
	// Either the risk has a kind, or the note has a rule, or Unjudged is set.
	Risk syncrisk.Risk
	Note syncrisk.Note
	// Unjudged says why objects that the change may break could not be judged.
	Unjudged error
	// Blocks is the condition of all that the app would delete, if the problem keeps its sync from starting.
	Blocks string
}

// stage returns the problems of one kind that a selected app has.
type stage func(x *index, ctx context.Context, p *graph.Pair) []Problem

// Find returns the problems of all selected apps, in the order in which a sync meets them.
func Find(ctx context.Context, c Change) []Problem {
	x := newIndex(c)
	stages := []stage{
		(*index).strayApplication, (*index).takenName, (*index).notPermitted, (*index).sharedObjects, (*index).missingNamespaces, (*index).refusedNamespace,
		(*index).brokenByDefinitions, (*index).olderVersions, (*index).forbiddenPods, (*index).limitedPods, (*index).movedSeals,
		(*index).brokenByLosses, (*index).newReferences, (*index).lateObjects,
		(*index).movedPorts, (*index).updatedImages, (*index).neededSignature,
	}
	found := make([][]Problem, len(c.Pairs))
	_ = concurrent.Each(ctx, c.Pairs, func(i int, p *graph.Pair) {
		if p.Interest != graph.Selected || p.After.Destination() == nil {
			return
		}
		for _, find := range stages {
			found[i] = append(found[i], find(x, ctx, p)...)
		}
	})
	return slices.Concat(found...)
}

// Apply adds the problems to the effects of their apps, which must all be among the compared ones.
func Apply(problems []Problem, compared []*rendered.Comparison, effects []syncrisk.Assessment) {
	syncs := map[*graph.Pair]*syncrisk.Assessment{}
	for i, c := range compared {
		syncs[c.Pair] = &effects[i]
	}
	blocked := map[*graph.Pair]string{}
	for _, p := range problems {
		s := syncs[p.Pair]
		blocked[p.Pair] = cmp.Or(blocked[p.Pair], p.Blocks)
		switch {
		case p.Unjudged != nil:
		case p.Risk.Kind == "":
			s.Notes = append(s.Notes, p.Note)
		case p.Object.ID.Kind == "":
			s.Risks = append(s.Risks, p.Risk)
		default:
			s.AddRisk(p.Object, p.Risk)
		}
	}
	for pair, s := range syncs {
		condition := blocked[pair]
		for p := pair; condition == "" && p.Owner != nil && !p.SameSpec(); p = p.Owner { // Its new spec waits for its owner.
			condition = blocked[p.Owner]
		}
		if condition != "" {
			s.AwaitLosses(condition)
		}
	}
}

// Unjudged returns why the objects of some apps could not be judged, although the change may break them.
func Unjudged(problems []Problem) map[*graph.Pair]error {
	causes := map[*graph.Pair]error{}
	for _, p := range problems {
		if p.Unjudged != nil {
			causes[p.Pair] = p.Unjudged
		}
	}
	return causes
}

// unlessRendered returns a problem if an app has a source that cannot be rendered here. The change names the new rule against which
// its objects have to be checked, such as `the stricter AppProject "team"`.
func unlessRendered(ctx context.Context, p *graph.Pair, change string) []Problem {
	if _, err := p.After.Objects(ctx); graph.IsSkipped(err) {
		return []Problem{{Pair: p, Unjudged: fmt.Errorf("the app cannot be checked against %s, because %w", change, err)}}
	}
	return nil
}

func newRisk(kind syncrisk.RiskKind, at values.Path, reason string, next finding.Advice, condition string) syncrisk.Risk {
	return syncrisk.Risk{Kind: kind, Reason: reason, Next: next, Condition: condition, Paths: []values.Path{at}}
}

func newNote(p *graph.Pair, rule string, severity finding.Severity, message string, next finding.Advice) Problem {
	return Problem{Pair: p, Note: syncrisk.Note{Finding: finding.Finding{Rule: rule, Severity: severity, Message: message, Next: next}}}
}

func nameOf(id manifest.ID) string { return phrase.Named(id.Kind, id.Name) }

func metadataField(name string) values.Path { return values.Path{}.Key("metadata").Key(name) }

// about returns a note with the object that it concerns.
func (p Problem) about(o manifest.Object) Problem {
	p.Note.Tree = o.Tree
	return p
}
