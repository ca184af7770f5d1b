package argocd

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Made returns the Application that apl-operator creates for a release whose chart is in a git repo, without values. It
// follows apl-core v6.0 to v7: getArgocdCoreAppManifest in src/cmd/apply-as-apps.ts, and src/applicationPatches.json.
func Made(id app.ID, repoURL, path, revision string) *Application {
	return &Application{object: map[string]any{
		"apiVersion": apiVersion,
		"kind":       kind,
		"metadata": map[string]any{
			"name":        id.Name(),
			"namespace":   Namespace,
			"labels":      map[string]any{ownerLabel: labelManaged},
			"annotations": map[string]any{"argocd.argoproj.io/compare-options": "ServerSideDiff=true,IncludeMutationWebhook=true"},
			"finalizers":  []any{"resources-finalizer.argocd.argoproj.io"},
		},
		"spec": map[string]any{
			"project":              "default",
			"revisionHistoryLimit": 2,
			"destination":          map[string]any{"namespace": id.Namespace, "server": "https://kubernetes.default.svc"},
			"ignoreDifferences":    ignored(id),
			"source": map[string]any{
				"repoURL": repoURL, "path": path, "targetRevision": revision,
				"helm": map[string]any{"releaseName": id.Release},
			},
			"syncPolicy": map[string]any{
				"automated":   map[string]any{"allowEmpty": false, "prune": true, "selfHeal": true},
				"syncOptions": []any{"ServerSideApply=true"},
			},
		},
	}}
}

// ignored returns a release's spec.ignoreDifferences: the webhook configuration fields that are set at run time.
func ignored(id app.ID) []any {
	const group = "admissionregistration.k8s.io"
	policy := []any{"/webhooks/0/failurePolicy"}
	switch id.String() {
	case "istio-system/istio-base":
		return []any{map[string]any{"group": group, "kind": "ValidatingWebhookConfiguration", "name": "istiod-default-validator", "jsonPointers": policy}}
	case "istio-system/istiod":
		return []any{map[string]any{"group": group, "kind": "ValidatingWebhookConfiguration", "jsonPointers": policy}}
	}
	var out []any
	for _, kind := range []string{"ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"} {
		out = append(out, map[string]any{"group": group, "kind": kind, "jqPathExpressions": []any{".webhooks[]?.clientConfig.caBundle"}})
	}
	return out
}

// WithChart returns an Application file with the chart's path and revision replaced. It edits only those lines if
// possible. Otherwise it re-encodes the file, which loses comments, and returns true.
func WithChart(text []byte, path, revision string) (out []byte, rewritten bool, err error) {
	a, err := parse(text)
	if err != nil {
		return nil, false, err
	}
	chart, err := a.ChartSource()
	if err != nil {
		return nil, false, fmt.Errorf("Application %s: %w", a.Name(), err)
	}
	out = text
	for _, set := range []struct{ key, old, value string }{{"path", chart.Path, path}, {"targetRevision", chart.TargetRevision, revision}} {
		if set.old == set.value || set.key == "targetRevision" && SameRevision(set.old, set.value) {
			continue
		}
		var reencoded bool
		if out, reencoded, err = setInChart(out, set.key, set.value); err != nil {
			return nil, false, err
		}
		rewritten = rewritten || reencoded
	}
	return out, rewritten, nil
}

// ValuesSource returns the URL and revision of the source with the ref "values". ok is false if there is no such
// source.
func (a *Application) ValuesSource() (repoURL, revision string, ok bool) {
	sources, _, err := a.sources()
	if err != nil {
		return "", "", false
	}
	for _, s := range sources {
		if s.Ref == layout.ValuesRef {
			return s.RepoURL, s.TargetRevision, true
		}
	}
	return "", "", false
}

// HasOwnChart reports whether the chart comes from the values repo itself, at the revision of the value files.
func (a *Application) HasOwnChart() bool {
	repoURL, revision, hasValues := a.ValuesSource()
	source, err := a.ChartSource()
	if !hasValues || err != nil {
		return false
	}
	return SameRepo(source.RepoURL, repoURL) && SameRevision(source.TargetRevision, revision)
}
