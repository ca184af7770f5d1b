package appedit

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Hider masks the secrets in what a report says about an app.
type Hider struct {
	detector *secret.Detector
	// texts holds the secrets that no scan of the parsed files finds, such as a value that only a render shows to reach a Secret.
	texts secret.Texts
	// shown holds values that the report shows anyway, as fields of objects.
	shown []string
	// parser has read the value files whose lines the report shows. It may be nil.
	parser *values.Parser
}

// with returns a hider that also masks some texts.
func (h Hider) with(texts ...secret.Texts) Hider {
	h.texts = slices.Concat(h.texts, slices.Concat(texts...))
	return h
}

// Text returns a text with a mask in place of each secret.
func (h Hider) Text(text string) string { return h.texts.Hide(text) }

// Name is like Text for the name of an app, an object or a key. A plain word stays there, although a password has it too.
func (h Hider) Name(name string) string { return mask.HideInName(h.texts, name) }

// Sentence is like Text for a message or a command, which can have both names and values.
func (h Hider) Sentence(text string) string { return mask.HideInSentence(h.texts, text) }

// Path returns a path as a report shows it.
func (h Hider) Path(path treediff.Path) string {
	return h.Name(itempath.String(itempath.Mask(path, h.detector.MaskPath)))
}

// findings masks the secrets of findings in place.
func (h Hider) findings(found []finding.Finding) {
	for i := range found {
		f := &found[i]
		f.Path = h.Name(f.Path)
		f.Message = h.Sentence(f.Message)
		f.Next = f.Next.Map(h.Sentence)
	}
}

// keyNames returns some keys as text, with a mask in place of each name that the scan takes for a secret.
func keyNames(detector *secret.Detector, keys []values.Path) (names []string) {
	for _, key := range keys {
		names = append(names, detector.MaskPath(key).String())
	}
	return names
}

// everyKey returns the path that all keys are below.
func everyKey() []values.Path { return []values.Path{nil} }

// generatedSecrets returns the values that look generated, such as random passwords, and that end up in a rendered Secret.
// It searches all the user's values, and the lower layers only at keys. If the app does not render, it returns every
// value that may be secret, and isKnown is false.
func generatedSecrets(ctx context.Context, a App, keys []values.Path) (found []marker.Value, isKnown bool) {
	return secretvalues.Find(ctx, a.searchedForSecrets(), a.Release().Input, keys)
}

// secretWords returns the values at keys that look like plain words, but are entries of the app's rendered Secrets.
func secretWords(ctx context.Context, a App, keys []values.Path) secret.Texts {
	isRendered := a.cache != nil && a.cache.output != nil
	if isRendered && !secrets.HasWords(a.searchedForSecrets(), a.cache.output, keys) {
		return nil
	}
	return secrets.Words(ctx, a.searchedForSecrets(), a.Release().Input, keys)
}

// hiderForAll returns the hider for a report that can show any value of an app.
func hiderForAll(ctx context.Context, a App) Hider {
	generated, _ := generatedSecrets(ctx, a, everyKey())
	return Hider{detector: a.Detector}.with(secretvalues.Texts(generated), secretWords(ctx, a, everyKey()), a.overriddenSecrets())
}

// hiderBeforeEdit returns a hider for the secrets that an edit is about to replace.
func hiderBeforeEdit(ctx context.Context, a App, request valuesedit.Request) Hider {
	generated, _ := generatedSecrets(ctx, a, slices.Concat(request.Paths(), request.Unset, request.Remove))
	hidden := Hider{detector: a.Detector, parser: a.Argo.Parser()}
	hidden = hidden.with(secretvalues.Texts(generated), secretWords(ctx, a, request.Keys()), a.overriddenSecrets())
	if parsed := a.Custom(); parsed != nil {
		// The edit can change the key that marks a value as secret, so collect all secrets of the layer now.
		return hidden.with(a.Detector.Texts(parsed.Values))
	}
	return hidden
}

// hiderAfterEdit looks for secrets among the edited values, and returns two things.
// The hider also masks the edited values that end up in a Secret.
// The leaks are the secrets that are not in git yet and that the detector misses. known is the result of generatedTexts before the edit.
func hiderAfterEdit(ctx context.Context, hidden Hider, after App, edited []values.Path, known []string) (_ Hider, leaks []marker.Value) {
	words := secretWords(ctx, after, edited)
	generated, isKnown := generatedSecrets(ctx, after, edited)
	hidden = hidden.with(words, secretvalues.Texts(generated), after.overriddenSecrets())
	if len(generated) == 0 || !isKnown {
		return hidden, nil
	}
	defaults, _, _ := after.Chart.Defaults() // The app has rendered. Whoever has the chart knows its defaults.
	inGit := secretvalues.InTexts(func() []string { return known }).Or(secretvalues.InTrees(defaults))
	return hidden, secretvalues.Unseen(after.Detector, after.Custom().Values, generated, inGit)
}

// generatedTexts returns the values in an app's layers that look generated, such as random passwords.
func generatedTexts(a App) (texts []string) {
	for _, parsed := range DocumentsOf(a.LayersWithDefaults()) {
		texts = append(texts, marker.Texts(marker.Generated(parsed.Values))...)
	}
	return texts
}

// refuseLeaks refuses the edit for each of the leaks that .apl.yaml has no exception for.
func (e *EditResult) refuseLeaks(leaks []marker.Value) {
	if len(leaks) == 0 || e.Change.Refused {
		return
	}
	a := e.After
	found := a.Locate(withoutNotes(a.Checks.Rendered(a.ID, a.Custom(), secretvalues.Places(leaks))))
	e.add(found)
	for _, f := range found {
		e.NewSecrets = append(e.NewSecrets, f.Path)
	}
}

// searchedForSecrets returns the values in which a report looks for secrets. They include the Defaults.
func (a App) searchedForSecrets() inventory.App {
	pair := a.split()
	pair.Managed = cmp.Or(pair.Managed, a.Defaults.Document)
	return pair
}

// overriddenSecrets returns the secrets that one of the user's layers has, and that the merged values may lack. No render shows
// whether an overridden value is secret, so each one that looks generated counts.
func (a App) overriddenSecrets() (texts secret.Texts) {
	if a.holdsPositions() { // Nothing overrides that one file.
		return nil
	}
	supplied := a.Supplied()
	for _, layer := range a.own() {
		isApplied := func(v marker.Value) bool { return !values.Differs(layer.Values, supplied, v.Path) }
		overridden := slices.DeleteFunc(secretvalues.Suspects(layer.Values), isApplied)
		texts = slices.Concat(texts, a.Detector.Texts(layer.Values), secretvalues.Texts(overridden))
	}
	return texts
}

// Hider returns the hider for the names and messages that an app's templates print. It also masks a generated
// secret in lower case, because a template has to convert it for a name.
func (a App) Hider(ctx context.Context) Hider {
	hidden := hiderForAll(ctx, a).with(a.Detector.Texts(a.Supplied()))
	if a.Layers == nil {
		for _, chart := range a.KustomizedCharts() {
			hidden = hidden.with(chart.Hider(ctx).texts)
		}
	}
	for _, text := range secretvalues.Texts(marker.Generated(a.Supplied())) {
		if slices.Contains(hidden.texts, text) {
			hidden.texts = append(hidden.texts, strings.ToLower(text))
		}
	}
	return hidden
}

// GeneratedSecrets returns all values of the app that look generated, and that may end up in a Secret.
func (a App) GeneratedSecrets(ctx context.Context) []marker.Value {
	generated, _ := generatedSecrets(ctx, a, everyKey())
	return generated
}
