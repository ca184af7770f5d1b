package objects

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// explain adds the target to an error about it. If the object has no place for a field of its pods, explain also names
// the app and the command to go on with.
func (t Target) explain(err error) error {
	missing, ok := errors.AsType[workload.NoFieldError](err)
	if !ok {
		return fmt.Errorf("%s: %w", t.Name(), err)
	}
	cause := fmt.Errorf("cannot change %s in the app %q, because %w", t.Name(), t.app.Name, err)
	if _, isPatched := workload.PatchOf(t.Object); !isPatched {
		return finding.Errorf("%w; change the object with %s", cause, t.editCommand())
	}
	configMap, inPatch := t.inPatch(treediff.Path{{Key: missing.Field}})
	if inPatch != nil {
		return finding.Errorf("%w; its pods get that setting from %s, which you can change with %s", cause, configMap.Name(), configMap.editCommand())
	}
	return finding.Errorf("%w; look for a matching chart value with %s", cause, t.app.command("values", "--search "+finding.ShellQuote(missing.Field)))
}

// editCommand returns the command that opens the object in an editor.
func (t Target) editCommand() finding.Advice {
	if t.app.Argo != nil {
		return finding.Command("kubectl apl edit", t.Name(), "--app", t.app.Name)
	}
	return finding.Command("kubectl apl edit", t.Name(), "-n", t.namespace())
}

// inPatch returns the ConfigMap of the same app that patches the target's Deployment, and the values that the patch has
// for a typed field. It returns no values if there is no such patch, or if it lacks the field.
func (t Target) inPatch(typed treediff.Path) (configMap Target, found []any) {
	name, _ := workload.PatchOf(t.Object)
	if name == "" {
		return Target{}, nil
	}
	configMaps := t.app.objects(func(id manifest.ID) bool { return id.Kind == "ConfigMap" && id.Group == "" })
	i := slices.IndexFunc(configMaps, func(c Target) bool { return c.Object.ID.Name == name && c.namespace() == t.namespace() })
	if i < 0 {
		return Target{}, nil
	}
	patch := workload.PatchIn(configMaps[i].Object)
	paths, _ := newFieldFinder(patch, "", true).find(typed) // After an error there are no paths.
	for _, path := range paths {
		if value := treediff.At(patch.Tree, path); !treediff.IsAbsent(value) {
			found = append(found, value)
		}
	}
	return configMaps[i], found
}

// unmovedCollector returns advice for a name that fits an OpenTelemetryCollector, if no app renders one. App Platform
// has its collectors among the artifacts of the app that defines the kind. The result is "" if that is not the cause.
func (f *finder) unmovedCollector(name workload.Name, known []Target) finding.Advice {
	collector, fits := name.Collector()
	files, isPlatform := f.repo.PlatformFiles()
	if !fits || !isPlatform || slices.ContainsFunc(known, func(t Target) bool { return t.Object.ID.Kind == collector.Kind }) {
		return ""
	}
	crd := "name: " + strings.ToLower(collector.Kind) + "s." + collector.Group
	moved := artifactapps.InGit(files.Files)
	for _, ref := range f.repo.Deployed() {
		c := f.apps[ref]
		if c == nil || c.err != nil {
			continue
		}
		hasMoved := slices.ContainsFunc(moved, func(artifacts app.ID) bool { return artifactapps.Owner(artifacts) == c.app.ID })
		if !hasMoved && c.app.Chart.FilesWith(crd) != nil {
			const advice = ". It looks like a pod of %s, which is not in git and may belong to the app %q. To preview moving it to git, run %s"
			return finding.Advicef(advice, workload.NameOf(collector), ref.Name, finding.Command("kubectl apl migrate", ref.Name, "--with-artifacts", "--dry-run"))
		}
	}
	return ""
}
