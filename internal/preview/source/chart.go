package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/trust"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	chartFile = "Chart.yaml"
	maxChart  = 256 << 20 // bytes, after links are expanded
)

// Chart is a loaded chart with the files around it.
type Chart struct {
	*chart.Chart
	Files *Tree
	Dir   string // the chart's folder in Files; value files are relative to it
	Note  string // a warning about a substitute or a cached result
	Exact bool   // false if the revision was ignored
}

// ChartKey identifies the input of a source's chart, without loading it: the content of a chart in s.Tree, and the
// address of any other.
func (s *Side) ChartKey(src chart.Source) string {
	dir := path.Clean(src.Path)
	if src.Chart == "" && s.Own(src.RepoURL, src.Revision) {
		return s.Tree.chartKey(dir)
	}
	return fmt.Sprintf("%q", []string{repoID(src.RepoURL), src.Chart, dir, cmp.Or(src.Revision, "HEAD")})
}

func (t *Tree) chartKey(dir string) string {
	key, _ := once(&t.chartKeys, dir, func() (string, error) { return t.Digest(inputs(t, dir)...), nil })
	return key
}

// inputs returns the folders of a chart and of its file:// dependencies.
func inputs(t *Tree, dir string) []string {
	folders := []string{dir}
	for _, url := range dependencies(t, dir) {
		if local, ok := strings.CutPrefix(url, "file://"); ok && !path.IsAbs(local) {
			folders = append(folders, path.Join(dir, local))
		}
	}
	return folders
}

// dependencies returns the repositories that a chart names. Helm reports an invalid file when it loads the chart.
func dependencies(t *Tree, dir string) (urls []string) {
	for _, name := range []string{chartFile, "requirements.yaml"} {
		data, _ := t.ReadFile(path.Join(dir, name))
		if !strings.Contains(string(data), "dependencies") { // most charts have none, and parsing is slow
			continue
		}
		metadata, _ := values.DecodeObject(name, data)
		list, _ := metadata["dependencies"].([]any)
		for _, item := range list {
			fields, _ := item.(map[string]any)
			if url, _ := fields["repository"].(string); url != "" {
				urls = append(urls, url)
			}
		}
	}
	return urls
}

// Chart returns the chart of a source. Sources with the same input get the same *chart.Chart. The hosts of the
// dependencies of another repo's chart are trusted once Base has loaded it.
func (s *Side) Chart(ctx context.Context, src chart.Source) (*Chart, error) {
	r, dir := s.repo, path.Clean(src.Path)
	ctx = trust.Only(ctx, r.trusts)
	if src.Chart != "" {
		found, err := r.store.Locate(ctx, src)
		if err != nil {
			return nil, r.explain(err, src)
		}
		return s.located(found, ".")
	}
	if !fs.ValidPath(dir) {
		return nil, fmt.Errorf("path %s: %w", src.Path, errOutside)
	}
	files := s.Files
	if local := r.cloneOf(src.RepoURL, src.Revision); r.options.Charts != "" && (local == nil || local == r.charts) {
		if c, err := s.standIn(ctx, src, local != nil); !errors.Is(err, chart.ErrNotFound) || errors.Is(err, ErrUnavailable) {
			return c, err
		}
		if local != nil && !local.is(src.RepoURL) { // another repo, which happens to have the tag
			files = r.download
		}
	}
	t, err := files(ctx, src.RepoURL, src.Revision)
	if err != nil {
		return nil, err
	}
	return s.inTree(ctx, t, dir)
}

// standIn reads a git source from --charts: at its revision if the clone has it, or else from the files as they are.
func (s *Side) standIn(ctx context.Context, src chart.Source, sameRepo bool) (c *Chart, err error) {
	r, dir, revision := s.repo, path.Clean(src.Path), argo.ShortRevision(src.Revision)
	if strings.HasPrefix(src.RepoURL, "oci://") {
		return nil, chart.ErrNotFound
	}
	if sameRepo {
		if t, err := r.charts.at(ctx, src.Revision); err != nil {
			return nil, err
		} else if t != nil {
			return s.inTree(ctx, t, dir)
		}
	}
	found, err := r.store.Locate(ctx, chart.Source{Path: dir, Revision: r.options.Charts})
	if err != nil {
		return nil, err
	}
	if c, err = s.located(found, dir); err == nil {
		c.Exact, c.Note = false, fmt.Sprintf("using the files of %s as they are, so results may not hold for %s", r.options.Charts, revision)
	}
	return c, err
}

// located loads a chart from the cache or from --charts. Its Files are the repo around it if it lies in the folder dir.
func (s *Side) located(found *chart.Located, dir string) (*Chart, error) {
	folder, _ := filepath.Abs(found.Dir()) // on an error, the folder cannot be listed
	root, inRepo := strings.CutSuffix(folder, filepath.FromSlash("/"+dir))
	if !inRepo {
		dir = "."
	}
	t, err := s.repo.folder(root, "")
	if err != nil {
		return nil, err
	}
	return s.load(folder, &Chart{Files: t, Dir: dir, Note: found.Note()}, func() (*chart.Chart, error) {
		return found.LoadFor(s.repo.options.Helm)
	})
}

// inTree loads the chart in a folder of a tree. Helm reads only from disk, so the chart's inputs are written out.
func (s *Side) inTree(ctx context.Context, t *Tree, dir string) (*Chart, error) {
	if _, err := t.Stat(path.Join(dir, chartFile)); errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%w in %s: missing %s", chart.ErrNotFound, dir, chartFile)
	} else if err != nil {
		return nil, err
	}
	key := t.chartKey(dir)
	return s.load(key, &Chart{Files: t, Dir: dir, Note: t.note}, func() (*chart.Chart, error) {
		root := filepath.Join(s.repo.temp, key)
		if err := t.export(ctx, root, inputs(t, dir)); err != nil {
			return nil, err
		}
		found, err := s.repo.store.Locate(ctx, chart.Source{Path: dir, Revision: root})
		if err != nil {
			return nil, err
		}
		return found.LoadFor(s.repo.options.Helm)
	})
}

// load completes c with the chart that read returns, once for each key.
func (s *Side) load(key string, c *Chart, read func() (*chart.Chart, error)) (_ *Chart, err error) {
	r := s.repo
	if s == r.Base && r.options.Fetch {
		r.trustDependencies(c.Files, c.Dir)
	}
	c.Exact = true
	if c.Chart, err = once(&r.loaded, key, read); err == nil && c.Incomplete() != nil {
		if err = c.Incomplete(); !errors.Is(err, chart.ErrUnfit) { // Argo CD cannot build an invalid chart either
			err = fmt.Errorf("a dependency is %w: %w", ErrUnavailable, err)
		}
		if errors.Is(err, chart.ErrOffline) { // helm dependency build would not help: its output is usually ignored
			cause, _, _ := strings.Cut(c.Incomplete().Error(), ";")
			err = fmt.Errorf("a dependency is %w: %s; pass --fetch", ErrUnavailable, cause)
		}
	}
	if err != nil {
		return nil, &shortened{err, filepath.Join(r.temp, key) + string(filepath.Separator)}
	}
	c.Note = cmp.Or(c.Caveat(), c.Note)
	return c, nil
}

// shortened is an error without the name of a temporary folder.
type shortened struct {
	error
	folder string
}

func (e *shortened) Unwrap() error { return e.error }
func (e *shortened) Error() string {
	text := strings.ReplaceAll(e.error.Error(), e.folder, "")
	return strings.ReplaceAll(text, filepath.Clean(e.folder), ".")
}

// export writes folders below root. Links become copies, so nothing that Helm reads there leads elsewhere.
func (t *Tree) export(ctx context.Context, root string, folders []string) error {
	size := 0
	for _, folder := range folders {
		if _, _, err := t.resolve(folder); !fs.ValidPath(folder) || errors.Is(err, fs.ErrNotExist) {
			continue // an error only if charts/ lacks this dependency
		}
		err := t.walk(folder, func(name, real string, e entry, err error) error {
			var data []byte
			if err == nil {
				data, err = t.read(real, e)
			}
			local, invalid := filepath.Localize(name)
			if err = cmp.Or(err, invalid, ctx.Err()); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			if size += len(data); size > maxChart {
				return fmt.Errorf("the chart in %s is %w: it is larger than %d MiB", folders[0], ErrUnavailable, maxChart>>20)
			}
			to := filepath.Join(root, local)
			if err := cmp.Or(os.MkdirAll(filepath.Dir(to), 0o700), os.WriteFile(to, data, 0o600)); err != nil {
				return fmt.Errorf("the chart in %s is %w: %w", folders[0], ErrUnavailable, err)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
