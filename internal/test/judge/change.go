// Package judge generates changes to small Argo CD repositories, and compares a report of "diff --base" with what a real
// Argo CD did. It shares no code with the preview. TestJudge in internal/test/e2e runs the cluster.
package judge

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
)

const (
	// Label is on every object of a change. Its value is the change's name.
	Label = "judge"
	// OtherBranch holds an older state of the repository, and never moves.
	OtherBranch = "production"
	// ForeignSuffix turns the URL of a repository into that of another one, which the preview has no clone of.
	ForeignSuffix = "-foreign"
)

// Files holds the content of a commit, by path.
type Files map[string]string

// Change is a repository before and after a merge into main.
type Change struct {
	Name  string   // the prefix of its Applications and namespaces
	Edits []string // the kinds of edit
	URL   string

	Before, After, Other Files

	// Root is the Application that an administrator applies. PassRoot is true if the preview gets it with -f.
	Root     string
	PassRoot bool
	// Registry is the Application that applies the cluster Secrets, if there are any. The administrator applies it too.
	Registry string `json:",omitempty"`
	// Clusters holds the cluster Secrets of the base, if the preview gets them with -f.
	Clusters string `json:",omitempty"`
	// First names an Application that gives something away. It is refreshed before the one that takes it, because that
	// order loses most.
	First string `json:",omitempty"`
	// Fixed is true for a change of the fixed list. Argo CD must then delete exactly the objects in Lost.
	Fixed bool     `json:",omitempty"`
	Lost  []string `json:",omitempty"`
}

// Namespaces returns the namespaces that must exist before the root is applied.
func (c *Change) Namespaces() []string { return []string{c.Name, c.Name + "-b"} }

// RegistryName returns the name of the Application in Registry.
func (c *Change) RegistryName() string { return c.Name + "-registry" }

// IsFirst reports whether an Application is the one that First names. A kustomization can have added to its name.
func (c *Change) IsFirst(name string) bool {
	return c.First != "" && strings.Contains("-"+name+"-", "-"+c.First+"-")
}

// rootIsKnown reports whether the preview can find the root.
func (c *Change) rootIsKnown() bool {
	return c.PassRoot || slices.ContainsFunc(sortedKeys(c.Before), func(name string) bool { return strings.HasSuffix(name, "/"+rootFile) })
}

// ChangedFiles returns the sorted paths that the change adds, edits or removes.
func (c *Change) ChangedFiles() []string {
	return slices.DeleteFunc(sortedKeys(c.Before, c.After), func(path string) bool { return c.Before[path] == c.After[path] })
}

// SeedName returns the name of the change that is generated from a seed.
func SeedName(seed uint64) string { return fmt.Sprintf("seed%d", seed) }

// New returns the change of a name from SeedName or FixedNames, for a repository at url.
func New(name, url string) (*Change, error) {
	for _, f := range fixedChanges() {
		if f.name == name {
			return f.change(url), nil
		}
	}
	var seed uint64
	if _, err := fmt.Sscanf(name, "seed%d", &seed); err != nil || SeedName(seed) != name {
		return nil, fmt.Errorf("no change is named %q; name a seed, such as seed7, or one of %s", name, strings.Join(FixedNames(), ", "))
	}
	return generate(seed, url), nil
}

// stagedEvery is how often a seed is for a staged edit. It shares no factor with the number of the other edits, so that
// each of those still gets its turn.
const stagedEvery = 3

// generate takes the kinds of edit in turn, so that consecutive seeds cover them all. It draws repositories until one
// has what the edit needs.
func generate(seed uint64, url string) *Change {
	random := rand.New(rand.NewPCG(seed, 0))
	if staged := stagedEdits(); seed%stagedEvery == 0 {
		return generateStaged(newRepo(SeedName(seed), url, random), staged[seed/stagedEvery%uint64(len(staged))])
	}
	all := edits()
	first := all[seed%uint64(len(all))]
	for {
		r := newRepo(SeedName(seed), url, random)
		r.populate()
		c := r.begin()
		if !first.apply(r) || maps.Equal(c.Before, r.files()) {
			continue
		}
		c.Edits = []string{first.name}
		second := pick(r, all)
		if !first.alone && !second.alone && r.chance(30) && second.apply(r) {
			c.Edits = append(c.Edits, second.name)
		}
		c.After = r.files()
		c.First = r.first
		if len(c.ChangedFiles()) > 0 {
			r.addRegistry(c)
			return c
		}
	}
}

// begin returns a change whose base is the present state of the repository.
func (r *repo) begin() *Change {
	c := &Change{Name: r.name, URL: r.url, Before: r.files(), Other: Files{}, Root: toYAML(r.root.manifest(r)), PassRoot: r.passRoot}
	for path, content := range c.Before {
		c.Other[path] = strings.ReplaceAll(content, firstValue, "rev-0")
	}
	return c
}

func sortedKeys[M ~map[K]V, K ~string, V any](all ...M) []K {
	var keys []K
	for _, m := range all {
		keys = slices.AppendSeq(keys, maps.Keys(m))
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}
