package platform

import (
	"cmp"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// resume lets a plan commit the files that a killed run has already written. Such files differ from HEAD only by the
// planned edit. They get their text from HEAD in the returned fleet. Errors are left for later steps to report.
func (o *chartOptions) resume(fleet *environments.Fleet, makePlan chartPlanner) *environments.Fleet {
	heads, texts := o.uncommitted(fleet.Files)
	if len(heads) == 0 {
		return fleet
	}
	atHead, err := fleet.With(heads)
	if err != nil {
		return fleet
	}
	plan, err := makePlan(atHead)
	if err != nil {
		return fleet
	}
	written := map[string][]byte{}
	for _, c := range plan.Changes {
		if yamltext.SameText(c.After, texts[c.File]) {
			written[c.File] = c.Before
		}
	}
	resumed, _ := fleet.With(written) // nil on an error
	return cmp.Or(resumed, fleet)
}

// uncommitted returns two texts for each tracked file that is modified: the one in HEAD and the one in the work tree.
func (o *chartOptions) uncommitted(files []string) (heads, texts map[string][]byte) {
	heads, texts = map[string][]byte{}, map[string][]byte{}
	var repo *gitrepo.Repo
	var root string // the repo's root, as the user typed it; the files of one repo are adjacent
	for _, file := range files {
		name, err := filepath.Rel(root, file)
		if repo == nil || err != nil || !filepath.IsLocal(name) {
			if repo, err = gitrepo.Open(filepath.Dir(file), o.Env.Now, gitrepo.WithEnv(o.Env.Lookup)); err != nil {
				continue
			}
			name = filepath.Join(repo.Prefix(), filepath.Base(file))
			up, _ := filepath.Rel(name, ".") // cannot fail: both paths are relative
			root = filepath.Join(file, up)
		}
		head, tracked, _ := repo.HeadFile(filepath.ToSlash(name)) // an error counts as untracked
		if text, found, _ := repo.ReadFile(filepath.ToSlash(name)); tracked && found && !yamltext.SameText(head, text) {
			heads[file], texts[file] = head, text
		}
	}
	return heads, texts
}
