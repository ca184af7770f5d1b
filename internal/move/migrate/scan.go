package migrate

import (
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkRepoURLs blocks an Application whose source URLs contain credentials. Even a user name alone can be a token.
func (d *decision) checkRepoURLs(object map[string]any) {
	list, _ := values.Lookup(object, values.Path{}.Key("spec").Key("sources"))
	sources, _ := list.([]any)
	for i, s := range sources {
		source, _ := s.(map[string]any)
		url, _ := source["repoURL"].(string)
		if shown := argocd.RedactURL(url); shown != url {
			d.add(finding.Finding{Rule: "application-url-credentials", Severity: finding.Error, File: layout.ApplicationFile(d.id),
				Path:    values.Path{}.Key("spec").Key("sources").Index(i).Key("repoURL").String(),
				Message: "the URL " + shown + " may contain credentials", Next: "move them to an Argo CD repository Secret"})
		}
	}
}

// addSecrets adds the findings of the secret scan of one file.
func (d *decision) addSecrets(found []finding.Finding) {
	for _, f := range found {
		if f.Secret.IsAccepted {
			if slices.Contains(d.Findings, f) {
				continue // already reported for the previous file
			}
			d.accepted = append(d.accepted, f.Path)
		}
		// The custom file is generated from the live values, so the user must fix those.
		if f.Severity == finding.Error && f.File == layout.CustomFile(d.id) {
			f.Next = "in the live values, " + f.Next
		}
		d.add(f)
	}
}

// scanRendered blocks the app for each value that is new to git, and that only a render shows to be a secret. It needs the chart only
// if such a value looks generated. custom is the planned custom file, and above counts the lines of the managed file's header.
func (d *decision) scanRendered(ctx context.Context, custom *values.Document, above int) {
	files := inventory.App{ID: d.id, Managed: d.managed, Custom: custom}
	inGit := d.in.InGit
	if inGit == nil {
		inGit = secretvalues.InTrees()
	}
	leaks := secretvalues.MayLeak(d.detector, files, inGit)
	if leaks.IsEmpty() {
		return
	}
	loaded := d.chartIfFound(ctx)
	if loaded == nil {
		leaks = leaks.WithoutChart()
	} else {
		leaks = leaks.Confirm(ctx, files, helmtemplate.Input{Chart: loaded, Rendering: d.rendering(files.User())})
	}
	found := slices.Concat(
		d.scanner.Rendered(d.id, layout.ManagedFile(d.id), d.managed, above, secretvalues.Places(leaks.Managed)),
		d.scanner.Rendered(d.id, layout.CustomFile(d.id), custom, 0, secretvalues.Places(leaks.Custom)),
	)
	for i := range found {
		if f := &found[i]; loaded == nil && f.Severity == finding.Error {
			f.Message = "the value looks generated, and the chart that shows whether it reaches a Secret is not available"
			f.Next = "pass --charts DIR, or run the command while the chart's host can be reached; if the value is a secret, " + f.Next
		}
	}
	d.addSecrets(found)
}

// masker returns a function that gives the masker for trees of values. The trees are searched on its first call.
func (d *decision) masker(trees ...map[string]any) func() *mask.Masker {
	return sync.OnceValue(func() *mask.Masker { return mask.New(d.detector, trees...) })
}
