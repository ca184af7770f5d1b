package apps

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// adviseOnFlags gives advice for a value from a flag where a finding has that for a file. Helm's --set keeps quotes as
// characters of the value.
func (o *valuesOptions) adviseOnFlags(edits *appedit.Edits) {
	var advice string
	switch {
	case len(o.set) > 0:
		advice = "pass it with --set-string in place of --set"
	case len(o.setJSON)+len(o.appendJSON) > 0:
		advice = "put it in double quotes in the JSON"
	case len(o.append) > 0:
		advice = "pass it with --append-json, in double quotes"
	default:
		return
	}
	for _, a := range edits.Apps {
		for i, f := range a.Change.Findings {
			a.Change.Findings[i].Next = f.Next.Map(strings.NewReplacer(apitypes.Quote, advice).Replace)
		}
	}
}

// refusal returns the outcome of a refused edit.
func (o *valuesOptions) refusal(edits *appedit.Edits) cli.Outcome {
	did := cli.Refused()
	if slices.ContainsFunc(edits.Apps, func(a *appedit.EditResult) bool { return a.NoPlace != nil }) {
		did.Next = "" // The report says where the edit can go.
	}
	if edits.NeedsNewObjects {
		did.Next = "to recreate the object, run the same command with --allow-immutable"
	}
	return did
}

// adviseOnTemplate gives the missed images of one template the typed command as their next step, in place of a command for each.
func (o *valuesOptions) adviseOnTemplate(edits *appedit.Edits) {
	isEditCommand := o.asksToPush // Its changes are not among the arguments.
	if isEditCommand || o.argo.file != "" {
		return
	}
	if edits.Objects == nil || edits.Objects.Template == "" {
		return
	}
	if move.HasSecret(secret.New(), o.message) { // No app has been edited, so no check has refused that message.
		return
	}
	step := "to change the template, for all apps that read it, " + o.runWithFile(edits.Objects.Template, edits)
	for i := range edits.Objects.Missed {
		edits.Objects.Missed[i].Next = step
	}
}

// stepToLowerFile returns the advice to make an edit in a lower file that it overrides.
func (o *valuesOptions) stepToLowerFile(file string, edits *appedit.Edits) finding.Advice {
	step := "to change " + file + " instead, for all apps that read it, "
	if o.mayWrite(edits) {
		step += "revert this edit and "
	}
	return finding.Prose(step) + o.runWithFile(file, edits)
}

// mayWrite reports whether this run writes the edit, or asks whether to write it.
func (o *valuesOptions) mayWrite(edits *appedit.Edits) bool {
	if !o.apply {
		return false
	}
	d := o.Decide(edits.Brought())
	return d.Answer == decision.GoOn || o.Asks(d)
}

// stepsToNameFile returns a command with --file for each place that can take a refused edit.
func (o *valuesOptions) stepsToNameFile(edits *appedit.Edits) (steps []finding.Advice) {
	unplaced := group.Where(edits.Apps, func(a *appedit.EditResult) bool { return a.NoPlace != nil })
	places := group.Where(edits.PlacesToName(), func(place argoapps.Place) bool { return place.File != o.argo.file })
	if hasUsedFile := o.argo.file != "" && edits.Objects != nil && len(edits.Objects.Changed) > 0; hasUsedFile && len(places) > 0 {
		return []finding.Advice{finding.Prose("--file names one file, so change the other objects in a separate command, with --file " + places[0].File)}
	}
	if len(places) == 0 && len(unplaced) > 0 && len(edits.Apps) > 1 {
		return []finding.Advice{finding.Prose("edit " + unplaced[0].App + " separately from the other apps, because their edits go to different files")}
	}
	if len(places) == 0 && len(unplaced) > 0 {
		return stepsToEditByHand(unplaced[0].NoPlace.Places)
	}
	for _, place := range places {
		purpose := "if no Application outside git reads " + place.File
		switch {
		case place.IsUnapplied():
			purpose = "to change the Application, and then apply it by hand"
		case place.UnknownAppsOf != "":
			purpose = "to change the app on all clusters"
		case place.IsShared() && place.IsOfOwner():
			purpose = "to change the " + finding.Count(len(place.Apps), "app") + " that share this setting"
		case place.IsShared():
			purpose = "to change the " + finding.Count(len(place.Apps), "app") + " that read " + place.File
		case place.IsMissing():
			purpose = "to create the file"
		}
		steps = append(steps, finding.Prose(purpose+", ")+o.runWithFile(place.File, edits))
	}
	return steps
}

// stepsToEditByHand returns the advice for an edit that only an ApplicationSet, a parent chart or an override file could take, or else nil.
func stepsToEditByHand(places []argoapps.Place) []finding.Advice {
	i := slices.IndexFunc(places, func(place argoapps.Place) bool { return place.IsOfOwner() || place.IsOverrideFile() })
	if i < 0 {
		return nil
	}
	step := finding.Prose("edit " + places[i].File + " by hand, and then see what changes with ")
	return []finding.Advice{step + finding.Command("kubectl apl diff", "--base", "HEAD")}
}

// runWithFile returns the advice to run the same command with --file. It spells out the command, unless that would show a secret.
func (o *valuesOptions) runWithFile(file string, edits *appedit.Edits) finding.Advice {
	flag := phrase.Join(" ", strings.Join(o.pinningFlags, " "), "--file "+finding.ShellQuote(file))
	command, canShow := o.TypedCommand()
	hasSecret := func(argument string) bool {
		return edits.HasSecretIn(argument) || move.HasSecret(secret.New(), argument)
	}
	if !canShow || slices.ContainsFunc(o.Env.Args, hasSecret) {
		return finding.Prose("run the same command with " + flag)
	}
	return "run: " + command.With(o.pinningFlags...).With("--file", file)
}
