package cause

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Checker judges apps. It is safe for concurrent use. Repo.Checker returns one that knows the CRDs of a values repo.
type Checker struct {
	Server dryrun.Server
	// Cluster holds the facts that the Server was made with.
	Cluster facts.Cluster
	// Definitions finds the CRDs that an app does not render itself. It may be nil.
	Definitions dryrun.Definitions
	// KubeVersion is the version of the cluster, or "" if it is not known. Never pass one that is only assumed.
	KubeVersion string
	// OnlyChanged leaves the unchanged objects out of the counts of a change. They are judged only if the app's CRDs or
	// its labels of Pod Security change.
	OnlyChanged bool
}

// repo returns the Repo that shares its renders with the checker, or nil.
func (c Checker) repo() *Repo {
	repo, _ := c.Definitions.(*Repo)
	return repo
}

// Result is the verdict on an app.
type Result struct {
	// App is the app as it was last rendered; see helmtemplate.Input.Try. It is also set if the render fails.
	App App
	// Problems are in the order of their objects.
	Problems []Problem
	// Lost holds the objects whose data the sync deletes by itself, because only the earlier state has them.
	Lost []manifest.ID
	// Objects and Notes are those of the syncrisk.Assessment. They are not masked: show them through Result.Risks.
	Objects []syncrisk.Object
	Notes   []syncrisk.Note
	syncrisk.Counts
}

// Problem is one reason why the API server refuses a rendered object, or drops a field. Its names and paths are the
// user's text: show them through Result.Findings, which masks secrets.
type Problem struct {
	dryrun.Located
	// Custom is true if the custom values cause the problem: the app does not have it without them. For a change, both
	// states go without their custom values. If the chart does not render that way, Custom is true only if Key is set.
	Custom bool
	// Key is the deepest path in the custom values that is known to cause the problem. It may lead into a list. It is nil
	// if Custom is false, or if no single key is at fault.
	Key values.Path
	// InManifest is where an app without a chart has the field. Only the caller can set it.
	InManifest Position
	// New is false if the earlier state has the problem too, or may have it. Without an earlier state, it is true.
	New bool

	// written is the ID as the manifest has it, without the namespace that a sync fills in.
	written        manifest.ID
	isUnknownField bool
	// isUncovered is true if Custom holds only because an edit has brought the problem out, as the removal of a key can.
	isUncovered bool
	// isEdited is true if an edit by the user brings the problem.
	isEdited bool
}

// Position is a line of a file. The zero value is an unknown position.
type Position struct {
	File         string
	Line, Column int
}

// traces returns what another render has of each problem.
func traces(problems, others []Problem) []dryrun.Trace {
	located := func(problems []Problem) (out []dryrun.Located) {
		for _, p := range problems {
			out = append(out, p.Located)
		}
		return out
	}
	found, _ := dryrun.Traces(located(problems), located(others))
	return found
}

// Check judges the objects of an app as if a sync created them. It leaves out those that a sync never applies, such as
// Helm tests. The error is that of helmtemplate.Input.Try, or of the context.
func (c Checker) Check(ctx context.Context, app App) (Result, error) {
	result, err := c.check(ctx, nil, app)
	for i := range result.Problems {
		// Helm can have installed such an object, and Argo CD does not send one that is in sync.
		if p := &result.Problems[i]; p.Code == apitypes.TooLongToApply {
			p.Type = dryrun.Conditional
			p.Condition = "unless the live object already matches"
		}
	}
	return result, err
}

// CheckChange is like Check for an app that goes from one state to another, with other values or another chart. An
// object of both states is judged as an update, unless a sync creates it again. An earlier state that does not render
// is no error: the objects then count as not checked, and a problem is new only if the value at its Key has changed.
func (c Checker) CheckChange(ctx context.Context, before, after App) (Result, error) {
	return c.check(ctx, &before, after)
}

func (c Checker) check(ctx context.Context, before *App, after App) (Result, error) {
	if after.Engine.Parsed == nil {
		after.Engine.Parsed = &helmengine.Parsed{}
		defer after.Engine.Parsed.Clear() // The result and the Repo keep the app, which refers to it.
	}
	r := &run{Checker: c}
	var err error
	r.after, err = c.repo().render(ctx, after)
	result := Result{App: r.after.App}
	if err != nil {
		return result, err
	}
	beforeFails := false
	if before != nil {
		before.Engine.Parsed = after.Engine.Parsed
		before.Known = r.after.Known
		earlier, err := c.repo().render(ctx, *before)
		beforeFails = err != nil
		if err == nil {
			r.before = &earlier
		}
	}
	r.judge = r.newJudge()
	change := changeOf(r.before, r.after)
	if c.OnlyChanged && slices.Equal(rulesIn(change.Before), rulesIn(change.After)) {
		change.Skips = func(e syncrisk.Edit) bool { return e.Change == "" }
	}
	assessed := r.judge.Objects(ctx, change)
	result.Problems = problemsOf(assessed.Edits)
	result.Counts = assessed.Counts(c.OnlyChanged)
	result.Lost = assessed.Lost()
	result.Objects = assessed.Objects
	result.Notes = assessed.Notes
	if len(result.Problems) > 0 {
		r.blame(ctx, result.Problems)
	}
	if beforeFails {
		result.Skip("the earlier state does not render", result.Checked)
		result.Checked = 0
		for i, p := range result.Problems {
			result.Problems[i].New = values.Differs(before.custom(), after.custom(), p.Key)
		}
	}
	return result, ctx.Err()
}

// rulesIn returns the documents whose change can make an unchanged object invalid: CRDs, and labels of Pod Security.
func rulesIn(state syncrisk.State) []manifest.Text {
	return group.Where(state.Texts, func(text manifest.Text) bool {
		return strings.Contains(text.Content, dryrun.DefinitionKind) || strings.Contains(text.Content, podsecurity.Label)
	})
}

// Refusals returns the new problems that fail a sync, whether or not the custom values cause them.
func (r Result) Refusals() []Problem {
	return slices.DeleteFunc(slices.Clone(r.Problems), func(p Problem) bool { return !p.Refuses() || !p.New })
}

// CausedByEdit returns the new problems, for a change that is an edit by the user. Each counts as Custom, also if the edit
// only uncovers a problem of the chart.
func (r Result) CausedByEdit() []Problem {
	problems := group.Where(r.Problems, func(p Problem) bool { return p.New })
	for i := range problems {
		problems[i].isUncovered = !problems[i].Custom
		problems[i].Custom = true
		problems[i].isEdited = true
	}
	return problems
}
