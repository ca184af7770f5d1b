// Package appdiff compares the objects of two apps, for diff --against. It pairs them as a promotion pairs workloads, and leaves out
// the differences that only follow from their names, namespaces and hashes.
package appdiff

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Comparison lists the differences between two apps. It identifies an object as `kind/name`, without the hash suffix that
// Kustomize adds.
//
// Secrets are masked.
type Comparison struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `AppComparison`.
	Kind string `json:"kind"`
	// App is the name of the first app.
	App string `json:"app"`
	// Against is the name of the other app, which you passed to `--against`.
	Against string `json:"against"`
	// Paired is the number of objects that both apps have.
	Paired int `json:"paired"`
	// Differences lists the fields that differ, sorted by topic.
	Differences []Difference `json:"differences"`
	// OnlyInApp lists the objects that only the first app has.
	OnlyInApp []string `json:"onlyInApp,omitempty"`
	// OnlyInOther lists the objects that only the other app has.
	OnlyInOther []string `json:"onlyInOther,omitempty"`
	// Random is the number of fields that were not compared, because they differ each time the apps are rendered.
	Random int `json:"random,omitempty"`
	// Renamed lists the namespaces and names that differ between the apps, but that the comparison treats as equal.
	Renamed []Rename `json:"renamed,omitempty"`
	// Caveats lists what the plugin had to assume to render the apps, because the information is not in git.
	Caveats []string `json:"caveats,omitempty"`
}

// Rename is a pair of names that the comparison treats as equal.
type Rename struct {
	// App is the name in the first app, as `kind/name`.
	App string `json:"app"`
	// Other is the corresponding name in the other app.
	Other string `json:"other"`
}

// Differs reports whether a field differs, or an object has no partner.
func (c *Comparison) Differs() bool {
	return len(c.Differences)+len(c.OnlyInApp)+len(c.OnlyInOther) > 0
}

// Run renders and compares two apps. Each name can be APP@REV. It returns an error if an app does not render.
func Run(ctx context.Context, apps *preview.Apps, name, otherName string) (*Comparison, error) {
	app, err := apps.OneAtRevision(ctx, name)
	if err != nil {
		return nil, err
	}
	other, err := apps.OneAtRevision(ctx, otherName)
	if err != nil {
		return nil, fmt.Errorf("--against: %w", err)
	}
	if app.Pair == other.Pair {
		return nil, fmt.Errorf("both names refer to %s; name two apps, or add a commit, as in %s@HEAD~1", app.Name(), app.Name())
	}
	if err := cmp.Or(checkBranch(ctx, app, other), checkBranch(ctx, other, app)); err != nil {
		return nil, err
	}
	exported, err := preview.Export(ctx, output.Trees, app, other)
	if err != nil {
		return nil, err
	}
	own, err := newSide(app, exported[0], exported[1])
	if err != nil {
		return nil, err
	}
	others, err := newSide(other, exported[1], exported[0])
	if err != nil {
		return nil, err
	}
	return compare(own, others), nil
}

// checkBranch returns an error if the files that show another app do not show this one, since it follows another branch.
func checkBranch(ctx context.Context, app, other preview.NamedApp) error {
	branch := app.BranchApartFrom(ctx, other.Pair)
	if branch == "" || app.Commit != "" {
		return nil
	}
	return fmt.Errorf("the app %q deploys from the branch %q, and not from your work tree; to use that branch, name the app as %s", app.Name(), branch, app.NameOnBranch(ctx, branch))
}

// compare returns what differs between two rendered apps.
func compare(app, other side) *Comparison {
	p := pairObjects(app, other)
	c := &Comparison{
		APIVersion: finding.APIVersion, Kind: "AppComparison", App: app.title, Against: other.title,
		Paired: len(p.pairs) + app.sameDefinitions, Differences: []Difference{},
		OnlyInApp: titlesOf(p.onlyInApp), OnlyInOther: titlesOf(p.onlyInOther), Caveats: slices.Concat(app.caveats, other.caveats),
	}
	names := newRenames(app, other, p)
	for _, pair := range p.pairs {
		c.Differences = append(c.Differences, differencesOf(pair, names)...)
		c.Random += len(group.Where(pair.app.standIns, func(path string) bool { return slices.Contains(pair.other.standIns, path) }))
	}
	slices.SortStableFunc(c.Differences, func(a, b Difference) int { return a.Topic.rank() - b.Topic.rank() })
	c.Renamed = p.renamed()
	return c
}

func titlesOf(objects []*object) (titles []string) {
	for _, o := range objects {
		titles = append(titles, o.title())
	}
	return titles
}
