package preview

import (
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
)

// withDeployedArgoCD returns the request with the versions of Argo CD that git deploys on the two sides, and reports whether the apps
// have to be loaded again for them.
func (r Request) withDeployedArgoCD(ctx context.Context, apps *graph.Graph, base, work *graph.Forest) (_ Request, differs bool) {
	if r.laterArgoCD.IsKnown() {
		return r, false
	}
	before, after := knownInputs(base), knownInputs(work)
	if !r.argoCD.IsKnown() {
		r = r.WithArgoCD(r.deployedArgoCD(ctx, apps.Base, before))
		differs = r.argoCD.IsKnown()
	}
	// Finding the version loads Argo CD's chart, so the sources that the change leaves alone are not asked.
	if !r.argoCD.IsKnown() || (!r.IsPlatform && !deploysOtherArgoCD(before, after)) {
		return r, differs
	}
	later := r.argoCD.After(r.deployedArgoCD(ctx, apps.Base, before), r.deployedArgoCD(ctx, apps.Work, after))
	if later.String() == r.argoCD.String() {
		return r, differs
	}
	r.laterArgoCD = later
	return r, true
}

// knownInputs returns the sources of the apps that git shows, or that -f names.
func knownInputs(forest *graph.Forest) (inputs []*graph.Input) {
	for _, n := range graph.WithOwned(slices.Concat(forest.Roots, forest.Given)...) {
		if !n.Guessed {
			inputs = append(inputs, n.Inputs...)
		}
	}
	return inputs
}

// deploysOtherArgoCD reports whether a new or changed source installs Argo CD.
func deploysOtherArgoCD(before, after []*graph.Input) bool {
	isOld := map[string]bool{}
	for _, in := range before {
		isOld[in.Key] = true
	}
	return slices.ContainsFunc(after, func(in *graph.Input) bool { return !isOld[in.Key] && in.DeployedArgoCD() != "" })
}

// deployedArgoCD returns the version of the Argo CD that a side deploys, given its knownInputs. It returns "" if they deploy none, or
// several minor versions.
func (r Request) deployedArgoCD(ctx context.Context, side *graph.Side, inputs []*graph.Input) string {
	if r.IsPlatform {
		repo := inventory.Repo{Files: side.Tree.Paths(), Read: side.Tree.ReadFile}
		if version := repo.DeployedArgoCD(chartFiles(ctx, side)); version != "" {
			return version
		}
	}
	var versions []string
	for _, in := range inputs {
		if version := in.DeployedArgoCD(); version != "" {
			versions = append(versions, version)
		}
	}
	if len(versions) == 0 {
		return ""
	}
	first := slices.Min(versions)
	if slices.ContainsFunc(versions, func(other string) bool { return !argoversion.MustParse(first).IsSameMinor(other) }) {
		return ""
	}
	return first
}

// chartFiles reads from the repos that the apps of a side have fetched.
func chartFiles(ctx context.Context, side *graph.Side) inventory.ChartFile {
	return func(from chart.Source) []byte {
		checkout, err := side.ReaderOf(source.CacheOnly).Source(ctx, from)
		if err != nil {
			return nil
		}
		text, _ := fs.ReadFile(checkout.Files, path.Join(checkout.Dir, render.ChartFile)) // Without it, the version is not known.
		return text
	}
}

// afterUpgrade returns the request for the Argo CD that the change deploys. A Helm that the user has chosen against the
// present Argo CD stays.
func (r Request) afterUpgrade() Request {
	if r.Helm == helmversion.Of(r.argoCD) {
		r.Helm = helmversion.Of(r.laterArgoCD)
	}
	r.argoCD = r.laterArgoCD
	return r
}

// versionNotes says if the change brings another Helm or Kustomize, and if a version is newer than we know.
func (r Request) versionNotes() []string {
	notes := r.Cluster.NewerVersions()
	if !r.laterArgoCD.IsKnown() {
		return notes
	}
	later := r.afterUpgrade()
	var tools []string
	if later.Helm != r.Helm {
		tools = append(tools, "Helm "+string(later.Helm))
	}
	if later.argoCD.Kustomize() != r.argoCD.Kustomize() {
		tools = append(tools, "Kustomize "+later.argoCD.Kustomize())
	}
	if tools != nil {
		notes = append(notes, fmt.Sprintf("The change moves Argo CD from %s to %s. To show the effect, all apps are also rendered with %s.",
			r.argoCD, later.argoCD, strings.Join(tools, " and ")))
	}
	later.Cluster.ArgoCD = later.argoCD.String()
	return group.Once(slices.Concat(notes, later.Cluster.NewerVersions()))
}

// WithArgoCD returns the request for a version of Argo CD, with its Helm unless that is set. An empty version changes nothing.
func (r Request) WithArgoCD(version string) Request {
	if version == "" {
		return r
	}
	r.Cluster.ArgoCD = version
	r.argoCD = r.Cluster.ArgoVersion()
	if r.IsHelmAssumed && r.argoCD.IsKnown() {
		r.Helm, r.IsHelmAssumed = helmversion.Of(r.argoCD), false
	}
	return r
}

// withAssumedVersion returns the report for the reference version of Argo CD. If that has used a feature which the oldest
// version lacks, it compares again, and states the version as an assumption of each app whose entry differs.
func withAssumedVersion(compare func(argoversion.Version) (*result.Report, error)) (*result.Report, error) {
	assumed := argoversion.Assumed()
	report, err := compare(assumed)
	if err != nil {
		return nil, err
	}
	if isShownByGit := report.ArgoCD != assumed.String(); isShownByGit || !assumed.Mattered() {
		return report, nil
	}
	older, err := compare(argoversion.MustParse(argoversion.Oldest))
	if err != nil { // Such as a named app that only the reference generates.
		report.Notes = append(report.Notes, fmt.Sprintf("This result is for Argo CD %s. For %s, the preview fails.", argoversion.Reference, argoversion.Oldest))
		return report, nil //nolint:nilerr // The note reports it.
	}
	assumeVersion(report, older)
	return report, nil
}

// assumeVersion marks the apps for which an older Argo CD gives another result, and adds those that only it changes.
func assumeVersion(report, older *result.Report) {
	assumption := result.Assumption{
		Kind: result.AssumedArgoCD, Flag: "--argocd-version VERSION",
		Detail: fmt.Sprintf("you run Argo CD %s (an older version, such as %s, gives a different result)", argoversion.Reference, argoversion.Oldest),
	}
	effects, olderEffects := effectsByEntry(report), effectsByEntry(older)
	for i, a := range report.Apps {
		if key := entryKey(a); effects[key] != olderEffects[key] {
			report.Apps[i].Assume(assumption)
			report.Apps[i].Reach = result.Reached
		}
	}
	for _, a := range older.Apps {
		key := entryKey(a)
		if _, isListed := effects[key]; isListed || olderEffects[key] == "" {
			continue
		}
		effects[key] = ""
		report.Apps = append(report.Apps, result.App{
			Name: a.Name, LongName: a.LongName, Application: a.Application, Set: a.Set, File: a.File, Line: a.Line,
			Result: result.Same, Assumptions: []result.Assumption{assumption},
		})
		report.Unchanged = max(report.Unchanged-1, 0)
	}
	sortEntries(report)
}

func entryKey(a result.App) string { return fmt.Sprintln(a.Name, a.File, a.IsAssumed) }

// effectsByEntry returns a text for each app that is equal in two reports if the change does the same to it. The text is
// empty if the change does nothing.
func effectsByEntry(report *result.Report) map[string]string {
	effects := map[string]string{}
	for _, a := range report.Apps {
		effect := ""
		if a.Result != result.Same && a.MayBeAffected() {
			effect = phrase.JSON([]any{a.Result, a.Kept, a.Risks, a.Objects})
		}
		effects[entryKey(a)] += effect
	}
	return effects
}
