package objects

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// SetRequest is the input of Set. Its EditRequest has no edits.
type SetRequest struct {
	appedit.EditRequest
	Subcommand workload.Subcommand
	Change     workload.Change
	// FromPast holds the images of From if that is APP@REV, and is otherwise nil.
	FromPast *objecthistory.Images
	// Targets names objects, pods and apps. If it is empty, the workloads of all apps are changed.
	Targets []string
	// Namespace limits the objects to one namespace, unless it is "".
	Namespace string
	// KeepGoing changes the other objects if some cannot be changed.
	KeepGoing bool
}

// Set finds the edits of Helm values that make request.Change in the target workloads. It checks and previews the edits as
// EditApps does. Unless the result is refused, a render of the edited files has confirmed every field of the changed
// objects.
func Set(ctx context.Context, repo appedit.Repo, request SetRequest) (*appedit.Edits, error) {
	if count := request.Change.Len(); count > keysearch.MaxFields {
		return nil, fmt.Errorf("the command changes %d fields; change at most %d at once", count, keysearch.MaxFields)
	}
	e, err := request.evaluateSet(ctx, repo)
	if err != nil {
		return nil, err
	}
	targets, wanted := e.targets, e.wanted
	request.Asked = askedBy(request.evaluateSet)
	request.Mirrors = request.Change.Mirrors()
	edits, err := changeWorkloads(ctx, repo, request, wanted, e.missed)
	if err != nil {
		return nil, err
	}
	if ofPlatform := group.Where(wanted, func(w wantedObject) bool { return w.app.Argo == nil }); len(ofPlatform) > 0 {
		edits.Objects.Settings = platformSettings(repo, request.Subcommand, ofPlatform)
		edits.Objects.OnlyMoved = len(request.Targets) == 0 && !repo.IsNarrowed
	}
	edits.Objects.PassedOver = sparedTargets(request.Change, targets, edits.Objects.Others)
	edits.Objects.Untagged = untaggedNames(request.Change.Mirrors(), targets)
	if len(request.Targets) == 0 {
		edits.Objects.RegistriesInUse = registriesInUse(request.Change.Mirrors(), targets, edits.Objects.Missed)
	}
	edits.Objects.UnknownKinds = e.finder.unknownKinds()
	edits.Objects.Notes = inheritedNotes(ctx, request.Change, wanted)
	return edits, nil
}

// evaluateSet returns each target as it should be after r.Change.
func (r SetRequest) evaluateSet(ctx context.Context, repo appedit.Repo) (e evaluation, err error) {
	e.finder = newFinder(repo, r.Namespace)
	e.targets, e.missed, err = findTargets(ctx, e.finder, r)
	if err != nil {
		return e, err
	}
	e.wanted, err = wantedBy(r.Change, e.targets)
	if err == nil {
		return e, nil
	}
	if len(e.missed) > 0 { // The workloads can be in an app that does not render.
		return e, errors.New(e.missed[0].Reason)
	}
	if unknown := e.finder.unknownKinds(); len(e.targets) == 0 && unknown != nil {
		return e, finding.Errorf("no workload of a known kind was found, but a custom resource has pod settings; run %s",
			finding.Command("kubectl apl edit", unknown[0].Object))
	}
	return e, err
}

// changeWorkloads calls changeObjects. A variable from envFrom is changed in its ConfigMap, unless that fails or changes further
// workloads, and the container can list the variable instead.
func changeWorkloads(ctx context.Context, repo appedit.Repo, request SetRequest, wanted []wantedObject, missed []appedit.MissedField) (*appedit.Edits, error) {
	change := changeRequest{EditRequest: request.EditRequest, missed: missed, keepGoing: request.KeepGoing}
	var inContainers []wantedObject
	for _, w := range wanted {
		inContainers = append(inContainers, refuseInheritedRemoval(request.Change, w))
	}
	atSources := inConfigMaps(ctx, request.Change, wanted)
	if atSources == nil {
		return changeObjects(ctx, repo, inContainers, change)
	}
	apps, err := searchApps(ctx, atSources)
	if err != nil {
		return nil, err
	}

	// A preview costs more than a search, so an inexact edit gets one only if the containers cannot take the variable.
	changeConfigMaps := sync.OnceValues(func() (*appedit.Edits, error) { return changeApps(ctx, repo, apps, change) })
	if !slices.ContainsFunc(apps, (*appChange).isInexact) {
		edits, err := changeConfigMaps()
		if err != nil {
			return nil, err
		}
		if !edits.Refused() && len(edits.Objects.Missed) == len(missed) {
			return edits, nil
		}
	}
	edits, err := changeObjects(ctx, repo, inContainers, change)
	if err == nil && edits.Refused() {
		return changeConfigMaps()
	}
	return edits, err
}

// unknownKinds returns the custom resources with pod settings that the names of apps do not stand for.
func (f *finder) unknownKinds() (names []appedit.ObjectName) {
	isCandidate := func(id manifest.ID) bool { return workload.IsCustom(id) && !f.isImplied(id) }
	for _, t := range f.objects(f.wholeApps, isCandidate) {
		if workload.HasPodSettings(t.Object) {
			names = append(names, t.objectName())
		}
	}
	return names
}

// findTargets returns the objects that request names. If it names no target, findTargets returns the workloads of all apps,
// and a MissedField for each app that does not render.
func findTargets(ctx context.Context, f *finder, request SetRequest) ([]Target, []appedit.MissedField, error) {
	if request.Change.Mirrors() != nil {
		f.isImplied = mayNameImages
	}
	if len(request.Targets) == 0 {
		return f.allWorkloads(ctx)
	}
	targets, err := f.targets(ctx, request.Targets)
	if err != nil || request.Change.SetsReplicas() {
		return targets, nil, err
	}
	targets, err = withPodTemplates(targets)
	return targets, nil, err
}

// wantedBy returns each target as it should be after the given change. It returns an error if the change applies to no target.
func wantedBy(change workload.Change, targets []Target) (wanted []wantedObject, err error) {
	if mirrors := change.Mirrors(); mirrors != nil {
		return wantedAtMirrors(mirrors, targets)
	}
	whyNone := errors.New("there is no workload to change; name a custom resource as KIND/NAME, or check -n")
	for _, t := range targets {
		changed, err := t.changedBy(t.forOwnContainers(change))
		switch {
		case err == nil:
			wanted = append(wanted, changed)
		case t.isImplied: // The user has named only the app, so skip this workload and keep the reason.
			whyNone = err
		default:
			return nil, err
		}
	}
	if wanted == nil {
		return nil, whyNone
	}
	return wanted, checkContainers(change, wanted)
}

// changedBy returns the object as a change leaves it. It returns an error if the change does not apply to the object.
func (t Target) changedBy(change workload.Change) (wantedObject, error) {
	if t.isSecret() {
		return wantedObject{Target: t, refusal: ofSecret()}, nil
	}
	if t.isSparedBy(change) {
		return wantedObject{}, fmt.Errorf("%s is meant to run on every node, and no other workload has the field; to change it anyway, name it as the target", t.Name())
	}
	after, err := change.Wanted(t.Object, t.parts...)
	if err != nil {
		return wantedObject{}, t.explain(err)
	}
	wanted := wantedObject{Target: t, want: t.wantAs(after)}
	if change.SetsReplicas() {
		wanted.refusal = t.whyNotScaled(after)
	}
	if wanted.refusal != "" && t.isImplied { // The name of the app stands for the Rollout.
		return wantedObject{}, finding.Errorf("%s", wanted.refusal)
	}
	if name := secretAmong(t.app.Detector, change.Literals); name != "" {
		wanted.refusal = finding.Prose(name + " seems to be a secret, which would be committed in plaintext; put it into a Secret, and use --from-secret " + name + "=SECRET/KEY")
	}
	return wanted, nil
}

// isSparedBy reports whether change leaves the target alone. A target that the user has named directly is never spared.
func (t Target) isSparedBy(change workload.Change) bool {
	return t.isImplied && change.Spares(t.Object)
}

// sparedTargets returns the names of the targets that the change deliberately skips, such as a DaemonSet that belongs on
// every node. It leaves out those that still change, because they share a values key with another workload.
func sparedTargets(change workload.Change, targets []Target, changedAsSideEffect []appedit.ObjectName) (spared []appedit.ObjectName) {
	for _, target := range targets {
		if !target.isSparedBy(change) {
			continue
		}
		name := target.objectName()
		if !slices.Contains(changedAsSideEffect, name) {
			spared = append(spared, name)
		}
	}
	return spared
}

// platformSettings lists the platform settings that could make the same change as the subcommand. The setting for all apps
// comes first, then those of the changed apps.
func platformSettings(repo appedit.Repo, subcommand workload.Subcommand, wanted []wantedObject) (settings []string) {
	if subcommand.Setting != "" {
		settings = append(settings, subcommand.Setting+" in "+layout.SettingsFile+", for all apps")
	}
	for _, w := range wanted {
		for _, setting := range appSettings(repo, w.app.ID, subcommand.AppSettings) {
			if !slices.Contains(settings, setting) {
				settings = append(settings, setting)
			}
		}
	}
	return settings
}

// appSettings looks for the given keys under spec in the app's settings files. It returns "KEY in FILE" for each one that is set.
func appSettings(repo appedit.Repo, id app.ID, keys []string) (settings []string) {
	for _, file := range rawvalues.Files(id) {
		text, _ := repo.Tree.Read(file) // Most of these files do not exist.
		object, _ := values.DecodeObject(file, text)
		for _, key := range keys {
			if kubefields.NestedMap(object, "spec")[key] != nil {
				settings = append(settings, key+" in "+file)
			}
		}
	}
	return settings
}

// secretAmong returns the name of a variable whose value the scan takes for a secret, or "".
func secretAmong(detector *secret.Detector, variables map[string]string) string {
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		hits := detector.Scan(map[string]any{"env": []any{map[string]any{"name": name, "value": variables[name]}}})
		if slices.ContainsFunc(hits, func(hit secret.Hit) bool { return hit.Finding().Severity == finding.Error }) {
			masked := detector.MaskPath(values.Path{}.Key(name)) // The name itself may hold a secret.
			return masked[0].Key
		}
	}
	return ""
}
