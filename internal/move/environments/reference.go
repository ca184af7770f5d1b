package environments

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// The fields of a chart reference.
const (
	RepoURL  = "repoURL"
	Path     = "path"
	Chart    = "chart"
	Revision = "targetRevision"
)

// The levels at which a chart field can be set, lowest precedence first.
const (
	levelDefault     = "default"
	levelApp         = "app"
	levelEnvironment = "environment"
)

// Fields lists the fields of a chart reference.
func Fields() []string { return []string{RepoURL, Path, Chart, Revision} }

// Reference is a chart reference, or a part of one. It has only the fields that are set.
type Reference map[string]string

// Source converts the reference for a chart store.
func (r Reference) Source() chart.Source {
	return chart.Source{RepoURL: r[RepoURL], Path: r[Path], Chart: r[Chart], Revision: r[Revision]}
}

// String returns the fields that are set, or "none".
func (r Reference) String() string {
	return cmp.Or(phrase.Join(" ", r[RepoURL], r[Path], r[Chart], r[Revision]), "none")
}

// with returns a copy with a field set. An empty value removes the field.
func (r Reference) with(field, value string) Reference {
	out := Reference{}
	maps.Copy(out, r)
	if out[field] = value; value == "" {
		delete(out, field)
	}
	return out
}

// minus returns the fields of r that are missing or different in the other reference.
func (r Reference) minus(other Reference) Reference {
	out := maps.Clone(r)
	maps.DeleteFunc(out, func(field, value string) bool { return other[field] == value })
	return out
}

// over merges r into a copy of base. If r sets path or chart, both of these fields of base are ignored. If r has a
// different repoURL, all of base is ignored. The templates in config/charts follow the same rule.
func (r Reference) over(base Reference) Reference {
	out := Reference{}
	if r[RepoURL] == "" || r[RepoURL] == base[RepoURL] {
		maps.Copy(out, base)
	}
	if r[Path]+r[Chart] != "" {
		delete(out, Path)
		delete(out, Chart)
	}
	maps.Copy(out, r)
	return out
}

// Origin says where a field of a chart is set.
type Origin struct {
	// Level is `default`, `app` or `environment`.
	Level string `json:"level"`
	// File is the file that sets the field.
	File string `json:"file"`
	// Line is the line that sets the field.
	Line int `json:"line"`
}

// Resolved is a chart, and says where each of its fields is set.
type Resolved struct {
	// Chart has the chart's `repoURL`, `targetRevision`, and either `path` or `chart`.
	Chart Reference `json:"chart"`
	// From maps each field of `chart` to the location that sets the field.
	From map[string]Origin `json:"from"`
}

// Overrides returns the fields that do not come from the default.
func (r Resolved) Overrides() Reference {
	out := maps.Clone(r.Chart)
	maps.DeleteFunc(out, func(field, _ string) bool { return r.From[field].Level == levelDefault })
	return out
}

// place returns the position at which to report a chart's failure, which is the position of the most specific override.
// If several fields are overridden at that level, the revision wins.
func (r Resolved) place() Origin {
	rank := func(o Origin) int { return slices.Index([]string{levelDefault, levelApp, levelEnvironment}, o.Level) }
	origins := []Origin{r.From[Revision], r.From[Path], r.From[Chart]}
	return slices.MaxFunc(origins, func(a, b Origin) int { return rank(a) - rank(b) })
}

// block is the position of a chart block in a file, and the chart that it resolves to. The block need not exist yet.
type block struct {
	node
	own Reference
	Resolved
}

const referenceForm = "write {repoURL: URL, path: DIR or chart: NAME, targetRevision: VERSION}"

// readBlock reads the chart block at n, and resolves it against base.
func readBlock(n node, level string, base Resolved) *block {
	b := &block{node: n, own: Reference{}}
	for _, key := range slices.Sorted(maps.Keys(n.mapping(referenceForm))) {
		if !slices.Contains(Fields(), key) {
			n.child(key).fail("unknown key"+phrase.Suggest(key, Fields()), referenceForm)
		} else {
			b.own = b.own.with(key, n.child(key).text())
		}
	}
	if dir := b.own[Path]; dir != "" && !filepath.IsLocal(dir) {
		n.child(Path).fail("the path leaves its repo", "write it from the repo's root, such as charts/web")
	}
	if url := b.own[RepoURL]; url != argocd.RedactURL(url) {
		b.own[RepoURL] = argocd.RedactURL(url)
		n.child(RepoURL).failCredentials()
	}
	b.Chart, b.From = b.own.over(base.Chart), map[string]Origin{}
	for field := range b.Chart {
		if b.From[field] = base.From[field]; b.own[field] != "" {
			line, _ := n.file.doc.Position(n.path.Key(field))
			b.From[field] = Origin{Level: level, File: n.file.doc.Name, Line: line}
		}
	}
	whole := b.Chart[RepoURL] != "" && b.Chart[Path]+b.Chart[Chart] != "" && b.Chart[Revision] != ""
	switch {
	case b.own[Path] != "" && b.own[Chart] != "":
		n.child(Chart).fail("both path and chart are set", "keep path for a git repo, or chart for a Helm or OCI registry")
	case !whole && level == levelDefault:
		n.fail("the default needs repoURL, path or chart, and targetRevision", referenceForm)
	case !whole && b.own[RepoURL] != "":
		n.child(RepoURL).fail("another repoURL inherits nothing: it needs path or chart, and targetRevision", referenceForm)
	}
	return b
}
