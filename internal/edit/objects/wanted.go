package objects

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// wantedObject is an object as a user wants it.
type wantedObject struct {
	Target
	want keysearch.Want
	// built is the same for the object that a kustomization builds from this one, or nil.
	built *keysearch.Want
	// refusal says why the object cannot be wanted that way, or is "".
	refusal finding.Advice
	// replaced is a masked field to which the saved text gives another value, or nil.
	replaced treediff.Path
	// isNew is true if the app lacks the object.
	isNew bool
	// freshness says whether an object of apply comes from today's render, and savedApp is the app that its comment names.
	freshness freshness
	savedApp  string
	// isMerged is true if a strategic merge has chosen the places of the wanted list items.
	isMerged bool
	// isPromoted is true if the wanted images have their tags from another app, or from another commit.
	isPromoted bool
	// mayHave is nil unless the object is the target of a promotion. It holds each container of the Application with its present
	// image, and with each image that the promotion may give it.
	mayHave []promotion.Container
	// mirrors is set if the object's images are to move. Each of them then moves whether or not the others can.
	mirrors workload.Mirrors
}

func wantsOf(wanted []wantedObject) (wants []keysearch.Want) {
	for _, w := range wanted {
		wants = append(wants, w.want)
	}
	return wants
}

func ofSecret() finding.Advice {
	return "a Secret's data does not belong in git; give the chart the name of an existing Secret, with " +
		finding.Command("kubectl apl values")
}

// wantAs returns the search's input for the object as it should be.
func (t Target) wantAs(after map[string]any) keysearch.Want {
	return keysearch.Want{ID: t.Object.ID, Before: t.Object.Tree, After: after, Template: t.template}
}

// wantedExactly returns the object as it should be in every field.
func (t Target) wantedExactly(after map[string]any) wantedObject {
	wanted := wantedObject{Target: t, want: t.wantAs(after)}
	wanted.want.IsExact = true
	if !values.Equal(kubefields.NestedMap(after, "spec")["replicas"], kubefields.NestedMap(t.Object.Tree, "spec")["replicas"]) {
		wanted.refusal = t.whyNotScaled(after)
	}
	return wanted
}

// isSecret reports whether the object is a Secret, which no command shows or changes.
func (t Target) isSecret() bool { return t.Object.ID.Kind == "Secret" && t.Object.ID.Group == "" }

// maskedFields returns the masked fields that the user wants to replace. Secrets and random values are masked.
func (w wantedObject) maskedFields(ctx context.Context) (fields []treediff.Path, err error) {
	if w.replaced != nil { // The field was already recorded when the saved text was unmasked.
		return []treediff.Path{w.replaced}, nil
	}
	if editorShowedMasks := w.want.Shown != nil; editorShowedMasks {
		return nil, nil
	}
	for _, field := range w.want.Fields() {
		isNew := treediff.IsAbsent(field.Before)
		// A masked value may be removed, but not by index: an index could point to another item.
		isRemovedByName := treediff.IsAbsent(field.After) && !field.Path[len(field.Path)-1].IsIndex
		if isNew || isRemovedByName || mask.Ordinary(fmt.Sprint(field.Before)) {
			continue
		}
		masked, err := w.app.masked(ctx, w.Object)
		if err != nil {
			return nil, err
		}
		shown := phrase.JSON(treediff.At(masked, field.Path))
		actual := phrase.JSON(treediff.At(w.Object.Tree, field.Path))
		if shown != actual {
			fields = append(fields, field.Path)
		}
	}
	return fields, nil
}

// without returns what is still wanted of the object if some fields cannot be set. It reports false if that is nothing.
func (w wantedObject) without(fields []treediff.Path) (rest wantedObject, isWanted bool) {
	if len(fields) == 0 {
		return w, true
	}
	w.want = w.want.Without(fields...)
	if w.built != nil {
		w.built = new(w.built.Without(fields...))
	}
	return w, w.mirrors != nil && len(w.want.Only) > 0
}

// missed returns the record of a field that is not set. If the field is nil, the reason holds for the whole object.
func (w wantedObject) missed(field treediff.Path, reason string) appedit.MissedField {
	return appedit.MissedField{ObjectName: w.objectName(), Field: w.app.shownPath(field), Reason: reason, Images: w.imagesToMove(field)}
}

// missedAsMasked returns the record of a field that is not set because its value is masked.
func (w wantedObject) missedAsMasked(field treediff.Path) appedit.MissedField {
	helm := slices.IndexFunc(field, func(step treediff.Step) bool { return step.Key == "helm" })
	isInlineValue := helm >= 0 && slices.Contains([]string{"values", "valuesObject", "parameters"}, keyAt(field, helm+1))
	if isInlineValue && w.Object.ID.Kind == argocd.Kind {
		return w.missed(field, "the inline values of a child app may contain secrets; change them in that app, with kubectl apl values")
	}
	if text, _ := treediff.At(w.Object.Tree, field).(string); strings.Contains(strings.TrimSpace(text), "\n") {
		return w.missed(field, "a line of this text contains a secret or a randomly generated value; change the other lines with kubectl apl edit, or refer to a Secret")
	}
	return w.missed(field, "this field contains a secret or a randomly generated value; put the value in a Secret instead")
}

// asTheyAre returns a wanted object that stands for an app without any change. Such an edit still pushes an earlier commit.
func asTheyAre(sources []*renderedApp) []wantedObject {
	return []wantedObject{{Target: Target{app: sources[0]}}}
}

// standsForApp reports whether the object is that of asTheyAre.
func (w wantedObject) standsForApp() bool { return w.Object.ID == manifest.ID{} }
