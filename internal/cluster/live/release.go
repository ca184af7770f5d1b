package live

import (
	"context"
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleRelease marks warnings about values from a Helm release, which is read if the Application has no values.
const RuleRelease = "helm-release"

// release reads the values from the app's Helm release, for an Application without inline values. It warns if there is
// a release: Argo CD only runs helm template, so the release must predate Argo CD. If there is no release, a Synced
// Application counts as having empty values, because Argo CD drops values: "" at its first sync.
func (r Reader) release(ctx context.Context) (*values.Document, error) {
	const next = `set inline values (use helm.values: "{}" for none; Argo CD may drop an empty string)`
	synced := r.Application.Reported().Sync == "Synced"
	if r.Releases == nil && synced {
		return r.inline(argocd.Live{})
	}
	if r.Releases == nil {
		r.block(RuleNone, "no inline values, and no cluster to read the Helm release from", next)
		return nil, nil
	}
	if r.Application.Remote() {
		r.block(RuleNone, "no inline values, and the app deploys to another cluster", next)
		return nil, nil
	}
	release, err := r.Releases.HelmRelease(ctx, r.ID)
	switch {
	case errors.Is(err, cluster.ErrNoRelease) && synced:
		return r.inline(argocd.Live{})
	case errors.Is(err, cluster.ErrNoRelease), errors.Is(err, cluster.ErrCorruptRelease), errors.Is(err, cluster.ErrForbidden):
		hint := ""
		if errors.Is(err, cluster.ErrNoRelease) {
			hint = "; or copy them from: HELM_DRIVER=configmap helm get values " + r.ID.Release + " -n " + r.ID.Namespace
		}
		r.block(RuleNone, "no inline values: "+err.Error(), finding.Prose(next+hint))
		return nil, nil
	case err != nil:
		return nil, err
	}
	warn := func(message string, next finding.Advice) {
		r.Add(finding.Finding{Rule: RuleRelease, Severity: finding.Warning, Message: message, Next: next})
	}
	warn(fmt.Sprintf("no inline values; using those of Helm release %s, revision %d", r.ID, release.Revision),
		"check that they match what is running")
	for _, w := range release.Warnings {
		warn(fmt.Sprintf("Helm release %s: %s", r.ID, w), "")
	}
	r.compareRelease(ctx, release)
	doc, err := releaseValues(release, r.ID)
	if err != nil {
		return nil, UnreadableError{err}
	}
	r.warn(doc)
	return doc, nil
}

// compareRelease warns if the Helm release has a different chart or chart version than Argo CD renders. The release's
// values then come from an older install and may not match what is running.
func (r Reader) compareRelease(ctx context.Context, release cluster.HelmRelease) {
	source, err := r.Application.ChartSource()
	if err != nil {
		return // the Values method has already reported this error
	}
	name, version := path.Base(source.Chart), source.TargetRevision
	if source.Chart == "" {
		if r.Chart == nil {
			return // a git source has no chart version unless the chart is loaded
		}
		c := r.Chart(ctx)
		if c == nil {
			return
		}
		version = c.Version()
		name = strings.TrimSuffix(c.Name(), "-"+version)
	}
	same := strings.TrimPrefix(version, "v") == strings.TrimPrefix(release.ChartVersion, "v")
	is, of, renders := "is stale", "chart version "+release.ChartVersion, version
	switch {
	case name != release.Chart:
		of, renders = "chart "+release.Chart+" "+release.ChartVersion, name+" "+version
	case same:
		return
	case !exactVersion.MatchString(version):
		is, renders = "may be stale", fmt.Sprintf("whatever %q resolves to", version)
	}
	r.Add(finding.Finding{Rule: RuleRelease, Severity: finding.Warning,
		Message: fmt.Sprintf("Helm release %s %s: it has %s, but Argo CD renders %s", r.ID, is, of, renders),
		Next:    "check that its values match what is running"})
}

// exactVersion matches an exact chart version, not a range or a moving tag.
var exactVersion = regexp.MustCompile(`^v?[0-9]+\.[0-9]+\.[0-9]+([-+][0-9A-Za-z.+-]*)?$`)

// releaseValues returns a release's user-supplied values with exact numbers. JSON null yields no values.
func releaseValues(release cluster.HelmRelease, id app.ID) (*values.Document, error) {
	var tree map[string]any
	if err := values.DecodeJSON(release.Config, &tree); err != nil {
		return nil, fmt.Errorf("the values of Helm release %s are not a map", id)
	}
	return values.FromTree(fmt.Sprintf("Secret %s in namespace %s", release.Secret, id.Namespace), tree)
}
