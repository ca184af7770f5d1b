package publish

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const (
	ruleNameTwice  = "artifact-release-name"
	ruleOutlives   = "artifact-outlives-file"
	ruleUnlabelled = "artifact-unlabelled"
)

// prune removes the files of objects that a planned release no longer renders. A file is removed only if it contains
// exactly one object, has the release's labels, and is at that object's standard path. Copies elsewhere and files in
// team namespaces are kept.
func (p *planner) prune(ctx context.Context) error {
	owned, err := p.prunable()
	if err != nil {
		return err
	}
	paths, err := p.list(ctx)
	if err != nil {
		return err
	}
	for _, path := range paths {
		if err := ctx.Err(); err != nil {
			return err
		}
		place, ok := layout.Parse(path)
		at, isObject := place.(layout.Object)
		if !ok || !isObject || app.IsTeam(at.Namespace) || p.taken[path] || p.gone[path] {
			continue
		}
		file, err := p.readFile(at, nil)
		if errors.Is(err, gitrepo.ErrUnsafePath) {
			continue // a symbolic link, which this package never writes
		}
		if err != nil {
			return err
		}
		if file == nil || file.object == nil || file.owner == "" || p.unwritten[file.object.ID] || !slices.Contains(file.object.ID.Files(), at) {
			continue
		}
		if r := owned[file.owner]; r != nil {
			p.remove(r, path, file)
		}
	}
	return nil
}

// list returns the manifest files in the work tree. If the plan will be committed, it adds the files in HEAD, because
// an earlier run may have removed files without committing.
func (p *planner) list(ctx context.Context) ([]string, error) {
	paths, err := p.in.Repo.List(layout.ManifestsDir)
	if err != nil || p.options.WorkTree {
		return paths, err
	}
	committed, err := p.in.Repo.HeadFiles(ctx, layout.ManifestsDir)
	if err != nil {
		return nil, err
	}
	paths = append(paths, committed...)
	slices.Sort(paths)
	return slices.Compact(paths), nil
}

// prunable returns the releases that may have files removed, keyed by release name. It omits a name that several
// releases share, because the labels cannot distinguish their files.
func (p *planner) prunable() (map[string]*Release, error) {
	names := map[string]int{}
	for r := range p.in.Registry.All() {
		if r.Artifacts() {
			names[r.ID.Release]++
		}
	}
	owned := map[string]*Release{}
	for at, s := range p.in.Sources {
		r, name := p.releases[at], s.Release.Release
		_, known := p.in.Registry.Get(s.Release)
		if n := p.unlabelled[at]; n > 0 {
			r.addFinding(finding.Info, ruleUnlabelled, "", "",
				fmt.Sprintf("%s without release labels cannot be pruned later", finding.Count(n, "object")), "")
		}
		switch {
		case p.excluded[at], len(s.Findings) > 0, s.Stream != nil && len(s.Stream.Problems) > 0: // the release's objects are unknown
		case name == "":
			return nil, fmt.Errorf("cannot prune %s: its release is unknown; name the release", s.Name)
		case !known: // the files could belong to another release with the same name
			return nil, fmt.Errorf("release %s is not in the registry; fix the name, or omit --prune", s.Release)
		case names[name] > 1:
			r.addFinding(finding.Warning, ruleNameTwice, "", "",
				fmt.Sprintf("not pruned: %d releases are named %s", names[name], name),
				"remove obsolete files by hand")
		default:
			owned[name] = r
		}
	}
	return owned, nil
}

func (p *planner) remove(r *Release, path string, file *repoFile) {
	object := file.object.Place()
	r.Objects = append(r.Objects, Object{Object: object, Action: Remove, File: path, Reason: "no longer rendered"})
	p.gone[path] = true
	if protected, err := file.object.Protected(); err == nil && protected {
		r.addFinding(finding.Info, ruleOutlives, path, object, "the file is removed, but the resource stays (Prune=false)",
			"delete it with kubectl when it is no longer needed")
	}
}
