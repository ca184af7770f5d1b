// Package syncrisk works out what the sync of a changed app refuses, deletes and risks. Every command that judges a change
// calls it, and only decides what blocks. It renders nothing and reads nothing, and its results are not masked.
package syncrisk

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/resourcefilter"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

const argoGroup = "argoproj.io"

// Assessment is what the sync of one app does. Nothing in it is masked.
type Assessment struct {
	// Edits holds the objects that the sync applies or deletes because of the change, with the API server's answers.
	Edits []Edit
	// Objects describes those that change in the cluster, and the unchanged ones that the sync creates again.
	Objects []Object
	// Losses holds what the app no longer provides once it has synced.
	Losses []Loss
	// Hooks lists the unchanged hooks that run again.
	Hooks []manifest.ID
	// Risks holds the risks of the Application itself, and Notes what is no risk. Only the preview adds such risks.
	Risks []Risk
	Notes []Note
}

// Note is a finding whose texts are not masked yet.
type Note struct {
	finding.Finding
	// At is a field of the manifest in Tree. Both may be nil.
	At   values.Path
	Tree object
}

// Starts reports whether the change makes the app out of sync.
func (s *Assessment) Starts() bool { return startsSync(s.Objects) }

// Counts returns how many objects were judged, or how many of the added and changed ones.
func (s *Assessment) Counts(onlyChanged bool) (counts Counts) {
	for _, e := range s.Edits {
		if e.IsSent() && (e.Change != "" || !onlyChanged) {
			counts.Count(e.Answer.Unchecked)
		}
	}
	return counts
}

// Lost returns the removed objects whose data a sync is certain to delete.
func (s *Assessment) Lost() (lost []manifest.ID) {
	for _, o := range s.Objects {
		isPruned := o.Change == manifest.Removed && o.Kept == ""
		if isPruned && slices.ContainsFunc(o.Risks, func(r Risk) bool { return r.Kind == DataLoss && r.Condition == "" }) {
			lost = append(lost, o.ID)
		}
	}
	return lost
}

// AddRisk adds a risk to an object, which is listed from then on even if it is unchanged.
func (s *Assessment) AddRisk(o manifest.Object, r Risk) {
	i := slices.IndexFunc(s.Objects, func(other Object) bool { return other.ID == o.ID && other.Change != manifest.Removed })
	if i < 0 {
		i = len(s.Objects)
		s.Objects = append(s.Objects, Object{ID: o.ID, Change: manifest.Changed, Before: o.Tree, After: o.Tree, Hook: o.Hook})
	}
	s.Objects[i].Risks = append(s.Objects[i].Risks, r)
}

// AwaitLosses adds a condition to all that the sync deletes.
func (s *Assessment) AwaitLosses(condition string) {
	for i, o := range s.Objects {
		if o.Recreated && !slices.ContainsFunc(o.Risks, Risk.isLoss) {
			s.Objects[i].Risks = append(o.Risks, newRisk(Prune, "it is recreated", ""))
		}
		for at, r := range s.Objects[i].Risks {
			if r.isLoss() {
				s.Objects[i].Risks[at].await(condition)
			}
		}
	}
}

// Object is what a sync does to one object. The preview's report has its fields with the same meaning.
type Object struct {
	ID     manifest.ID
	Change manifest.Change
	// Before and After are the manifests that the fields and risks are about. They can be nil.
	Before, After               object
	Hook, Recreated, MayRestart bool
	RunsOnDeletion              bool
	// IsNew is true if a report can show the whole manifest.
	IsNew  bool
	Kept   string
	Fields []Field
	Risks  []Risk

	// onlyIgnored is true if ignoreDifferences covers all fields that change.
	onlyIgnored bool
}

// Field is a changed field, and what ignoreDifferences does to it.
type Field struct {
	manifest.Difference
	Ignored, NotSynced bool
	// IsHandedOver is true for the replicas that a manifest no longer has, if a sync keeps their live value.
	IsHandedOver bool
}

func asFields(differences []manifest.Difference) (fields []Field) {
	for _, d := range differences {
		fields = append(fields, Field{Difference: d})
	}
	return fields
}

// Judge holds all that an assessment knows apart from the change. It is safe for concurrent use, unless it has a Cache.
type Judge struct {
	// Server is for the cluster that Argo CD runs in, and Remote for all others.
	Server, Remote dryrun.Server
	Cluster        facts.Cluster
	ArgoCD         argoversion.Version
	// Definitions holds the CRDs of the later side, and EarlierDefinitions those of the earlier one. Each may be nil.
	Definitions, EarlierDefinitions dryrun.Definitions
	// FiltersInGit returns the settings for excluded kinds that the repo has. It, Repo and Cache may be nil.
	FiltersInGit func() []resourcefilter.Filter
	Repo         Repo
	Cache        *Cache
}

// NewJudge returns a judge for a cluster, without CRDs from git.
func NewJudge(known facts.Cluster, server dryrun.Server) Judge {
	return Judge{Server: known.Server(server, true), Remote: known.Server(server, false), Cluster: known, ArgoCD: known.ArgoVersion()}
}

// syncing is the assessment of one change, while it is made.
type syncing struct {
	Judge
	Change
	options, earlierOptions syncrules.Options
	policy                  syncrules.Policy
	ignored                 ignoring
	pruning                 *Pruning
	// levels and earlierLevels return those that the app itself sets on each side.
	levels, earlierLevels func() map[string]podsecurity.Level
	// lostValues returns the result of findLostValues.
	lostValues func() []string
	// before and after are set once the edits are found.
	before, after index
}

func (j Judge) start(c Change) *syncing {
	j.Cache = cmp.Or(j.Cache, &Cache{})
	return &syncing{
		Judge: j, Change: c, options: j.optionsOf(c.After.App), earlierOptions: j.optionsOf(c.Before.App), policy: c.After.policy(),
		ignored: findIgnoring(c), pruning: NewPruning(c, j.ArgoCD), levels: sync.OnceValue(c.After.Levels), earlierLevels: sync.OnceValue(c.Before.Levels),
		lostValues: sync.OnceValue(func() []string { return findLostValues(c) }),
	}
}

// Objects assesses a change.
func (j Judge) Objects(ctx context.Context, c Change) Assessment {
	s := j.start(c)
	out := Assessment{Edits: s.judgeEdits(ctx)}
	out.Losses = s.losses(out.Edits)
	for _, e := range out.Edits {
		switch {
		case e.ID.Kind == "" || e.Change == "":
		case e.Change == manifest.Removed:
			out.Objects = append(out.Objects, s.removed(e.ID, e.Before))
		case e.Change == manifest.Added:
			out.Objects = append(out.Objects, s.added(e))
		case len(e.differences) > 0 || len(e.Answer.Invalid) > 0:
			out.Objects = append(out.Objects, s.changed(e))
		}
	}
	rerun, hooks := s.rerunBy(out.Objects)
	if !awaitSync(out.Objects, rerun) {
		out.Hooks = hooks
	}
	out.Objects = append(out.Objects, rerun...)
	s.awaitConfirmation(out.Objects)
	if i := slices.IndexFunc(out.Edits, func(e Edit) bool { return e.Answer.DiffFails }); i >= 0 {
		out.AwaitLosses("once the " + out.Edits[i].ID.Kind + " can be compared")
	}
	out.Objects = append(out.Objects, s.resent(ctx, out)...)
	if s.Everything && len(s.Before.Texts) > 0 {
		s.addRisksWithinApp(&out)
	}
	out.Notes = slices.Concat(s.syncNotes(out), s.arrivalNotes(out.Edits), s.sharedClaims(out.Edits), s.randomSecrets(ctx, out.Edits))
	addBrokenVariables(&out)
	return out
}

// Edits is like Objects, for a caller that needs only the API server's answers.
func (j Judge) Edits(ctx context.Context, c Change) []Edit { return j.start(c).judgeEdits(ctx) }

// added describes a new object. The API server also gets a generated object with a new hash as one.
func (s *syncing) added(e Edit) Object {
	out := Object{ID: e.ID, Change: manifest.Added, After: e.After.Tree, Hook: e.After.Hook, IsNew: e.IsNewObject()}
	out.Risks = risksOf(s.changeOf(e))
	if e.replaces.Tree != nil {
		out.Change = manifest.Changed
		out.Before = e.replaces.Tree
		out.Fields = rehashedFields(e)
	}
	return out
}

func (s *syncing) changed(e Edit) Object {
	c := s.changeOf(e)
	out := Object{ID: e.ID, Change: manifest.Changed, Before: e.Before.Tree, After: e.After.Tree, Hook: e.After.Hook}
	out.Recreated = c.recreatedFor != ""
	out.MayRestart = mayRestart(c)
	out.Fields = asFields(c.differences)
	out.Risks = risksOf(c)
	if len(out.Fields) > 0 {
		s.ignoringOf(e).mark(&out, e)
	}
	return out
}
