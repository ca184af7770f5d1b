package argocd

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
)

// resolver resolves the helm.valueFiles entries of one source. Its methods return a reason if Argo CD rejects an entry
// or if the result depends on the Argo CD version.
type resolver struct {
	*liveBuilder
	chart       Source
	multiSource bool // true if the chart source is in spec.sources
	sources     []Source
	environment BuildEnvironment
	seen        map[string]string // maps a file's repo and path to the entry that names it
	referred    []Source
}

// resolve returns the file that an entry names.
func (r *resolver) resolve(at, raw string) (file ValueFile, reason string) {
	file = ValueFile{At: at, Source: r.chart}
	name, base := raw, r.chart.Path
	if r.chart.Chart != "" && !r.chart.oci() {
		base = "" // an archive holds the chart at its root
	}
	if r.multiSource && strings.HasPrefix(raw, "$") {
		ref, rest, _ := strings.Cut(raw[1:], "/")
		if file.Source, reason = r.refer(ref); reason != "" {
			return file, reason
		}
		name, base = "/"+rest, ""
	}
	name, reason = r.expand(at, name)
	if reason != "" {
		return file, reason
	}
	u, err := url.Parse(name)
	switch {
	case err != nil:
		return file, "invalid value file name"
	case u.Scheme != "":
		return file, "the value file is a remote URL outside the Application's sources"
	}
	file.Path = ValueFilePath(base, name)
	switch p := file.Path; {
	case p == "." || raw == "":
		return file, "the entry is a folder, which Argo CD rejects"
	case p == "..", strings.HasPrefix(p, "../"), strings.HasPrefix(p, "/"):
		return file, "the value file is outside its repo, which Argo CD rejects"
	case strings.ContainsAny(p, "*?["):
		return file, "the entry is a glob pattern, whose expansion depends on the Argo CD version"
	case strings.ContainsAny(p, ",\"\r\n"):
		return file, "the value file name has a comma, quote or line break, which Helm splits on"
	}
	return file, r.checkDuplicate(file)
}

// expand substitutes the variables in a file name as Argo CD does.
func (r *resolver) expand(at, name string) (out, reason string) {
	done := r.environment.Substitute(name)
	switch {
	case done.Changing:
		return "", "the value file name uses the synced revision, which changes with every commit"
	case done.Unknown:
		r.warn(RuleSubstitution, at, "the value file name has a $ that Argo CD expands to nothing; using the result", "")
	}
	return done.Text, ""
}

// refer returns the source with the given ref, or the reason why Argo CD rejects the ref. It applies only to
// spec.sources: with spec.source, Argo CD expands $ref as a variable.
func (r *resolver) refer(ref string) (source Source, reason string) {
	var found []Source
	for _, s := range r.sources {
		if s.Ref == ref {
			found = append(found, s)
		}
	}
	switch {
	case !ValidRef(ref) || len(found) == 0:
		return Source{}, "no source has the entry's ref; Argo CD rejects it or reads the chart's repo"
	case len(found) > 1:
		return Source{}, fmt.Sprintf("several sources have the ref %q, which Argo CD rejects", ref)
	}
	source = found[0]
	if source.Chart != "" || source.oci() {
		return Source{}, fmt.Sprintf("the source with ref %q is not a git repo, which Argo CD rejects", ref)
	}
	for _, other := range append(slices.Clone(r.referred), r.chart) {
		if other.Chart != "" || other.oci() || !sameRepo(other.RepoURL, source.RepoURL) {
			continue
		}
		if !other.SameRevision(source) {
			return Source{}, fmt.Sprintf("%s and %s use two revisions of one repo, which Argo CD rejects for value files", other.At, source.At)
		}
	}
	r.referred = append(r.referred, source)
	if r.chart.Chart == "" && !r.chart.oci() && sameRepo(r.chart.RepoURL, source.RepoURL) {
		return r.chart, ""
	}
	return source, ""
}

// checkDuplicate returns a reason if an earlier entry names the same file.
func (r *resolver) checkDuplicate(file ValueFile) (reason string) {
	key := normalURL(file.Source.RepoURL) + " " + file.Path
	if other, twice := r.seen[key]; twice {
		return "the entry duplicates " + other + "; precedence depends on the Argo CD version"
	}
	r.seen[key] = file.At
	return ""
}
