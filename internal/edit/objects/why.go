package objects

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// FieldOrigin says which Helm values set a field of a rendered object.
//
// Secrets are masked.
type FieldOrigin struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `FieldOrigin`.
	Kind string `json:"kind"`
	appedit.ObjectName
	// Field is the path of the field that you asked about.
	Field string `json:"field"`
	// Value is the value of the field. It is null if the object does not have the field.
	//
	// Hint may then suggest another one.
	Value any    `json:"value"`
	Hint  string `json:"-"`
	// Template is the chart's file that renders the object.
	Template string `json:"template"`
	// Source describes the source of an app without a chart, such as a Kustomize folder. For these apps, `keys` has paths in
	// manifests, patches and kustomizations.
	Source string `json:"source,omitempty"`
	// Place names the line of the template that has the field, with the keys that it reads there. IsConstant is true if
	// the line has the field's value itself.
	Place      string `json:"-"`
	IsConstant bool   `json:"-"`
	// Keys lists the keys that set the field. The list includes the keys that have no value yet, but would change the field if you
	// set them.
	Keys []FieldKey `json:"keys"`
	// Notes lists remarks about what else determines the field.
	Notes []string `json:"notes,omitempty"`
	// Next is present if an autoscaler sets the field in the cluster. It is the command that shows where the autoscaler's bounds are
	// set. In that case, no entry of `keys` has a `command`.
	Next finding.Advice `json:"next,omitempty"`
	// Incomplete is true if the search stopped early at one of its limits. In that case, `keys` might be incomplete.
	Incomplete bool `json:"incomplete,omitempty"`
}

// FieldKey is a key that sets a field of an object.
type FieldKey struct {
	// Fields lists the fields that the key sets: the requested field, or scalar fields inside it.
	Fields []string `json:"fields"`
	// Key is the path of the key.
	Key string `json:"key"`
	// Set is false if the key has no value yet. A value for the key would replace what the template writes.
	Set bool `json:"set"`
	// Value is the current value of the key.
	Value any `json:"value"`
	// Origin says where the key is set. It is omitted if no file sets the key.
	Origin *origin.Origin `json:"origin,omitempty"`
	appedit.ValuePast
	// Command is a command that changes the key. Replace the placeholder in capital letters before you run it. The field is empty if
	// the plugin cannot write the key to any file.
	Command finding.Advice `json:"command"`
	// NeedsFile is true if the command has --file, because none of the app's own files can take the edit.
	NeedsFile bool `json:"-"`
}

// WhyRequest is the input of Why.
type WhyRequest struct {
	// Object is a KIND/NAME, or the name of a pod. Namespace can be "".
	Object, Namespace string
	// Field is a path in the object or in its pods, or the last names of such a path.
	Field treediff.Path
}

// Why finds the keys that set a field of a rendered object.
func Why(ctx context.Context, repo appedit.Repo, request WhyRequest) (*FieldOrigin, error) {
	targets, err := findObjects(ctx, repo, request.Namespace, request.Object)
	if err != nil {
		return nil, err
	}
	if len(targets) > 1 {
		return nil, ambiguous(request.Object, targets)
	}
	result, err := targets[0].whyAsTyped(ctx, request.Field)
	if err != nil {
		return nil, err
	}
	targets[0].noteAutoscaler(result)
	if targets[0].app.Argo == nil {
		return result, nil
	}
	file := ""
	if len(result.Keys) > 0 && result.Keys[0].Origin != nil {
		file = result.Keys[0].Origin.File
	}
	if other := targets[0].app.Argo.OtherBranch(ctx, file); other != nil {
		result.Notes = append(result.Notes, other.String()+".")
	}
	result.Notes = append(result.Notes, targets[0].app.Argo.Assumptions()...)
	return result, nil
}

// noteAutoscaler names the autoscaler of the same app, if the field is the replicas that it sets. An edit of that field is refused.
func (t Target) noteAutoscaler(result *FieldOrigin) {
	if result.Field != "spec.replicas" {
		return
	}
	for _, autoscaler := range t.app.objects(workload.IsAutoscaler) {
		scale := workload.ScaleOf(t.Object, []manifest.Object{autoscaler.Object})
		if autoscaler.namespace() != t.namespace() || scale.Scaling != workload.ScalingAutoscaler {
			continue
		}
		result.Notes = append(result.Notes, "In the cluster, the autoscaler "+autoscaler.Name()+" sets the replicas, so change its minimum and maximum.")
		result.Next = finding.Command("kubectl apl why", autoscaler.Name(), workload.MinimumField(autoscaler.Object.ID), "--app", t.app.Name)
		for i := range result.Keys {
			result.Keys[i].Command = ""
			result.Keys[i].NeedsFile = false
		}
		return
	}
}

// why finds the keys that set a field of the object.
func (t Target) why(ctx context.Context, field treediff.Path) (*FieldOrigin, error) {
	masked, err := t.maskedFor(ctx, field)
	if err != nil {
		return nil, err
	}
	result := &FieldOrigin{
		APIVersion: finding.APIVersion, Kind: "FieldOrigin", ObjectName: t.objectName(), Field: t.app.shownPath(field), Template: t.template,
		Keys: []FieldKey{}, Hint: suggestMissingKey(masked, field),
	}
	if value := treediff.At(masked, field); !treediff.IsAbsent(value) {
		result.Value = value
	}
	if inChart, isOfChart := t.inKustomizedChart(ctx); isOfChart && t.followsChart(ctx, inChart, field) {
		t = inChart
		result.Template = t.template
	}
	if t.app.Chart == nil {
		result.Source = t.app.Argo.Source()
		return result, t.addLines(ctx, result, field, masked)
	}
	searcher, err := t.app.searcher()
	if err != nil {
		return nil, err
	}
	traced, err := searcher.Trace(ctx, t.wantAs(nil), itempath.ByIdentity(t.Object.Tree, field))
	if err != nil {
		return nil, err
	}
	report, hidden, err := t.app.Origins(ctx)
	if err != nil {
		return nil, err
	}
	past := t.app.repo.Past(ctx, t.app.repo, t.app.App, hidden.Text)
	d := keyDescriber{Target: t, maskedObject: masked, effectiveValues: searcher.Effective, valuesReport: report, hidden: hidden, past: past}
	result.Field = hidden.Path(field)
	result.Keys = d.describeAll(ctx, traced.Sources)
	result.Incomplete = !traced.IsComplete
	result.Place = t.app.describePlace(traced.Place)
	if traced.Place.IsConstant {
		result.Place = traced.Place.String()
		result.IsConstant = true
	}
	return result, nil
}

// maskedFor returns a copy of the object that is masked enough to show the given field. It returns an error if the object
// is a Secret, or if the field names a list item that the object lacks.
func (t Target) maskedFor(ctx context.Context, field treediff.Path) (map[string]any, error) {
	if t.isSecret() {
		return nil, finding.Errorf("%s: the fields of a Secret are not shown; %s lists the keys",
			t.Name(), finding.Command("kubectl apl values", t.app.Name))
	}
	conceal := t.app.shown
	if isSetting(treediff.At(t.Object.Tree, field)) { // A plain setting is no secret of another app, so no other app is rendered.
		conceal = t.app.masked
	}
	masked, err := conceal(ctx, t.Object)
	if err != nil {
		return nil, err
	}
	if _, err := itempath.Resolve(masked, field); err != nil {
		return nil, fmt.Errorf("%s: %w", t.Name(), err)
	}
	return masked, nil
}

// isSetting reports whether a field's value holds only plain settings, such as 3, true and 512Mi, at any depth. It also
// returns true for a field that does not exist.
func isSetting(value any) bool {
	switch v := value.(type) {
	case map[string]any:
		return isSetting(slices.Collect(maps.Values(v)))
	case []any:
		for _, item := range v {
			if !isSetting(item) {
				return false
			}
		}
		return true
	}
	return !slices.ContainsFunc(mask.Spellings(value), maybeSecret)
}

// maybeSecret reports whether a text is no ordinary setting, or is a number that is long enough for a PIN.
func maybeSecret(text string) bool {
	const shortestPIN = 4
	_, err := strconv.Atoi(text)
	mayBePIN := err == nil && len(text) >= shortestPIN
	return mayBePIN || !mask.Ordinary(text)
}

// suggestMissingKey finds the first key of path that tree lacks, and returns a "did you mean" hint to append to a message. It
// returns "" if no key is missing, or if tree has no similar key there.
func suggestMissingKey(tree map[string]any, path treediff.Path) string {
	for i, step := range path {
		fields, isMap := treediff.At(tree, path[:i]).(map[string]any)
		if isMap && treediff.IsAbsent(treediff.FieldOf(fields, step.Key)) {
			return phrase.Suggest(step.Key, values.Keys(fields, nil))
		}
	}
	return ""
}
