package assume

import (
	"cmp"
	"context"
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/gobwas/glob"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// guess is an Application that is not in git, and that is assumed to apply a folder.
type guess struct {
	dir string
	// what names the folder in the assumption, as in `the chart in "apps" with its default values`.
	what string
	// valueFile is the value file of a chart, from its folder, or "".
	valueFile string
	// isEnvironment is true if the Application only exists on a side that has the value file.
	isEnvironment bool
	// isFolder is true if the folder is neither a chart nor a kustomization.
	isFolder, isKustomization bool
	// variables holds the external variables of the folder's Jsonnet files. Each gets a placeholder.
	variables []string
	// files holds the files that it is meant to account for.
	files []string

	// set is the set whose unknown apps the guess stands for, or nil. The guess then has a manifest, with the paths of its fit.
	set      *graph.Pair
	manifest object
	fit      fit
	variant  string
	// cannotRender says why the guess has no source, or is nil.
	cannotRender error
	// alsoReads holds the files that the real Application probably reads.
	alsoReads []string
	// isUnlisted is true if the guess only counts as a reader, as when a known app has its folder on another branch.
	isUnlisted bool
	// lacksChart is true for a value file that no chart is known to take. It is not listed as an app, but a search shows its error.
	lacksChart bool

	before, after *graph.Node
	// failed is why the guess is of no use, once isTried is set.
	failed  error
	isTried bool
	// failsInWorkTree is true if Argo CD could not render the guess after the change.
	failsInWorkTree bool
	// pair is set once the guess is on a map, and pairs once it is loaded there. pairs also has all that the guess owns.
	pair  *graph.Pair
	pairs []*graph.Pair
}

// folderName names a folder of the repository in a sentence.
func folderName(dir string) string {
	if dir == "." {
		return "the top folder"
	}
	return phrase.Quote(dir)
}

// notInName matches what a release name cannot have.
var notInName = regexp.MustCompile(`[^a-z0-9]+`)

// releaseName returns a name for the release of a folder that Helm takes.
func releaseName(dir string) string {
	const longest = 40
	name := notInName.ReplaceAllString(strings.ToLower(path.Base(dir)), "-")
	return cmp.Or(strings.Trim(name[:min(len(name), longest)], "-"), "release")
}

// declare returns the Application. It prunes all that it can, so that the report shows the worst case.
func (g *guess) declare(namespace string) *graph.Declaration {
	src := object{"repoURL": source.Here, "path": g.dir}
	if g.isFolder {
		var standIns []any
		for _, name := range g.variables {
			standIns = append(standIns, object{"name": name, "value": releaseName(name)})
		}
		src["directory"] = object{"include": includePattern(g.files), "jsonnet": object{"extVars": standIns}}
	}
	if g.valueFile != "" {
		src["helm"] = object{"valueFiles": []any{g.valueFile}, "ignoreMissingValueFiles": true}
	}
	d := graph.Declare(object{
		"apiVersion": argocd.APIVersion, "kind": argocd.Kind, "metadata": object{"name": releaseName(g.dir)},
		"spec": object{
			"project": "default", "source": src,
			"destination": object{"name": argocd.InClusterName, "namespace": namespace},
			"syncPolicy":  object{"automated": object{"prune": true, "allowEmpty": true}},
		},
	}, g.dir, 0)
	d.Name = path.Join(g.dir, g.valueFile)
	d.Guessed = true
	if g.isEnvironment { // The file distinguishes the apps of one name in a report.
		d.File = d.Name
	}
	return d
}

// includePattern returns the directory.include for some changed files. It leaves out the other files of the folder,
// which change nothing and need not render. Any Jsonnet file can import a library.
func includePattern(files []string) string {
	var patterns []string
	for _, name := range files {
		if path.Ext(name) == ".libsonnet" {
			patterns = append(patterns, "*.jsonnet")
			continue
		}
		patterns = append(patterns, strings.ReplaceAll(glob.QuoteMeta(path.Base(name)), ",", `\,`))
	}
	return "{" + strings.Join(patterns, ",") + "}"
}

// placeOnDemand gives the guess the nodes that it has on a map.
func (g *guess) placeOnDemand(r guesser) {
	d := g.declare(defaultNamespace)
	if g.manifest != nil {
		d = graph.Declare(g.manifest, "", 0)
	}
	if g.set != nil {
		set := g.set.After
		d.Name = set.Name
		d.Set = set.Name
		d.File, d.Line = set.File, set.Line
	}
	if g.cannotRender != nil {
		d = &graph.Declaration{Name: d.Name, Set: d.Set, File: d.File, Line: d.Line, Err: g.cannotRender}
	}
	d.Guessed = true
	d.IsOnDemand = true
	g.place(r, d, d)
}

// assumption returns what a report says of the guess.
func (g *guess) assumption() result.Assumption {
	if g.set == nil {
		return result.Assumption{Kind: result.AssumedApplication, Detail: "an Application outside git deploys " + g.what, Flag: "-f with that Application"}
	}
	detail := phrase.Named("the ApplicationSet", g.set.After.Name) + " generates this app for "
	if g.fit.path != "" && g.variant != "" {
		detail = phrase.Named("the ApplicationSet", g.set.After.Name) + " may generate this app for "
	}
	if g.set.After.AssumesClusters() {
		return result.Assumption{Kind: result.AssumedClusters, Detail: detail + "clusters that are not defined in git", Flag: graph.ClustersFlag}
	}
	return result.Assumption{Kind: result.AssumedApplication, Detail: detail + "each result of a generator that cannot run here", Flag: "-f with its Applications"}
}

// unknownOverrides returns an assumption if the folder of a set's guess has override files for some of the set's real apps.
func (g *guess) unknownOverrides(s *graph.Side) []result.Assumption {
	name := kubefields.NestedString(g.manifest, "metadata", "name")
	files := fitter{side: s}.glob(path.Join(g.dir, render.OverridePrefix+"-"+name+".yaml"))
	if g.dir == "" || files == nil {
		return nil
	}
	const few = 2
	return []result.Assumption{{Kind: g.assumption().Kind, Detail: "the app is not overridden by " + phrase.List(files, few), Flag: g.assumption().Flag}}
}

// place gives the guess a node on each side. On a side without the folder, the node has no objects.
func (g *guess) place(r guesser, before, after *graph.Declaration) {
	nodeOn := func(s *graph.Side, d *graph.Declaration) *graph.Node {
		n := s.Node(d, nil)
		n.Assumptions = append([]result.Assumption{g.assumption()}, g.unknownOverrides(s)...)
		if !g.existsOn(s) {
			n.LeaveEmpty()
		}
		return n
	}
	g.before = nodeOn(r.Base, before)
	g.after = nodeOn(r.Work, after)
}

// existsOn reports whether a side has what the guess needs to have objects.
func (g *guess) existsOn(s *graph.Side) bool {
	switch {
	case g.isEnvironment, g.cannotRender != nil:
		return changeset.Has(s.Tree, path.Join(".", g.dir, g.valueFile))
	case g.isNewValueFile(s):
		return false
	case g.isFolder, g.set != nil && !g.isKustomization:
		return changeset.Has(s.Tree, path.Clean(g.dir)) && changeset.Has(s.Tree, path.Clean(g.fit.path))
	}
	return changeset.Has(s.Tree, path.Join(g.dir, render.ChartFile)) || changeset.HasKustomization(s.Tree, g.dir)
}

// isNewValueFile reports whether a side is the base, and lacks the value file of the guess. Such a file is a new app, which has never
// run with the chart's defaults.
func (g *guess) isNewValueFile(s *graph.Side) bool {
	return g.valueFile != "" && s == s.Graph.Base && !changeset.Has(s.Tree, path.Join(g.dir, g.valueFile))
}

// loadGuesses loads the guesses and all that they own, the base first.
func loadGuesses(ctx context.Context, guesses []*guess) {
	var before, after []*graph.Node
	for _, g := range guesses {
		before = append(before, g.before)
		after = append(after, g.after)
	}
	graph.Expand(ctx, before)
	graph.Expand(ctx, after)
}

// failure returns why a guess is of no use. It is of use if the change breaks it in a way that no Application could mend:
// then the report shows it as failed.
func (g *guess) failure(ctx context.Context) error {
	parsed := &helmengine.Parsed{}
	valid, before := failure(ctx, g.before, nil, parsed)
	_, after := failure(ctx, g.after, valid, parsed)
	worse := graph.Worse(before, after)
	g.failsInWorkTree = after != nil && !graph.IsSkipped(after) && !g.isComponent()
	switch {
	case g.isComponent() && (worse != nil || g.isNeverIncluded()):
		return errors.New("it is a Component, and no working kustomization includes it")
	case g.isKustomization: // It takes no values, so the report can say of each side whether it builds.
		return nil
	}
	isNew := len(g.before.Inputs) == 0 && g.valueFile == ""
	startsToFail := before == nil && after != nil && !graph.IsSkipped(after)
	if isNew || !startsToFail {
		return worse
	}
	if g.mayLackInput(after) {
		return after
	}
	return nil
}

// mayLackInput reports whether the real Application could mend a failure of the guess, with a value or a variable.
func (g *guess) mayLackInput(err error) bool {
	switch {
	case g.isKustomization:
		return false
	case g.isFolder:
		return changeset.HasJsonnet(g.after.Side.Tree, g.dir)
	}
	_, isSyntax := errors.AsType[*values.Error](err)
	return !isSyntax && !strings.Contains(err.Error(), "parse error")
}

// failure returns why a node of a guess is of no use. The real Application may well render, so that is no failure of
// the change. What is only not available is no reason, since a flag would give it.
// If the node renders, failure returns its documents. It does not parse the known documents again, which can be megabytes of CRDs.
func failure(ctx context.Context, n *graph.Node, known []manifest.Text, parsed *helmengine.Parsed) (valid []manifest.Text, _ error) {
	texts, err := n.ObjectsReusing(ctx, known, parsed)
	if err == nil {
		_, err = manifest.Objects(marker.Without(texts, known))
	}
	switch {
	case err == nil:
		return texts, nil
	case graph.CauseOf(err) == result.CauseUnavailable:
		return nil, nil
	}
	return nil, err
}

// isComponent reports whether the guess is a Kustomize component, which need not build by itself.
func (g *guess) isComponent() bool {
	return g.after.Side.Kustomizations().ByFolder[g.dir].IsComponent || g.before.Side.Kustomizations().ByFolder[g.dir].IsComponent
}

// isNeverIncluded reports whether neither side has a kustomization or a set that names the folder of the guess.
func (g *guess) isNeverIncluded() bool {
	return g.set == nil && g.after.Side.Kustomizations().NamedBy[g.dir] == nil && g.before.Side.Kustomizations().NamedBy[g.dir] == nil
}

// showsChange reports whether the report can tell what the change does to a guess: it renders on both sides, or starts to fail.
func (g *guess) showsChange(ctx context.Context) bool {
	_, before := g.before.Objects(ctx)
	_, after := g.after.Objects(ctx)
	return g.failed == nil && before == nil && !graph.IsSkipped(after)
}

// mayDiffer reports whether the change can matter to a guess. A guess that fails on both sides is most likely not deployed.
func (g *guess) mayDiffer(ctx context.Context) bool {
	before, errBefore := g.before.Objects(ctx)
	after, errAfter := g.after.Objects(ctx)
	if errBefore != nil && errAfter != nil {
		return graph.CauseOf(errAfter) == result.CauseUnavailable
	}
	changesChild := slices.ContainsFunc(g.pairs[1:], func(p *graph.Pair) bool { return !p.SameInput() })
	fails := errBefore != nil || errAfter != nil
	return fails || changesChild || !slices.Equal(before, after)
}

// readBy returns what some nodes have read.
func readBy(nodes ...*graph.Node) changeset.Paths {
	read := changeset.Paths{}
	for _, n := range nodes {
		for _, reader := range n.Readers() {
			read.Add(reader.Paths...)
		}
	}
	return read
}

// readByOwned returns what the apps that the guess owns have read, on either side.
func (g *guess) readByOwned() changeset.Paths {
	return readBy(graph.WithOwned(slices.Concat(g.before.Children, g.after.Children)...)...)
}

// withoutOwned drops each guess whose files are all read by the apps that another guess declares.
func withoutOwned(guesses []*guess) []*guess {
	owned := map[*guess]changeset.Paths{}
	owners := group.Where(guesses, func(g *guess) bool { return len(g.before.Children)+len(g.after.Children) > 0 })
	for _, g := range owners {
		owned[g] = g.readByOwned()
	}
	var kept []*guess
	for _, g := range guesses {
		isOwner := func(other *guess) bool {
			isSibling := g.isEnvironment && other.dir == g.dir
			return other != g && !isSibling && !slices.ContainsFunc(g.files, func(name string) bool { return !owned[other].Covers(name) })
		}
		if slices.ContainsFunc(owners, isOwner) {
			delete(owned, g) // Of two that own each other, one must stay.
			continue
		}
		kept = append(kept, g)
	}
	return kept
}

// withoutIncluded drops each kustomization that another of the guesses builds on, if that one shows the change.
func withoutIncluded(ctx context.Context, guesses []*guess) []*guess {
	included := changeset.Paths{}
	for _, g := range guesses {
		if _, err := g.after.Objects(ctx); err != nil || !g.showsChange(ctx) {
			continue
		}
		for name := range readBy(g.after) {
			if render.IsKustomization(path.Base(name)) && path.Dir(name) != g.dir {
				included.Add(path.Dir(name))
			}
		}
	}
	return group.Where(guesses, func(g *guess) bool { return !included[g.dir] })
}
