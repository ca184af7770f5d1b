package chart

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/trust"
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
	why := cmp.Or(c.missing, errors.New("run helm dependency build"))
	return fmt.Errorf("charts/ is missing %s; %w", strings.Join(names, ", "), why)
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
	kept, fetched := slices.Clone(c.Dependencies()), []*chart.Chart{}
	for _, d := range c.Metadata.Dependencies {
		if d.Repository == "" {
			continue
		}
		source := Source{RepoURL: d.Repository, Chart: d.Name, Revision: d.Version}
		if c.Lock != nil {
			i := slices.IndexFunc(c.Lock.Dependencies, func(locked *chart.Dependency) bool {
				return locked != nil && locked.Name == d.Name && satisfies(locked.Version, d.Version)
			})
			if i < 0 {
				return errors.New("the lock file is out of sync with the dependencies; run helm dependency update")
			}
			source.Revision = c.Lock.Dependencies[i].Version
		}
		sub, err := s.dependency(ctx, l, source)
		if err != nil {
			return fmt.Errorf("%w; run helm dependency build", err)
		}
		kept = slices.DeleteFunc(kept, named(d.Name))
		if !slices.ContainsFunc(fetched, func(c *chart.Chart) bool { return (&Chart{chart: c}).Name() == sub.Name() }) {
			fetched = append(fetched, sub.chart)
		}
	}
	c.SetDependencies(append(kept, fetched...)...)
	return nil
}

// dependency loads one subchart. As in Helm, the subchart's own dependencies are not fetched.
func (s *Store) dependency(ctx context.Context, parent *Located, source Source) (*Chart, error) {
	path, local := strings.CutPrefix(source.RepoURL, "file://")
	if !local {
		url, err := s.helm.resolveAlias(source.RepoURL)
		if err != nil {
			return nil, err
		}
		if outer := ctx; trust.Limited(ctx) && trust.Allows(ctx, source.RepoURL) { // trust in an alias covers its URL
			ctx = trust.Only(ctx, func(other string) bool { return other == url || trust.Allows(outer, other) })
		}
		source.RepoURL = url
		found, err := s.fetch(ctx, source)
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
		err = fmt.Errorf("dependency %s has version %s, not %s", source.RepoURL, sub.Version(), source.Revision)
	}
	return sub, err
}
