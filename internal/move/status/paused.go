package status

import (
	"bytes"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// operatorPaused reports whether apl-operator is installed, but scaled to zero.
func (r *reporter) operatorPaused() bool { return r.in.Operator.Found && !r.operatorActive() }

// pausedFindings reports a paused operator. That needs action if apps depend on it, unless it has to stay paused.
func (r *reporter) pausedFindings() []finding.Finding {
	if !r.operatorPaused() {
		return nil
	}
	helmfile := r.withRoot(finding.Command("kubectl apl reconcile --helmfile apl-core --push"))
	f := finding.Finding{Rule: preflight.RulePaused, Severity: finding.Info,
		Message: "apl-operator is paused, so settings that were pushed since have no effect", Next: r.resumeCommand()}
	isMoved := func(a *argocd.Application) bool {
		_, moved := a.InNewForm()
		return moved
	}
	switch {
	case !r.operatorReturns:
		f.Next = "it stays paused after the handover; apply the settings with " + helmfile
	case slices.ContainsFunc(r.in.Applications, isMoved):
		f.Severity = finding.Warning
		f.Next = "resume it with " + r.resumeCommand() + "; or apply the settings with " + helmfile
	}
	return []finding.Finding{f}
}

func (r *reporter) resumeCommand() finding.Advice { return argocd.ResumeOperator() }

// handoffCommand returns "kubectl apl handoff" with some arguments. If the operator is paused and will run again, it returns
// the command that resumes it. The controller and rollback need its spec.source, and a rollback needs the root app's auto-sync off.
func (r *reporter) handoffCommand(component string) finding.Advice {
	if r.operatorReturns {
		return r.resumeCommand()
	}
	command := finding.Command("kubectl apl handoff", component)
	if component == "apps" {
		return r.withRoot(command)
	}
	return command
}

// handedOver reports whether manifest files have taken the place of an -artifacts Application. Without a repo, it
// reports whether no such Application is left, and the root app is not the only one that syncs manifest files.
func (r *reporter) handedOver() bool {
	releases := map[string]bool{}
	syncsManifests := false
	for _, a := range r.in.Applications {
		if id, ok := platformID(a); ok && artifactapps.Named(id) {
			releases[id.Release] = true
		}
		if class, _ := a.Class(); class == argocd.GitOps && a.Name() != r.in.RootApp {
			syncsManifests = true
		}
	}
	if r.in.Repo == nil {
		return len(releases) == 0 && syncsManifests
	}
	return slices.ContainsFunc(r.in.Repo.Files, func(file string) bool {
		release := r.releaseOf(file)
		return release != "" && !releases[release]
	})
}

// releaseOf returns the -artifacts release that a manifest file comes from, or "".
func (r *reporter) releaseOf(file string) string {
	place, _ := layout.Parse(file)
	if _, isObject := place.(layout.Object); !isObject {
		return ""
	}
	text, _ := r.in.Repo.Read(file) // A file that cannot be read has no object.
	stream, err := artifact.Read(bytes.NewReader(text))
	if err != nil || len(stream.Objects) != 1 {
		return ""
	}
	release, _ := stream.Objects[0].Owner() // An object with broken metadata has no owner.
	if !artifactapps.Named(app.ID{Release: release}) {
		return ""
	}
	return release
}
