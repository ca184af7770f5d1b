package cause

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleRestoreFixed is the rule for an override that comes too late on a new cluster, where apl-operator creates each object with the
// managed values alone.
const RuleRestoreFixed = "restore-fixed"

// byteSize matches the sizes that a volume can have.
var byteSize = regexp.MustCompile(`^[0-9.]+[MGTP]i?$`)

// Resize is a custom key that sets the size of a volume. It is not masked.
type Resize struct {
	Key    values.Path
	Object manifest.ID
	// Field is the field of the object that has the size. Without is its value without the key, or nil.
	Field   values.Path
	Without any
}

// Resizes returns those of some custom values without which a volume has another size. It renders the app once for each value that looks
// like a size, and once more.
func (a App) Resizes(ctx context.Context, custom []values.Leaf) (found []Resize) {
	sizes := group.Where(custom, func(leaf values.Leaf) bool { return byteSize.MatchString(fmt.Sprint(leaf.Value)) })
	if len(sizes) == 0 {
		return nil
	}
	volumes := a.volumesWithout(ctx)
	if len(volumes) == 0 {
		return nil
	}
	for _, leaf := range sizes {
		for _, inline := range a.volumesWithout(ctx, leaf.Path) {
			i := slices.IndexFunc(volumes, func(o manifest.Object) bool { return o.ID == inline.ID })
			if i < 0 {
				continue
			}
			for _, field := range dryrun.VolumeSizes(inline.ID) {
				without, _ := values.Lookup(inline.Tree, field)
				with, _ := values.Lookup(volumes[i].Tree, field)
				if !isSameSize(without, with) {
					found = append(found, Resize{Key: leaf.Path, Object: inline.ID, Field: field, Without: without})
				}
			}
		}
	}
	return found
}

// volumesWithout returns the objects with the size of a volume that the app renders without some keys.
func (a App) volumesWithout(ctx context.Context, keys ...values.Path) []manifest.Object {
	documents, _ := a.Without(keys...).Documents(ctx) // An app that does not render has no volume.
	texts, _ := helmtemplate.Applied(documents, a.Namespace)
	objects, _ := manifest.Objects(texts)
	return group.Where(objects, func(o manifest.Object) bool { return dryrun.VolumeSizes(o.ID) != nil })
}

func isSameSize(a, b any) bool {
	first, _ := kubefields.ParseQuantity(a) // What is no quantity counts as zero.
	second, _ := kubefields.ParseQuantity(b)
	return first.Cmp(second) == 0
}

// DatabaseSizes returns a warning for each of some custom values that sets the size of a database of the platform. A reinstall starts
// the recovery of that database before any override applies. Secrets are masked. The caller sets App.
func (a App) DatabaseSizes(ctx context.Context, custom []values.Leaf, detector *secret.Detector) (found []finding.Finding) {
	if len(custom) == 0 || len(a.Chart.FilesWith(dryrun.PostgresGroup)) == 0 {
		return nil
	}
	input, err := a.Try(ctx)
	if err != nil { // Another rule reports that.
		return nil
	}
	a.Input = input
	for _, resize := range a.Resizes(ctx, custom) {
		if resize.Object.Group != dryrun.PostgresGroup {
			continue
		}
		m := Result{App: a}.masker(detector)
		size := "another size"
		if text := fmt.Sprint(resize.Without); byteSize.MatchString(text) {
			size = text
		}
		f := finding.Finding{
			Rule: RuleRestoreFixed, Severity: finding.Warning, File: a.Custom.Name, Path: m.PathText(resize.Key),
			Message: "a reinstall restores the database " + maskedName(m, resize.Object.Name) + " with " + size + ", before this override applies",
			Next:    sizeSetting(a.Release, resize.Field),
		}
		f.Line, f.Column = a.Custom.Position(resize.Key)
		found = append(found, f)
	}
	return found
}

// sizeSetting returns the advice to put a size into the platform's settings. For example, those of the release gitea-otomi-db are in
// env/databases/gitea.yaml.
func sizeSetting(release string, field values.Path) finding.Advice {
	const advice = "set the size in the platform's settings too"
	name, hasSettings := strings.CutSuffix(release, "-otomi-db")
	if !hasSettings {
		return advice
	}
	key := "spec.size"
	if field.HasPrefix(values.PathOf("spec", "walStorage")) {
		key = "spec.walStorageSize"
	}
	return finding.Prose(advice + ", as " + key + " of env/databases/" + name + ".yaml")
}
