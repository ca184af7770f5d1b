package argocd

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Form identifies the value files that a migrated Application reads.
type Form struct {
	// ID is the app whose managed and custom files are read.
	ID app.ID
	// ValuesRepoURL and ValuesRevision are the URL and revision from which Argo CD fetches the values repo.
	ValuesRepoURL, ValuesRevision string
}

// Build returns the migrated Application for storing in git. It starts from the result of Declared, and makes the chart
// source read the app's managed and custom files, in that order, from a source with the ref "values". spec.source
// becomes spec.sources, and the chart source keeps its position. The rest of the spec is unchanged. The result is
// deterministic and shares no memory with the receiver.
//
// Build adds the sync options Prune=false and Delete=false, and returns a warning for each option that it drops. It
// returns an error if the Application has no single chart source, or if the Form is incomplete or names another app:
// changing the release name would recreate every object. Build does not check whether LiveValues is blocked.
func (a *Application) Build(form Form) (object map[string]any, warnings []finding.Finding, err error) {
	if err := a.checkForm(form); err != nil {
		return nil, nil, fmt.Errorf("build Application %s: %w", a.Name(), err)
	}
	chart, err := a.ChartSource()
	if err != nil {
		return nil, nil, fmt.Errorf("build Application %s: %w", a.Name(), err)
	}
	metadata, warnings := a.declaredMetadata(form.ID)

	spec := map[string]any{}
	for key, value := range a.spec() {
		if key != "source" && key != "sources" {
			// In server-side apply, a manager that applies a null comes to own that field, which makes the next apply fail.
			spec[key] = values.WithoutNulls(value)
		}
	}
	spec["sources"] = a.buildSources(chart, form)

	return map[string]any{
		"apiVersion": apiVersion,
		"kind":       kind,
		"metadata":   metadata,
		"spec":       spec,
	}, warnings, nil
}

func (a *Application) checkForm(form Form) error {
	id, err := a.ID()
	switch {
	case err != nil:
		return err
	case id != form.ID:
		return fmt.Errorf("got app %s, expected %s", id, form.ID)
	case form.ValuesRepoURL == "" || form.ValuesRevision == "":
		return errors.New("missing values repo URL or revision")
	}
	return nil
}

// buildSources returns the sources of the migrated Application. It drops the ref sources of the old value files, since
// their values move into the managed and custom files. It replaces any source with the ref "values". Other ref sources
// are kept, because their purpose is unknown.
func (a *Application) buildSources(chart Source, form Form) []any {
	sources, _, _ := a.sources() // ChartSource has already returned any error
	files, _, _ := field[[]any](chart.helm, "valueFiles")
	folded := func(s Source) bool {
		return slices.ContainsFunc(files, func(file any) bool {
			name, _ := file.(string)
			return strings.HasPrefix(name, "$"+s.Ref+"/")
		})
	}
	var out []any
	for _, s := range sources {
		switch {
		case s.At == chart.At:
			out = append(out, buildChartSource(chart, form.ID))
		case s.Ref != layout.ValuesRef && !folded(s):
			out = append(out, values.WithoutNulls(s.tree))
		}
	}
	return append(out, map[string]any{
		"repoURL":        form.ValuesRepoURL,
		"targetRevision": form.ValuesRevision,
		"ref":            layout.ValuesRef,
	})
}

// buildChartSource copies the chart source and replaces its values with the two value files. It sets releaseName, which
// would otherwise default to the Application's name.
func buildChartSource(chart Source, id app.ID) map[string]any {
	out := values.WithoutNulls(chart.tree)
	if chart.Ref == "" || chart.Ref == layout.ValuesRef {
		delete(out, "ref") // an existing ref is ignored in spec.source, but would count in spec.sources
	}
	for _, tool := range []string{"kustomize", "directory"} {
		if zero(out[tool]) {
			delete(out, tool) // Argo CD removes the empty field, and the root app would keep restoring it
		}
	}
	helm := values.WithoutNulls(chart.helm)
	for _, key := range inlineFields() {
		delete(helm, key)
	}
	helm["releaseName"] = id.Release
	helm["valueFiles"] = toList(layout.ValueFiles(id))
	out["helm"] = helm
	return out
}

// Rendered returns the normalized chart source, without values, release name and empty fields. Two Applications with
// equal results render the same chart with the same options. It returns nil if there is no single chart source.
func (a *Application) Rendered() map[string]any {
	chart, reason := a.chartSource()
	if reason != nil {
		return nil
	}
	out := buildChartSource(chart, app.ID{})
	helm := child(out, "helm")
	for _, key := range []string{"releaseName", "valueFiles"} {
		delete(helm, key)
	}
	delete(out, "ref")
	out["repoURL"] = RedactURL(chart.RepoURL)
	if chart.TargetRevision != "" {
		out["targetRevision"] = ShortRevision(chart.TargetRevision)
	}
	for _, tree := range []map[string]any{helm, out} {
		maps.DeleteFunc(tree, func(_ string, v any) bool { return zero(v) })
	}
	return out
}

// The annotation and options that control how the root app syncs the Application itself.
const (
	syncOptions = "argocd.argoproj.io/sync-options"
	// These options keep an Application and its workloads when its file or the root app is deleted.
	protectPrune, protectDelete = "Prune=false", "Delete=false"
)

// RefreshPaths is the annotation that limits the repo paths in which Argo CD looks for changes. If it is not empty,
// Argo CD ignores edits to value files outside those paths.
const RefreshPaths = "argocd.argoproj.io/manifest-generate-paths"

// isTransient reports whether an annotation is a tool's bookkeeping or a one-time request. Such annotations must not be
// committed: every sync would reapply them, for example approving a deletion again. Annotations that copy the whole
// object can also hold old secrets, sometimes compressed so that no scan finds them.
func isTransient(annotation string) bool {
	_, name, _ := strings.Cut(annotation, "/")
	return strings.HasPrefix(name, "last-applied") || slices.Contains([]string{
		"objectset.rio.cattle.io/applied", // written by k3s and Rancher Fleet, compressed
		"kapp.k14s.io/original",
		"kopf.zalando.org/last-handled-configuration", // written by operators built on kopf
		TrackingID,
		installationID,
		"argocd.argoproj.io/refresh",
		"argocd.argoproj.io/refresh-timestamp",
		"argocd.argoproj.io/hydrate",
		"argocd.argoproj.io/hydrate-timestamp",
		"argocd.argoproj.io/deletion-approved",
		"notified.notifications.argoproj.io",
		BackupAnnotation, AllowInlineAnnotation, Refreshed, TakenOver,
	}, annotation)
}

// declaredMetadata returns the declared metadata with the protective sync options added.
func (a *Application) declaredMetadata(id app.ID) (map[string]any, []finding.Finding) {
	metadata := declaredMeta(a.metadata())
	annotations := values.WithoutNulls(child(metadata, "annotations"))
	options, warnings := a.protect()
	annotations[syncOptions] = options
	if paths := text(annotations, RefreshPaths); paths != "" {
		annotations[RefreshPaths] = WatchValueFiles(paths, id)
	}
	metadata["annotations"] = annotations
	return metadata, warnings
}

// protect returns the Application's sync options with Prune=false and Delete=false added. It replaces other Prune and
// Delete options, because Argo CD uses the first of each. It drops the options Replace and Force with a warning:
// Replace wipes an Application's status, and Replace with Force deletes and recreates every workload.
func (a *Application) protect() (options string, warnings []finding.Finding) {
	var kept []string
	for option := range strings.SplitSeq(a.Annotation(syncOptions), ",") {
		option = strings.TrimSpace(option)
		key, value, _ := strings.Cut(option, "=")
		switch {
		case option == "", slices.Contains(kept, option):
		case (key == "Prune" || key == "Delete") && value != "false":
			warnings = append(warnings, a.droppedOption(option, "the Application must outlive its file"))
		case key == "Prune", key == "Delete":
		case (key == "Replace" || key == "Force") && value == "true":
			warnings = append(warnings, a.droppedOption(option, "it would wipe the Application's status, or recreate its workloads"))
		default:
			kept = append(kept, option)
		}
	}
	return strings.Join(append(kept, protectPrune, protectDelete), ","), warnings
}

func (a *Application) droppedOption(option, why string) finding.Finding {
	return a.finding(finding.Warning, RuleSyncOption, "metadata.annotations["+syncOptions+"]",
		fmt.Sprintf("sync option %s is dropped: %s", option, why), "")
}
