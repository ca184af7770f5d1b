package preview

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// deployedArgoCD returns the version of the Argo CD that the known apps of the base deploy. It returns "" if the version is known
// already, if they deploy none, and if they deploy several minor versions. App Platform's own chart is in no values repo.
func (r Request) deployedArgoCD(base *graph.Forest) string {
	if r.argoCD.IsKnown() || r.IsPlatform {
		return ""
	}
	var versions []string
	for _, n := range graph.WithOwned(slices.Concat(base.Roots, base.Given)...) {
		for _, in := range n.Inputs {
			if version := in.DeployedArgoCD(); version != "" && !n.Guessed {
				versions = append(versions, version)
			}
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
		report.Notes = append(report.Notes, fmt.Sprintf("This holds for Argo CD %s. For %s, the preview fails.", argoversion.Reference, argoversion.Oldest))
		return report, nil //nolint:nilerr // The note reports it.
	}
	assumeVersion(report, older)
	return report, nil
}

// assumeVersion marks the apps for which an older Argo CD gives another result, and adds those that only it changes.
func assumeVersion(report, older *result.Report) {
	assumption := result.Assumption{
		Kind: result.AssumedArgoCD, Flag: "--argocd-version VERSION",
		Detail: fmt.Sprintf("Argo CD is %s; with %s, the change has another effect", argoversion.Reference, argoversion.Oldest),
	}
	effects, olderEffects := effectsByEntry(report), effectsByEntry(older)
	for i, a := range report.Apps {
		if key := entryKey(a); effects[key] != olderEffects[key] {
			report.Apps[i].Assume(assumption)
			report.Apps[i].Untouched = false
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
		if a.Result != result.Same && !a.Untouched {
			effect = phrase.JSON([]any{a.Result, a.Kept, a.Risks, a.Objects})
		}
		effects[entryKey(a)] += effect
	}
	return effects
}
