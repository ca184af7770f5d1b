// Package export plans the export of live objects to YAML files. It selects objects from an allow-list of kinds,
// reduces them to their declared form, and checks that they are safe to write. The caller writes the files.
package export

import (
	"context"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// APIVersion and PlanKind identify the JSON and YAML format of a Plan. Within a version, fields may be added but keep
// their names and meanings.
const (
	APIVersion = "kubectl-apl/v1"
	PlanKind   = "ExportPlan"
)

// The rule IDs of export findings. A plan can also contain findings with the rules of internal/model/secret and, for a values
// repo, of internal/check.
const (
	// RuleFile reports an existing file that differs from the object and was written or edited outside export.
	RuleFile = "export-file-edited"
	// RuleGone reports an exported file whose object no longer exists in the cluster, or whose machine is no longer approved.
	RuleGone = "export-object-gone"
	// RuleObject reports an object that cannot be encoded, or an Application that was requested by name but is not
	// exportable. As a warning, it reports a project that is exported with tokens.
	RuleObject = "export-object"
	// RuleTracked reports an object that an Argo CD Application or Flux already manages.
	RuleTracked = "export-tracked"
	// RuleUnknown reports that Argo CD's tracking settings could not be read.
	RuleUnknown = "export-tracking-unknown"

	ruleIncomplete = "export-incomplete"
)

// Cluster reads live objects. cluster.Client implements it.
type Cluster interface {
	Objects(ctx context.Context, group, kind string, options cluster.ListOptions) ([]map[string]any, error)
	DeclaredTracking(ctx context.Context, namespace string) (argocd.Tracking, error)
}

// Files reads the existing files of the target folder or values repo.
type Files interface {
	ReadFile(path string) (data []byte, found bool, err error)
}

// Input holds the dependencies of New.
type Input struct {
	Cluster Cluster
	// ArgoCD is the namespace of Argo CD and of its objects.
	ArgoCD string
	// Files is the target of the export, or nil when exporting to standard output.
	Files Files
	// Uncommitted reports whether a file differs from HEAD. It is nil unless the export is committed to a repo.
	Uncommitted func(path string) bool
	// Paths lists the existing files. It must include every file that an earlier export may have written.
	Paths []string
	// Repo is the target values repo, if any. Objects that would fail validation there are refused.
	Repo *check.Input
	// Config is the .apl.yaml whose exceptions apply. It may be nil.
	Config *config.Config
	// Detector finds secret material.
	Detector *secret.Detector
	// Progress is called with the number of objects of a kind read so far. It may be nil.
	Progress func(what string, done, all int)
}

// Selection selects the objects to export.
type Selection struct {
	Kinds []Kind
	// Named is true if the user listed the kinds. In that case, a kind that the cluster does not serve is an error.
	Named bool
	// Apps selects Applications by namespace/releaseName or by Application name. Empty selects all.
	Apps []string
	// TalosCluster and Namespace select the TalosCluster for the ichor profile. They may be empty if there is only one.
	TalosCluster, Namespace string
}

// Action is what the export does with an object.
type Action string

// The actions.
const (
	// Written means that the object is printed to standard output.
	Written Action = "written"
	// Add, Change and Unchanged describe the effect on the object's file.
	Add       Action = "add"
	Change    Action = "change"
	Unchanged Action = "unchanged"
	// Skipped means that the object is deliberately left out. Object.Reason explains why.
	Skipped Action = "skipped"
	// Refused means that the object cannot be exported. Its findings explain why.
	Refused Action = "refused"
)

// Object is the plan for one live object.
type Object struct {
	// Object is the object, as `Kind.group/namespace/name`.
	Object string `json:"object"`
	// Action is one of `add`, `change`, `unchanged`, `skipped` and `refused`.
	Action Action `json:"action"`
	// File is the path of the object's file in the target folder or in the values repo.
	File string `json:"file,omitempty"`
	// Reason explains the action.
	Reason string `json:"reason,omitempty"`
	// Findings lists the findings about the object.
	Findings []finding.Finding `json:"findings"`

	tree map[string]any // the declared form; nil if not exported
	body []byte         // the declared form as YAML
}

// Plan describes what `export` does with each object.
//
// It contains no secret values, except publicly known ones (see internal/model/secret).
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ExportPlan`.
	Kind string `json:"kind"`
	// Objects has one entry for each object, sorted by kind, namespace and name. The objects outside Argo CD's namespace come last.
	//
	// The kinds are in the order of Kinds.
	Objects []*Object `json:"objects"`
	// NotServed lists the selected kinds that the cluster does not serve.
	NotServed []string `json:"notServed,omitempty"`
	// Findings lists the findings that do not belong to an entry of `objects`.
	Findings []finding.Finding `json:"findings"`
	// Summary counts the objects by their action.
	Summary Summary `json:"summary"`
	// Commit is the hash of the new commit, if the command made one.
	Commit string `json:"commit,omitempty"`
}

// Summary counts the objects by action.
type Summary struct {
	// Exported is the number of objects that were neither skipped nor rejected.
	Exported int `json:"exported"`
	// Add is the number of objects whose `action` is `add`.
	Add int `json:"add"`
	// Change is the number of objects whose `action` is `change`.
	Change int `json:"change"`
	// Unchanged is the number of objects whose `action` is `unchanged`.
	Unchanged int `json:"unchanged"`
	// Skipped is the number of objects whose `action` is `skipped`.
	Skipped int `json:"skipped"`
	// Refused is the number of objects whose `action` is `refused`.
	Refused int `json:"refused"`
}

// Refused reports whether any object was refused. The other objects are still exported.
func (p *Plan) Refused() bool { return p.Summary.Refused > 0 }

// Trees returns the declared forms of the exported objects, in order. The caller must not modify them.
func (p *Plan) Trees() []map[string]any {
	var out []map[string]any
	for _, o := range p.Objects {
		if o.tree != nil {
			out = append(out, o.tree)
		}
	}
	return out
}

// Bodies returns one YAML document for each exported object, in order.
func (p *Plan) Bodies() [][]byte {
	var out [][]byte
	for _, o := range p.Objects {
		if o.body != nil {
			out = append(out, o.body)
		}
	}
	return out
}

// Message returns the commit message.
func (p *Plan) Message() string {
	var b strings.Builder
	fmt.Fprintf(&b, "Export %s from the cluster\n\nWritten by kubectl apl export, as they are declared there.\n\n", finding.Count(p.Summary.Add+p.Summary.Change, "object"))
	for _, o := range p.Objects {
		if o.Action == Add || o.Action == Change {
			fmt.Fprintf(&b, "* %s %s\n", o.Action, o.Object)
		}
	}
	return b.String()
}

// Changes returns the files to write.
func (p *Plan) Changes() []gitrepo.Change {
	var out []gitrepo.Change
	for _, o := range p.Objects {
		if o.Action == Add || o.Action == Change {
			out = append(out, gitrepo.Change{Path: o.File, Data: file(o.body)})
		}
	}
	return out
}

func (p *Plan) count() {
	p.Summary = Summary{}
	s := &p.Summary
	for _, o := range p.Objects {
		switch o.Action {
		case Written:
		case Add:
			s.Add++
		case Change:
			s.Change++
		case Unchanged:
			s.Unchanged++
		case Skipped:
			s.Skipped++
		case Refused:
			s.Refused++
		}
	}
	s.Exported = len(p.Objects) - s.Skipped - s.Refused
}
