package valuehistory

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxFile limits the size of one version of a file, in bytes.
const maxFile = 16 << 20

// batchSize is the size of the texts that are parsed at once, in bytes. It bounds the memory for a long history.
const batchSize = 256 << 10

// version is a value file or an Application file, as one commit has it.
type version struct {
	values map[string]any
	// removed holds the keys that a managed file leaves out. Its values have them.
	removed []values.Path
	chart   *argocd.Source
	err     error // why the file cannot be read; it names the file, and quotes no value
}

// load parses the app's files for the oldest of some commits, which are sorted newest first. It returns the versions by
// file, and the number of commits that they cover.
func (p *player) load(ctx context.Context, commits []*node) (versions map[gitlog.ChangedFile]*version, covered int, err error) {
	var group concurrent.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	defer group.Wait() //nolint:errcheck // A version holds its own error.
	versions = map[gitlog.ChangedFile]*version{}
	for size := 0; size < batchSize && covered < len(commits); covered++ {
		for _, file := range commits[len(commits)-1-covered].Files {
			if file.After == "" || versions[file] != nil || !slices.Contains(p.appFiles, file.Path) {
				continue
			}
			v := &version{}
			versions[file] = v
			if !file.IsRegular {
				v.err = fmt.Errorf("%s is a symbolic link, which is not followed", file.Path)
				continue
			}
			text, err := p.blobs.Read(ctx, file.After, maxFile)
			switch {
			case ctx.Err() != nil:
				return nil, 0, ctx.Err()
			case errors.Is(err, gitcmd.ErrTooLarge):
				v.err = fmt.Errorf("%s is larger than %d MiB", file.Path, maxFile>>20)
				continue
			case err != nil:
				return nil, 0, fmt.Errorf("read an earlier %s: %w; use a clone that was made without --filter", file.Path, err)
			}
			size += len(text)
			group.Go(func() error {
				*v = p.parse(file.Path, text)
				return nil
			})
		}
	}
	return versions, covered, nil
}

// versionOf takes nil for a file without values.
func versionOf(doc *values.Document) version {
	if doc == nil {
		return version{}
	}
	return version{values: valuefile.Computed(doc), removed: valuefile.OmittedKeys(doc.Text())}
}

func (p *player) parse(file string, text []byte) version {
	if strings.HasPrefix(file, layout.ValuesDir+"/") {
		doc, err := valuesinput.For(p.Helm).Parse(file, text)
		if err != nil {
			return version{err: err}
		}
		return versionOf(doc)
	}
	applications, err := inventory.Repo{Read: func(string) ([]byte, error) { return text, nil }}.Applications(file)
	if err != nil {
		return version{err: err}
	}
	for _, a := range applications {
		if id, err := a.ID(); err != nil || id != p.App {
			continue
		}
		source, err := a.ChartSource()
		if err != nil {
			return version{err: fmt.Errorf("%s: %w", file, err)}
		}
		return version{chart: &source}
	}
	return version{err: fmt.Errorf("%s has no Application of %s", file, p.App)}
}
