package validate

import (
	"cmp"
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/filesecrets"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// This file checks the text of the files that are no layers of values: manifests, patches, kustomizations, and what generators read.

// textFile is such a file.
type textFile struct {
	render.File
	// app is the first app that reads the file as YAML, or "".
	app string
	// mayBeInvalid is true unless a render shows that its tool accepts the file.
	mayBeInvalid bool
	// reported holds the lines at which the render of an app fails, or a layer has a mistake.
	reported []int
	// entries holds what generators of Secrets take from the file.
	entries map[render.SecretEntry]bool
}

// checkFiles returns the findings of those files, with their severities. It repeats none of those about layers.
func (v *validator) checkFiles(ctx context.Context, entries []preview.Entry, inLayers []finding.Finding) []finding.Finding {
	files := v.textFiles(entries)
	for _, f := range group.Where(inLayers, func(f finding.Finding) bool { return f.Rule == check.RuleParse }) {
		byName := func(file *textFile, name string) int { return strings.Compare(file.Name, name) }
		if i, isFound := slices.BinarySearchFunc(files, f.File, byName); isFound {
			files[i].reported = append(files[i].reported, f.Line)
		}
	}
	scanned := v.scannedDocuments(ctx, entries)
	found := make([][]finding.Finding, len(files))
	_ = concurrent.Each(ctx, files, func(i int, file *textFile) { // The caller reports an interruption.
		if file.app != "" {
			found[i] = v.mistakesIn(file)
		}
		if !v.isBase {
			found[i] = append(found[i], v.secretsIn(file, scanned)...)
		}
	})
	return slices.Concat(found...)
}

// textFiles returns the files of the selected apps, sorted. For a change, it returns only the changed ones. For the whole of a
// change, it adds those that an app which git does not show may read.
func (v *validator) textFiles(entries []preview.Entry) (sorted []*textFile) {
	files := map[string]*textFile{}
	get := func(name string) *textFile {
		files[name] = cmp.Or(files[name], &textFile{Name: name, entries: map[render.SecretEntry]bool{}})
		return files[name]
	}
	for _, entry := range group.Where(entries, func(e preview.Entry) bool { return e.IsSelected && e.Pair.After != nil }) {
		addFilesOf(entry, get)
	}
	work := v.sides.Work.Tree
	isWholeChange := v.OnlyChanged && len(v.Apps)+len(v.Paths) == 0
	if isWholeChange && !v.OnlyAddOns {
		for name := range changeset.New(v.sides).Deployable() {
			isIgnored := v.Ignored != nil && v.Ignored(name)
			isEnvFile := filesecrets.IsEnvFile(name) && changeset.IsInKustomization(work, name)
			if !isIgnored && (isEnvFile || changeset.IsData(name)) {
				get(name)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if (v.OnlyChanged || v.isBase) && !v.change.Has(name) {
			continue
		}
		if text, err := work.ReadFile(name); err == nil { // It can be deleted, or in another repo.
			files[name].Text = yamltext.AsUTF8(text)
			sorted = append(sorted, files[name])
		}
	}
	return sorted
}

// addFilesOf records the files that an app reads from this repo.
func addFilesOf(entry preview.Entry, get func(name string) *textFile) {
	n := entry.Pair.After
	hasFailed := false
	for _, f := range entry.Findings {
		if f.Rule == result.RuleFailed {
			hasFailed = true
			get(f.File).reported = append(get(f.File).reported, f.Line)
		}
	}
	add := func(name string, mayBeInvalid bool) {
		file := get(name)
		file.app = cmp.Or(file.app, entry.Pair.Name())
		file.mayBeInvalid = file.mayBeInvalid || mayBeInvalid
	}
	if changeset.IsData(n.File) && changeset.TemplatesOf(n.Side.Tree, n.File) == "" {
		add(n.File, false)
	}
	isInThisRepo := func(in *graph.Input) bool { return len(in.Reads.Paths) > 0 }
	for _, in := range group.Where(n.Inputs, isInThisRepo) {
		own := changeset.Paths{}
		own.Add(rendered.FilesOf(n, in)...)
		mayBeInvalid := (hasFailed || !entry.IsChecked) && in.PluginRuns == "" && !in.ReadsAnything
		for name := range own {
			if render.IsKustomization(path.Base(name)) {
				add(name, false)
			}
		}
		for _, file := range slices.Concat(in.Parts, in.Manifests) {
			if own[file.Name] { // Argo CD skips a broken file of a folder unless it looks like a manifest.
				add(file.Name, mayBeInvalid && (in.Parts != nil || changeset.IsManifest(file.Text)))
			}
		}
		for _, secret := range in.SecretData {
			get(secret.File).entries[secret] = true
		}
	}
}

// mistakesIn returns the duplicate keys of a file, and its syntax errors, unless they have been reported.
func (v *validator) mistakesIn(file *textFile) (found []finding.Finding) {
	add := func(mistake *values.Error, severity finding.Severity, next finding.Advice) {
		if !slices.Contains(file.reported, mistake.Line) {
			found = append(found, finding.Finding{
				Rule: check.RuleParse, Severity: cmp.Or(v.severities[check.RuleParse], severity), App: file.app,
				File: file.Name, Line: mistake.Line, Column: mistake.Column, Message: mistake.Message, Next: next,
			})
		}
	}
	invalid, duplicates := file.Mistakes()
	for _, duplicate := range duplicates[:min(len(duplicates), maxMistakes)] {
		duplicate.Message += "; only one of the values is used"
		add(duplicate.Error, check.SeverityOf(values.Warning{LosesValue: duplicate.LosesValue}), "keep only one of them")
	}
	if !file.mayBeInvalid {
		return found
	}
	severity := finding.Warning
	if v.OnlyNew {
		severity = finding.Error
	}
	for _, mistake := range invalid[:min(len(invalid), maxMistakes)] {
		add(mistake, severity, "correct the file; until you do, Argo CD cannot render the app")
	}
	return found
}

// maxMistakes limits the findings of each kind in one file.
const maxMistakes = 20

// documentAtLine names the document of a file that starts at a line. Without a line, it stands for the whole file.
type documentAtLine struct {
	file string
	line int
}

// scannedDocuments returns the files and the Applications whose values Check has scanned.
func (v *validator) scannedDocuments(ctx context.Context, entries []preview.Entry) map[documentAtLine]bool {
	scanned := map[documentAtLine]bool{}
	for _, entry := range group.Where(entries, func(e preview.Entry) bool { return e.IsSelected }) {
		for _, from := range v.index.ChartsOf(entry.Pair) {
			for _, layer := range v.load(ctx, from).LayersWithDefaults() {
				document := documentAtLine{file: layer.File}
				if n := entry.Pair.After; layer.Field != "" && layer.File == n.File {
					document.line = n.Line
				}
				if !layer.IsOpaque && len(layer.Values) > 0 {
					scanned[document] = true
				}
			}
		}
	}
	return scanned
}
