// Package validate checks the apps of an Argo CD repository that is no values repo, and the add-ons of a values repo: their
// objects, and the files that they read.
package validate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/baseline"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Input says what Run checks, and how.
type Input struct {
	preview.Request
	preview.Selection
	// Config is .apl.yaml.
	Config *config.Config
	// OnlyNew sets the findings apart that the base has too, as a pre-commit hook has to. An added secret is then an error.
	OnlyNew bool

	// isBase is true in the check of the base. It reads the text of only the changed files, and does not scan them for secrets.
	isBase bool
}

// Result holds the findings of Run, and what it has checked.
type Result struct {
	check.Result
	// Old holds the errors and warnings that OnlyNew has taken out of the findings.
	Old []finding.Finding
	// Unchecked counts the apps that could not be rendered here, and Others those that a check of the whole repo has not looked at.
	Unchecked, Others int
}

// validator checks the layers of the apps whose objects the preview has checked. It is safe for concurrent use.
type validator struct {
	Input
	index *argoapps.Index
	// rules has no severities of .apl.yaml, because a finding can still get another rule id.
	rules appedit.Rules
	// unexcepted finds the secrets that .apl.yaml accepts too.
	unexcepted *check.Custom
	severities config.Severities
	checker    cause.Checker
	sides      *source.Repo
	change     *baseline.Change
	apps       concurrent.Cache[*argoapps.App, *checkedApp]
}

// checkedApp is an app with what the check of another app can ask about it. It has no chart if that does not load, and no
// layers if its values do not parse.
type checkedApp struct {
	appedit.App
	// undefined returns the keys that the chart does not define, and dead those of them that no render needs.
	undefined, dead func() []finding.Finding
	// objects holds the results of objectsOf, with and without CRDs.
	objects concurrent.Cache[bool, []manifest.Object]
}

// Run checks the selected apps of an Argo CD repository that is no values repo: their objects as the preview does, and
// their layers as an edit does. The findings have the severities of .apl.yaml.
func Run(ctx context.Context, sides *source.Repo, request Input) (*Result, error) {
	change := changeOf(sides, request)
	validation, err := validateWorkTree(ctx, sides, change, request)
	if err != nil || sides.Commit == "" {
		return validation, err
	}
	inBase := func(apps []string) []finding.Finding { return findingsOfBase(ctx, sides, change, request, apps) }
	if !request.OnlyNew {
		raiseNewMaps(validation, change, request, inBase)
		return validation, ctx.Err()
	}
	// A finding without an app is about the change itself: a secret that it adds to a manifest, or a changed file that no app reads.
	ofChange := group.Where(validation.Findings, func(f finding.Finding) bool { return f.App == "" })
	ofApps := group.Where(validation.Findings, func(f finding.Finding) bool { return f.App != "" })
	added, old := change.Split(ofApps, inBase)
	validation.Findings = slices.Concat(ofChange, added)
	validation.Old = old
	return validation, ctx.Err()
}

// raiseNewMaps turns the warning for a map that a template prints as text into an error, if a change brings it. With OnlyNew, the hook
// and the CI check get that finding from the preview of the change, where it can be accepted.
func raiseNewMaps(validation *Result, change *baseline.Change, request Input, inBase func(apps []string) []finding.Finding) {
	isMap := func(f finding.Finding) bool { return f.Rule == syncrisk.RuleGoMap }
	hasOwnSeverity := config.SeveritiesOf(request.Config)[syncrisk.RuleGoMap] != ""
	if !request.OnlyChanged || hasOwnSeverity || !slices.ContainsFunc(validation.Findings, isMap) {
		return
	}
	added, old := change.Split(group.Where(validation.Findings, isMap), inBase)
	added = config.Severities{syncrisk.RuleGoMap: finding.Error}.Apply(added)
	validation.Findings = slices.Concat(slices.DeleteFunc(validation.Findings, isMap), added, old)
}

func changeOf(sides *source.Repo, request Input) *baseline.Change {
	var base baseline.Read
	if sides.Commit != "" {
		base = sides.Base.Tree.ReadFile
	}
	return baseline.New(base, sides.Work.Tree.ReadFile, sides.Changed(), request.Detector)
}

// findingsOfBase checks some apps in the base. If that fails, as in a base without apps, no finding is known to be old.
func findingsOfBase(ctx context.Context, sides *source.Repo, change *baseline.Change, request Input, apps []string) []finding.Finding {
	base, err := sides.OpenBase(ctx)
	if err != nil {
		return nil
	}
	defer base.Close()
	request.isBase = true
	request.Apps = nil
	request.Selection = preview.Selection{Names: apps, MayLackCharts: request.MayLackCharts}
	validation, err := validateWorkTree(ctx, base, change, request)
	if err != nil {
		return nil
	}
	return validation.Findings
}

func validateWorkTree(ctx context.Context, sides *source.Repo, change *baseline.Change, request Input) (*Result, error) {
	previewed, err := preview.Validate(ctx, sides, request.Request, request.Selection)
	if err != nil {
		return nil, err
	}
	defer previewed.Close()
	request.Request = request.WithArgoCD(previewed.ArgoCD)
	v := newValidator(sides, change, previewed, request)
	found := make([][]finding.Finding, len(previewed.Entries))
	inLayers := make([][]finding.Finding, len(previewed.Entries))
	err = concurrent.EachReporting(ctx, request.Progress, "checking values", previewed.Entries, func(i int, entry preview.Entry) {
		found[i], inLayers[i] = v.checkEntry(ctx, entry)
	})
	if err != nil {
		return nil, err
	}
	added := oncePerPlace(inLayers)
	for i, f := range added {
		added[i].Severity = v.severityOf(f)
	}
	added = append(added, v.checkFiles(ctx, previewed.Entries, added)...)
	isOn := func(f finding.Finding) bool { return f.Severity != config.Off }
	findings := group.Where(slices.Concat(slices.Concat(found...), added), isOn)
	checked := check.Result{Findings: findings, Checked: previewed.Checked, Rendered: len(previewed.Checked), Objects: previewed.Objects}
	return &Result{Result: checked, Unchecked: previewed.Unchecked, Others: previewed.Others}, ctx.Err()
}

func newValidator(sides *source.Repo, change *baseline.Change, previewed *preview.Validation, request Input) *validator {
	settings := *request.Config
	settings.Helm = request.Helm
	settings.Rules = nil
	known := request.Cluster
	return &validator{
		Input: request, index: argoapps.Of(previewed.Apps, request.Request),
		rules: appedit.NewRules(&settings, request.Schemas, nil), severities: config.SeveritiesOf(request.Config),
		unexcepted: appedit.NewRules(&config.Config{Helm: request.Helm}, request.Schemas, nil).Checks,
		checker:    cause.Checker{Server: known.Server(request.Server, true), Cluster: known, Definitions: previewed.Definitions, KubeVersion: known.KubeVersion},
		sides:      sides,
		change:     change,
	}
}

// load returns as much of an app as loads. The preview has reported why the rest does not.
func (v *validator) load(ctx context.Context, from *argoapps.App) *checkedApp {
	return v.apps.Get(from, func() *checkedApp {
		a, err := appedit.App{Cluster: v.Cluster, Rules: v.rules}.LoadedFrom(from)
		if err != nil {
			if stack, err := from.LoadValues(); err == nil {
				a = a.WithStack(stack)
			}
		}
		checked := &checkedApp{App: a}
		checked.undefined = sync.OnceValue(func() []finding.Finding { return suspectKeys(a) })
		checked.dead = sync.OnceValue(func() []finding.Finding { return deadKeys(ctx, a, checked.undefined()) })
		return checked
	})
}

// checkEntry returns the preview's findings about an Application, each at its cause and with its severity. It also returns the
// findings about its layers.
func (v *validator) checkEntry(ctx context.Context, entry preview.Entry) (found, inLayers []finding.Finding) {
	failure := slices.IndexFunc(entry.Findings, func(f preview.Finding) bool { return f.Rule == result.RuleFailed })
	var causes []finding.Finding
	for _, from := range v.index.ChartsOf(entry.Pair) {
		a := v.load(ctx, from)
		own := slices.DeleteFunc(checkLayers(ctx, a.App, entry), func(f finding.Finding) bool { return v.isAcceptedForReader(a.App, f) })
		isViolation := func(f finding.Finding) bool { return f.Rule == check.RuleSchema }
		switch {
		case failure >= 0:
			for _, f := range causesOfFailure(ctx, a.App, entry.Findings[failure].Finding, group.Where(own, isViolation)) {
				causes = append(causes, v.inParent(ctx, a.App, f))
			}
		case entry.IsChecked && a.Chart != nil:
			v.placeAtKeys(ctx, a.App, entry)
			own = append(own, v.keysWithoutEffect(ctx, a)...)
		}
		if v.Helm == helmversion.Both && entry.IsChecked {
			own = append(own, v.helmDifferences(ctx, a.App, entry)...)
		}
		for _, f := range own {
			if f.Rule == check.RuleParse && (failure >= 0 || a.Layers == nil) { // The preview has the error of values that do not parse.
				f.Severity = finding.Warning
			}
			if entry.IsSelected && !isViolation(f) {
				inLayers = append(inLayers, v.inParent(ctx, a.App, f))
			}
		}
	}
	for i, f := range entry.Findings {
		if i != failure || causes == nil {
			found = append(found, f.Finding)
		}
	}
	found = v.severities.Apply(found)
	for _, f := range masked(causes, entry.Hide) { // The released rule id stays, and an entry for the cause covers it.
		f.Severity = cmp.Or(v.severities[result.RuleFailed], v.severities[f.Rule], finding.Error)
		f.Rule = result.RuleFailed
		f.App = entry.Findings[failure].App
		found = append(found, f)
	}
	return found, masked(inLayers, entry.Hide)
}

// helmDifferences returns a finding for each key with which Helm 3 and Helm 4 render other objects.
func (v *validator) helmDifferences(ctx context.Context, a appedit.App, entry preview.Entry) []finding.Finding {
	var files []helmtemplate.ValuesFile
	for _, layer := range a.Layers {
		text := layer.Text
		if layer.Document != nil && (text == nil || layer.IsOpaque) {
			text, _ = values.Marshal(layer.Values) // These values were parsed from YAML.
		}
		files = append(files, helmtemplate.ValuesFile{Name: layer.File, Text: text})
	}
	found := a.Release().HelmDifferences(ctx, finding.Finding{App: a.Name}, files, v.Detector)
	for i, f := range found {
		layer, key := a.LayerOf(appedit.KeyIn(f))
		f.File, f.Line, f.Column = entry.Pair.After.File, entry.Pair.After.Line, 0
		if key != nil {
			f.File = layer.File
			f.Line, f.Column = layer.Position(key)
		}
		found[i] = f
	}
	return found
}

// checkLayers returns the findings of Check that are about the user's values, and the notes about their types.
func checkLayers(ctx context.Context, a appedit.App, entry preview.Entry) []finding.Finding {
	if !entry.IsChecked { // The chart may load, but with other values than the real ones.
		a.Chart = nil
	}
	found := appedit.Check(ctx, a)
	if a.Chart != nil {
		found = append(found, a.Locate(a.Checks.Notes(a.Source, a.Chart, a.ID, a.Custom(), leafKeys(a)))...)
	}
	isAboutChart := func(f finding.Finding) bool { return strings.HasPrefix(f.Rule, "schema-") } // The preview reports an unusable schema.
	return slices.DeleteFunc(found, isAboutChart)
}

// leafKeys returns the keys of all the user's values.
func leafKeys(a appedit.App) (keys []values.Path) {
	for _, leaf := range values.Leaves(a.Custom().Values, nil) {
		if len(leaf.Path) > 0 {
			keys = append(keys, leaf.Path)
		}
	}
	return keys
}

// masked hides the secrets that only a render shows. A finding about a secret stays, since its advice has to match the key.
func masked(found []finding.Finding, hide func(string) string) []finding.Finding {
	for i := range found {
		if f := &found[i]; f.Rule != check.RuleSecret {
			f.Path = hide(f.Path)
			f.Message = hide(f.Message)
			f.Next = f.Next.Map(hide)
		}
	}
	return found
}

// oncePerPlace keeps the first finding about each line of a file that several apps read.
func oncePerPlace(byApp [][]finding.Finding) (kept []finding.Finding) {
	place := func(f finding.Finding) string {
		if f.Column > 0 { // A parent chart has the same value under another key.
			f.Path = ""
		}
		return fmt.Sprintln(f.Rule, f.Place(), f.Path, f.Message)
	}
	for _, same := range group.By(slices.Concat(byApp...), place) {
		kept = append(kept, same[0])
	}
	return kept
}

// severityOf returns the severity of a finding about a layer. Repositories that have passed without these checks keep
// their exit code, so it is an error only if .apl.yaml says so, for a secret that a change adds, and for a lost value.
func (v *validator) severityOf(f finding.Finding) finding.Severity {
	isAccepted := f.File == layout.ConfigFile
	switch {
	case f.Rule == check.RuleSecret && !isAccepted:
		return v.severityOfSecret(f, v.change.AddsSecret(f), v.isLikely(f))
	case v.severities[f.Rule] != "" && !isAccepted:
		return v.severities[f.Rule]
	case f.Severity == finding.Info, f.Rule == check.RuleParse:
		return f.Severity
	}
	return finding.Warning
}

func (v *validator) severityOfSecret(f finding.Finding, isAdded, isLikely bool) finding.Severity {
	switch {
	case v.severities[f.Rule] != "":
		return v.severities[f.Rule]
	case f.Severity == finding.Info, isAdded && v.OnlyNew:
		return f.Severity
	case isAdded, isLikely:
		return finding.Warning
	}
	return finding.Info
}
