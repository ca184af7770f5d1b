package overrides

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/text/yamlblock"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/stream"
)

// secretChange tells the secrets that a change adds from those that git has already.
type secretChange struct {
	sides *source.Repo
	// paths holds the changed files, sorted.
	paths    []string
	detector *secret.Detector
	versions concurrent.Cache[string, fileVersions]
}

// fileVersions holds a changed file, and the secrets that it had and has gained.
type fileVersions struct {
	// before has single spaces between its words. For a new file, it has all deleted files, since it may be one of them.
	before, after string
	old, added    secret.Texts
}

func spaced(text string) string { return " " + strings.Join(strings.Fields(text), " ") + " " }

// adds reports whether a finding is about a secret that the base lacks in that file.
func (c *secretChange) adds(f finding.Finding) bool {
	if f.Rule != check.RuleSecret || strings.HasPrefix(f.Message, secret.RuleUnscanned) {
		return false
	}
	if c.sides.Commit == "" { // The first commit adds everything.
		return true
	}
	if _, isChanged := slices.BinarySearch(c.paths, f.File); !isChanged {
		return false
	}
	file := c.versions.Get(f.File, func() fileVersions { return c.read(f.File) })
	if f.Line == 0 {
		return len(file.added) > 0
	}
	line, below := yamlblock.At(file.after, f.Line)
	lines := line + "\n" + below
	if strings.Contains(file.before, spaced(lines)) {
		return false
	}
	return file.added.In(lines) || !file.old.In(lines)
}

var (
	// credentialKey matches the keys whose value is mostly the secret itself. One such as secretKey mostly names a Secret's key.
	credentialKey = regexp.MustCompile(`(?i)(pass(word|wd|phrase)?|token|api_?key|client_?secret)("\])?$`)
	// amongReferences matches a key in a map of such names, as secretKeys.password is.
	amongReferences = regexp.MustCompile(`(?i)(ref|keys?)\.[^.]+$`)
)

// genericLeak is the rule of gitleaks that also matches public IDs.
const genericLeak = "secret-gitleaks-generic-api-key"

// isLikely reports whether a secret that git has already deserves a warning in every run. Value files are often copies of a
// chart's, with examples in their comments, and the name of a key alone says little.
func (c *secretChange) isLikely(f finding.Finding) bool {
	switch {
	case strings.Contains(f.Message, ": in a comment: "), strings.HasPrefix(f.Message, genericLeak):
		return false
	case !strings.HasPrefix(f.Message, secret.RuleNamedKey):
		return true
	}
	text, _ := c.sides.Work.Tree.ReadFile(f.File) // The file has been scanned.
	line, _ := yamlblock.At(string(text), f.Line)
	_, value, _ := strings.Cut(line, ": ")
	looksGenerated := len(mask.Tokens(value)) > 0
	isInsideText := strings.Contains(f.Path, "#")
	isCredential := credentialKey.MatchString(f.Path) && !amongReferences.MatchString(f.Path) && !isInsideText
	return looksGenerated || isCredential
}

func (c *secretChange) read(name string) fileVersions {
	earlier := []string{name}
	if !changeset.Has(c.sides.Base.Tree, name) {
		earlier = group.Where(c.paths, func(other string) bool { return changeset.IsData(other) && !changeset.Has(c.sides.Work.Tree, other) })
	}
	var file fileVersions
	for _, other := range earlier {
		text, secrets := c.scan(c.sides.Base, other)
		file.before += spaced(text)
		file.old = append(file.old, secrets...)
	}
	file.after, file.added = c.scan(c.sides.Work, name)
	file.added = slices.DeleteFunc(file.added, func(text string) bool { return slices.Contains(file.old, text) })
	return file
}

// scan returns a file of a side, and the secrets of its documents.
func (c *secretChange) scan(side *source.Side, name string) (text string, secrets secret.Texts) {
	data, _ := side.Tree.ReadFile(name) // What cannot be read has no secrets.
	data = render.AsUTF8(data)
	for _, object := range changeset.DocumentsIn(name, data) {
		secrets = append(secrets, c.detector.Texts(object)...)
	}
	return string(data), secrets
}

// isAcceptedForReader reports whether .apl.yaml accepts a secret of a shared file for one of the file's apps.
func (v *validator) isAcceptedForReader(a App, f finding.Finding) bool {
	if f.Rule != check.RuleSecret {
		return false
	}
	for _, e := range v.Config.Secrets {
		isSameSecret := e.Path == cmp.Or(f.Path, ".") && strings.HasPrefix(f.Message, e.Rule+":")
		for _, layer := range a.stack.Layers {
			if !isSameSecret || layer.File != f.File {
				continue
			}
			readers, _ := a.stack.Readers(layer)
			if slices.ContainsFunc(readers, func(reader *argoapps.App) bool { return reader.ID() == e.App }) {
				return true
			}
		}
	}
	return false
}

// secretsOutsideLayers returns the secrets that the change adds elsewhere than in the checked layers: in a manifest, or in the
// value file of an app that git does not show. It looks only if the run is about the whole of a change.
func (v *validator) secretsOutsideLayers(ctx context.Context, entries []preview.Entry) (found []finding.Finding) {
	if !v.OnlyChanged || len(v.Apps)+len(v.Paths) > 0 {
		return nil
	}
	scanned := v.scannedDocuments(ctx, entries)
	work := v.change.sides.Work.Tree
	isDeployable := changeset.New(v.change.sides).Deployable()
	for _, name := range v.change.paths {
		isIgnored := v.Ignored != nil && v.Ignored(name)
		isEnvFile := envFile.MatchString(name) && changeset.IsInKustomization(work, name)
		isScannable := isEnvFile || (changeset.IsData(name) && isDeployable[name])
		if isIgnored || !isScannable || scanned[documentAtLine{file: name}] {
			continue
		}
		text, _ := work.ReadFile(name) // A deleted file has no documents.
		text = render.AsUTF8(text)
		if isEnvFile {
			text = envAsYAML(text)
		}
		for doc, object := range changeset.DocumentsIn(name, text) {
			if !scanned[documentAtLine{name, doc.First()}] {
				found = append(found, v.secretsOfDocument(name, doc, object)...)
			}
		}
	}
	return group.Where(found, v.change.adds)
}

// envFile matches the usual names of the files that a generator of Kustomize lists under envs.
var envFile = regexp.MustCompile(`(^|[./])(env|properties)$|(^|/)\.env\.`)

// envAsYAML returns the lines NAME=VALUE as a map, on the same lines.
func envAsYAML(text []byte) (converted []byte) {
	for line := range strings.Lines(string(text)) {
		if name, value, isSet := strings.Cut(strings.TrimSpace(line), "="); isSet && !strings.HasPrefix(name, "#") {
			converted = fmt.Appendf(converted, "%s: %s", phrase.JSON(name), phrase.JSON(value))
		}
		converted = append(converted, '\n')
	}
	return converted
}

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
			for _, layer := range v.load(ctx, from).withDefaults() {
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

// secretsOfDocument scans one document. An exception names it like an app, by its namespace and by its own name or its file's.
func (v *validator) secretsOfDocument(file string, doc stream.Document, object map[string]any) []finding.Finding {
	name := cmp.Or(kube.NestedString(object, "metadata", "name"), strings.TrimSuffix(file, path.Ext(file)))
	id := app.ID{Namespace: asLabel(kube.NestedString(object, "metadata", "namespace")), Release: asLabel(name)}
	_, found := v.rules.Checks.Text(id, file, bytes.Clone(doc.Text))
	for i := range found {
		found[i].App = ""
		found[i].Line += doc.Line - 1
	}
	return group.Where(found, func(f finding.Finding) bool { return f.File == file })
}

var notInLabel = regexp.MustCompile(`[^a-z0-9]+`)

// asLabel returns the end of a text in a form that can name a namespace or a release.
func asLabel(text string) string {
	const longest = 53
	label := notInLabel.ReplaceAllString(strings.ToLower(text), "-")
	return cmp.Or(strings.Trim(label[max(len(label)-longest, 0):], "-"), "default")
}
