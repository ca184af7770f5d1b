package chart

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/ignore"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Incomplete returns an error naming the dependencies that are not in charts/ and could not be fetched, or nil. An
// incomplete chart does not render, and its values lack the defaults of the missing subcharts.
func (c *Chart) Incomplete() error {
	var names []string
	for _, d := range c.chart.Metadata.Dependencies {
		if !slices.ContainsFunc(c.chart.Dependencies(), named(d.Name)) {
			names = append(names, d.Name)
		}
	}
	if names == nil {
		return nil
	}
	why := cmp.Or(c.missing, errors.New("the dependencies were not fetched"))
	return &IncompleteError{Missing: "the charts/ folder lacks the " + phrase.AllNamed("chart", group.Once(names), len(names)), Cause: why}
}

// IncompleteError says which dependencies a chart lacks, and why they could not be fetched.
type IncompleteError struct {
	Missing string
	Cause   error
}

func (e *IncompleteError) Error() string { return e.Missing + "; " + e.Cause.Error() }

func (e *IncompleteError) Unwrap() error { return e.Cause }

// Caveat returns a reason why Argo CD may not render the dependencies as this Chart has them, or nil.
func (c *Chart) Caveat() error {
	for _, d := range c.chart.Metadata.Dependencies {
		fitting := map[string]bool{}
		for _, sub := range c.chart.Dependencies() {
			if sub.Name() == d.Name && satisfies(sub.Metadata.Version, d.Version) {
				fitting[sub.Metadata.Version] = true
			}
		}
		if len(fitting) > 1 {
			cause := fmt.Errorf("the dependency %q matches several versions in charts/ (%s), and Helm picks one at random",
				cmp.Or(d.Alias, d.Name), strings.Join(slices.Sorted(maps.Keys(fitting)), ", "))
			return finding.WithNext(cause, "narrow its version range")
		}
	}
	return c.caveat
}

func named(name string) func(*chart.Chart) bool {
	return func(c *chart.Chart) bool { return c.Name() == name }
}

// withDependencies makes l.Load fetch the chart's missing dependencies. If err is not nil, it changes nothing.
func (s *Store) withDependencies(ctx context.Context, l *Located, err error) (*Located, error) {
	if err == nil {
		l.build = new(func(c *chart.Chart) error { return s.build(ctx, l, c) })
	}
	return l, err
}

// build does in memory what `helm dependency build` does. Argo CD runs that command when a dependency is missing. All
// dependencies are fetched again, at the versions in Chart.lock if there is one.
func (s *Store) build(ctx context.Context, l *Located, c *chart.Chart) error {
	versions, err := wantedVersions(c)
	if err != nil {
		return err
	}
	// Helm deletes the packages in charts/, and keeps the folders.
	subcharts := slices.DeleteFunc(slices.Clone(c.Dependencies()), func(sub *chart.Chart) bool { return unpackedIn(c, sub) == "" })
	packages := map[string]*chart.Chart{}
	for i, d := range c.Metadata.Dependencies {
		if d.Repository == "" {
			inPlace := func(sub *chart.Chart) bool {
				return unpackedIn(c, sub) == d.Name && satisfies(sub.Metadata.Version, versions[i])
			}
			if !slices.ContainsFunc(subcharts, inPlace) {
				return fmt.Errorf("%[1]s has no repository, so it must be the folder charts/%[1]s at version %s", d.Name, versions[i])
			}
			continue
		}
		sub, err := s.dependency(ctx, l, Source{RepoURL: d.Repository, Chart: d.Name, Revision: versions[i]})
		if err != nil {
			return err
		}
		name := packageName(sub.chart)
		if hidesPackage(l.Dir(), name) {
			return finding.WithNext(fmt.Errorf("%w: .helmignore hides charts/%s", ErrUnfit, name), "remove that pattern")
		}
		packages[name] = sub.chart
	}
	c.SetDependencies(slices.AppendSeq(subcharts, maps.Values(packages))...)
	sortSubcharts(c)
	return nil
}

// hidesPackage reports whether the .helmignore of the chart in dir would hide a package in charts/ from Helm.
func hidesPackage(dir, name string) bool {
	rules, err := ignore.ParseFile(filepath.Join(dir, ignore.HelmIgnore))
	folder, folderErr := os.Stat(dir) // the rules ask only whether a path is a folder
	file, fileErr := os.Stat(filepath.Join(dir, ignore.HelmIgnore))
	return cmp.Or(err, folderErr, fileErr) == nil && (rules.Ignore("charts", folder) || rules.Ignore("charts/"+name, file))
}

// dependency loads one subchart. As in Helm, the subchart's own dependencies are not fetched.
func (s *Store) dependency(ctx context.Context, parent *Located, source Source) (*Chart, error) {
	path, local := strings.CutPrefix(source.RepoURL, "file://")
	if !local {
		found, err := s.LocateDependency(ctx, source)
		if err != nil {
			return nil, err
		}
		return load(found.Dir(), found.origin)
	}
	if filepath.IsAbs(path) || !parent.opened && !filepath.IsLocal(filepath.Join(parent.dir, path)) {
		return nil, fmt.Errorf("dependency %s is outside the chart's repo", source.RepoURL)
	}
	sub, err := load(filepath.Join(parent.Dir(), path), source.RepoURL)
	if err == nil && !satisfies(sub.Version(), source.Revision) {
		err = fmt.Errorf("%w: dependency %s has version %s, not %s", ErrUnfit, source.RepoURL, sub.Version(), source.Revision)
	}
	return sub, err
}

// LocateDependency makes a dependency from a repository or a registry available on disk, as Helm does.
// Locate does what Argo CD does for an Application. The two differ in aliases and in the meaning of oci://.
func (s *Store) LocateDependency(ctx context.Context, source Source) (*Located, error) {
	url, err := s.helm.resolveAlias(source.RepoURL)
	if err != nil {
		return nil, err
	}
	policy := s.trust.WithAlias(source.RepoURL, url)
	source.RepoURL = url
	return s.fetch(ctx, reference{Source: source, byHelm: true, trust: policy})
}
