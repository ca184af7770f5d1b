package reconcile

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const writtenByReconcile = "Written by kubectl apl reconcile."

// Message returns the commit message, which lists the changed inputs and files. Its [ci skip] marker keeps the commit
// from triggering a run of apl-operator.
func (p *Plan) Message() string {
	var b strings.Builder
	var what []string
	apps := 0
	for i := range p.Apps {
		if len(p.Apps[i].changes) > 0 {
			apps++
		}
	}
	if apps > 0 {
		what = append(what, finding.Count(apps, "app"))
	}
	if n := p.changedArtifacts(); n > 0 {
		what = append(what, finding.Count(n, "artifact"))
	}
	subject := "Reconcile " + strings.Join(what, " and ") + " with the platform"
	if what == nil {
		subject = p.GuardAction()
	}
	fmt.Fprintf(&b, "%s [ci skip]\n\n%s\n", subject, writtenByReconcile)
	if p.Guard != nil {
		fmt.Fprintf(&b, "Guard: %s %s\n", p.Guard.Change, p.Guard.Path)
	}
	b.WriteString(p.movedRepoLine())
	for _, input := range p.Inputs {
		b.WriteString("Changed since: " + input + "\n")
	}
	b.WriteString("\n")
	for i := range p.Apps {
		a := &p.Apps[i]
		if len(a.changes) == 0 {
			continue
		}
		var files []string
		for _, f := range a.Files {
			files = append(files, string(f.Change)+" "+f.Path)
		}
		fmt.Fprintf(&b, "* %s: %s\n  %s\n", a.App, a.Action, strings.Join(files, "\n  "))
		if a.Action != Blocked {
			for _, object := range a.objects {
				b.WriteString("  - " + object + "\n")
			}
			writeAccepted(&b, a.Findings)
		}
	}
	if p.changedArtifacts() > 0 {
		b.WriteString("\nArtifacts:\n" + p.Artifacts.Body())
		writeAccepted(&b, p.Findings)
	}
	return b.String() + p.Trailers()
}

// writeAccepted lists the places at which a person has accepted another secret.
func writeAccepted(b *strings.Builder, findings []finding.Finding) {
	for _, f := range findings {
		if f.Rule == scan.RuleExceptedChanged {
			b.WriteString("  accepts another value in plaintext at " + f.Path + "\n")
		}
	}
}

func (p *Plan) changedArtifacts() int {
	if p.Artifacts == nil || finding.HasError(p.Findings) {
		return 0
	}
	return len(p.Artifacts.Changes())
}

// changedInputs lists the inputs that changed since the outdated files were written.
func (p *Plan) changedInputs() []string {
	all, unknown := map[string]bool{}, false
	for i := range p.Apps {
		a := &p.Apps[i]
		for _, input := range a.inputs {
			all[input] = true
		}
		managed := slices.ContainsFunc(a.Files, func(f File) bool { return f.Change == UpdateFile && !inventory.IsApplication(f.Path) })
		unknown = unknown || managed && len(a.inputs) == 0
	}
	if unknown && p.ManagedFrom == applied.Origin(nil) {
		all["helmfile's output, or an edit by hand"] = true
	} else if unknown {
		all["what apl-operator computes, or an edit by hand"] = true
	}
	inputs := slices.AppendSeq([]string{}, maps.Keys(all)) // never nil, so that JSON shows []
	slices.Sort(inputs)
	return inputs
}
