package rollback

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	operationApply = "Apply"
)

// target is the state to which an Application is restored.
type target struct {
	// plain is the backup's Application without server-set fields. The protected field adds Prune=false,Delete=false.
	plain, protected map[string]any
	app              *argocd.Application // the plain field, parsed as an Application
	owner            argocd.Manager
	// tracker names the parent Application from before the migration. The rollback leaves that parent's tracking in place.
	// If the parent was the root app, tracker is empty, because the rollback removes the Application file.
	tracker string
	cluster Cluster
}

func newTarget(e backup.Entry, root string) (target, error) {
	plain := e.Application.Declared()
	a, err := argocd.New(plain)
	if err != nil {
		return target{}, err
	}
	protected := argocd.Copy(plain)
	annotations := maps.Clone(annotationsOf(plain))
	if annotations == nil {
		annotations = map[string]any{}
	}
	annotations[argocd.SyncOptionsAnnotation] = a.Protection()
	kubefields.NestedMap(protected, "metadata")["annotations"] = annotations
	t := target{plain: plain, protected: protected, app: a, tracker: e.Application.TrackedBy()}
	if e.Record != nil {
		t.tracker = e.Record.TrackedBy
	}
	if t.tracker == root {
		t.tracker = ""
	}
	return t, nil
}

func spec(a *argocd.Application) map[string]any { return kubefields.NestedMap(a.Object(), "spec") }

func annotationsOf(tree map[string]any) map[string]any {
	return kubefields.NestedMap(tree, "metadata", "annotations")
}

// chooseOwner returns the field manager that restores spec.source, or false if it is unknown. It looks for an owner of
// the backup's spec.source, then of the live spec.source, then of any other part of the live spec. It prefers managers
// that use the Apply operation.
func chooseOwner(e backup.Entry, live *argocd.Application, override string) (argocd.Manager, bool) {
	if override != "" {
		return argocd.Manager{Name: override, Operation: operationApply}, true
	}
	var recorded []argocd.Manager
	if e.Record != nil {
		recorded = e.Record.SourceOwners
	}
	for _, managers := range [][]argocd.Manager{recorded, e.Application.SourceOwners(), live.SourceOwners(), specOwners(live)} {
		managers = slices.DeleteFunc(slices.Clone(managers), func(m argocd.Manager) bool { return m.Name == cluster.FieldManager })
		slices.SortStableFunc(managers, func(a, b argocd.Manager) int { return cmp.Compare(rank(a), rank(b)) })
		if len(managers) > 0 {
			return managers[0], true
		}
	}
	return argocd.Manager{}, false
}

func rank(m argocd.Manager) int {
	switch {
	case m.Operation == operationApply && m.Name != managedfields.ArgoCDManager:
		return 0
	case m.Operation == operationApply:
		return 1
	}
	return 2
}

// specOwners returns the field managers, other than Argo CD, that apply a part of the spec.
func specOwners(a *argocd.Application) (list []argocd.Manager) {
	for _, e := range managedFields(a) {
		m := argocd.Manager{Name: kubefields.NestedString(e, "manager"), Operation: kubefields.NestedString(e, "operation")}
		if m.Operation == operationApply && m.Name != managedfields.ArgoCDManager && kubefields.NestedMap(e, "fieldsV1", "f:spec") != nil {
			list = append(list, m)
		}
	}
	return list
}

func managedFields(a *argocd.Application) (list []map[string]any) {
	all, _ := kubefields.NestedMap(a.Object(), "metadata")["managedFields"].([]any)
	for _, e := range all {
		entry, _ := e.(map[string]any)
		list = append(list, entry)
	}
	return list
}

// ownsSource reports whether t.owner owns the live spec.source. It is always true for a manager that only patches.
func (t target) ownsSource(live *argocd.Application) bool {
	return t.owner.Operation != operationApply || slices.Contains(live.SourceOwners(), t.owner)
}

// fromMigration reports whether a managedFields entry was added by the root app or by kubectl apl.
func (t target) fromMigration(entry map[string]any) bool {
	name := kubefields.NestedString(entry, "manager")
	isOfSubresource := kubefields.NestedString(entry, "subresource") != ""
	isArgoOrOurs := name == managedfields.ArgoCDManager || name == cluster.FieldManager
	if isOfSubresource || !isArgoOrOurs {
		return false
	}
	return name != t.owner.Name && !onlyAllowInline(entry)
}

// onlyAllowInline reports whether a managedFields entry owns only the allow-inline annotation. Such an entry disappears
// together with the annotation.
func onlyAllowInline(entry map[string]any) bool {
	return values.Equal(entry["fieldsV1"], map[string]any{
		"f:metadata": map[string]any{"f:annotations": map[string]any{"f:" + argocd.AllowInlineAnnotation: map[string]any{}}},
	})
}

// maxPaths limits how many differences a finding lists.
const maxPaths = 5

// changed returns the paths at which the live Application was edited since the migration. A field is unedited if it
// matches the migrated form, the backup, or a state between two rollback steps.
func (t target) changed(live *argocd.Application) []string {
	var paths []string
	add := func(prefix string, is, was map[string]any) {
		for _, p := range values.Differences(argocd.NormalizeSpec(is), argocd.NormalizeSpec(was), maxPaths) {
			paths = append(paths, prefix+"."+p.String())
		}
	}
	now, was := spec(live), spec(t.app)
	switch form, moved := live.InNewForm(); {
	case now["sources"] == nil:
		add("spec", now, was)
	case !moved:
		paths = append(paths, "spec.sources")
	default:
		built, _, err := t.app.Build(form)
		if err != nil {
			return []string{"spec"}
		}
		want := maps.Clone(kubefields.NestedMap(built, "spec"))
		if now["source"] != nil { // spec.source predates the migration, or this rollback restored it
			want["source"] = was["source"]
		}
		add("spec", now, want)
	}
	meta := kubefields.NestedMap(live.Object(), "metadata")
	for _, kind := range []string{"labels", "annotations"} {
		for _, key := range slices.Sorted(maps.Keys(kubefields.NestedMap(t.plain, "metadata", kind))) {
			is, found := kubefields.NestedMap(meta, kind)[key]
			if found && !values.Equal(is, kubefields.NestedMap(t.plain, "metadata", kind)[key]) && !t.migrated(key, is) {
				paths = append(paths, "metadata."+kind+"["+key+"]")
			}
		}
	}
	if !sameSet(live.DeclaredFinalizers(), t.app.Finalizers()) {
		paths = append(paths, "metadata.finalizers")
	}
	return paths
}

// otherChart returns the paths at which the live chart source differs from the backup's, ignoring values.
func (t target) otherChart(live *argocd.Application) []string {
	return phrase.Strings(values.Differences(live.Rendered(), t.app.Rendered(), maxPaths))
}

// migrated reports whether an annotation has the value that the migration gave it.
func (t target) migrated(key string, value any) bool {
	if key == argocd.RefreshPaths { // an earlier migration may have stored an empty value
		id, _ := t.app.ID() // every Application in a plan has a valid ID
		return value == "" || value == argocd.WatchValueFiles(t.app.Annotation(key), id)
	}
	return key == argocd.SyncOptionsAnnotation && value == t.app.Protection()
}

func normalizedSpec(a *argocd.Application) map[string]any { return argocd.NormalizeSpec(spec(a)) }

func sameSet(a, b []string) bool {
	a, b = slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b))
	return slices.Equal(a, b)
}

// tracked returns the tracking annotations and the instance label that a parent Application has added since the backup.
// It also returns the name of that parent.
func (t target) tracked(live *argocd.Application, labelKey string) (annotations []string, label, by string) {
	if by := live.TrackedBy(); by != "" && by == t.tracker {
		return nil, "", ""
	}
	for _, key := range argocd.TrackingAnnotations() {
		if live.Annotation(key) != "" {
			annotations = append(annotations, key)
		}
	}
	if value := live.Label(labelKey); value != t.app.Label(labelKey) {
		label = value
	}
	return annotations, label, cmp.Or(live.TrackedBy(), label)
}

// lastAppliedIsMigrated reports whether the last-applied-configuration annotation has spec.sources. The next kubectl
// apply would take that annotation as the previous state.
func lastAppliedIsMigrated(live *argocd.Application) bool {
	var object struct {
		Spec struct {
			Sources []any `json:"sources"`
		} `json:"spec"`
	}
	return json.Unmarshal([]byte(live.Annotation(argocd.LastApplied)), &object) == nil && len(object.Spec.Sources) > 0
}
