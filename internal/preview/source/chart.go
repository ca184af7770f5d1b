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

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	chartFile = render.ChartFile
	maxChart  = 256 << 20 // bytes, after links are expanded
)

// located is the folder of a source, with the files around it.
type located struct {
	files *Tree
	dir   string // Value files are relative to it.
	note  string // a warning about a substitute or a cached result
	// digest is that of render.Chart.
	digest string
	// inexact is true if the revision was ignored.
	inexact bool
	// key identifies the chart in dir, and read loads it. Neither is called for a source of another tool.
	key  func() string
	read func() (*chart.Chart, error)
}

func (t *Tree) chartKey(dir string) string {
	return t.chartKeys.Get(dir, func() string { return t.Digest(inputs(t, dir)...) })
}

// chartKeyWithout is like chartKey, but leaves out some files. For one chart, those must be either none or always the same.
func (t *Tree) chartKeyWithout(dir string, passedOver map[string]bool) string {
	if len(passedOver) == 0 {
		return t.chartKey(dir)
	}
	return t.usedChartKeys.Get(dir, func() string { return t.digestWithout(passedOver, inputs(t, dir)) })
}

// inputs returns the folders of a chart and of its file:// dependencies.
func inputs(t *Tree, dir string) []string {
	return t.chartFolders.Get(dir, func() []string {
		folders := []string{dir}
		for _, url := range dependencies(t, dir) {
			if local, ok := strings.CutPrefix(url, "file://"); ok && !path.IsAbs(local) {
				folders = append(folders, path.Join(dir, local))
			}
		}
		return folders
	})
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

// locate finds the folder of a source, once for each side.
func (s *Side) locate(ctx context.Context, mode Mode, src chart.Source) (*located, error) {
	return s.located.Try(fmt.Sprintf("%q", []string{src.RepoURL, src.Chart, src.Path, src.Revision, string(mode)}), func() (*located, error) {
		found, err := s.find(ctx, mode, src)
		if err == nil && s == s.repo.Base && s.repo.options.Fetch { // The base vouches for the hosts that its charts name.
			s.repo.trustDependencies(found.files, found.dir)
		}
		return found, err
	})
}

func (s *Side) find(ctx context.Context, mode Mode, src chart.Source) (*located, error) {
	r, dir := s.repo, path.Clean(src.Path)
	if src.Chart != "" {
		found, err := r.storeFor(mode).Locate(ctx, src)
		if err != nil {
			return nil, r.explain(err, src)
		}
		return s.inFolder(mode, found, ".")
	}
	if !fs.ValidPath(dir) {
		return nil, fmt.Errorf("path %s: %w", src.Path, errOutside)
	}
	files := s.files
	if local := r.cloneOf(src.RepoURL, src.Revision); r.options.Charts != "" && (local == nil || local == r.charts) {
		if c, err := s.standIn(ctx, mode, src, local != nil); !errors.Is(err, chart.ErrNotFound) || errors.Is(err, ErrUnavailable) {
			return c, err
		}
		if local != nil && !local.is(src.RepoURL) { // another repo, which happens to have the tag
			files = r.download
		}
	}
	t, err := files(ctx, mode, src.RepoURL, src.Revision)
	if err != nil {
		return nil, err
	}
	return s.inTree(ctx, mode, t, dir), nil
}

// standIn reads a git source from --charts: at its revision if the clone is of that repo, or else from the files as they are.
// A clone that lacks the revision stands in for nothing.
func (s *Side) standIn(ctx context.Context, mode Mode, src chart.Source, sameRepo bool) (*located, error) {
	r, dir, revision := s.repo, path.Clean(src.Path), argocd.ShortRevision(src.Revision)
	if strings.HasPrefix(src.RepoURL, "oci://") {
		return nil, chart.ErrNotFound
	}
	if r.charts != nil {
		if ref, _ := r.charts.resolve(src.Revision); ref == "" {
			return nil, chart.ErrNotFound
		}
	}
	if sameRepo {
		t, err := r.charts.at(ctx, src.Revision)
		if err != nil {
			return nil, err
		}
		if t != nil {
			if _, err := t.Stat(path.Join(dir, chartFile)); errors.Is(err, fs.ErrNotExist) {
				return nil, chart.ErrNotFound
			}
			return s.inTree(ctx, mode, t, dir), nil
		}
	}
	found, err := r.storeFor(mode).Locate(ctx, chart.Source{Path: dir, Revision: r.options.Charts})
	if err != nil {
		return nil, err
	}
	substitute, err := s.inFolder(mode, found, dir)
	if err != nil {
		return nil, err
	}
	substitute.inexact = true
	substitute.note = fmt.Sprintf("the preview uses the chart in the folder %s, which may differ from the revision %s that the app deploys", r.options.Charts, revision)
	return substitute, nil
}

// inFolder returns a chart of the cache or of --charts. Its files are the repo around it if it lies in the folder dir.
func (s *Side) inFolder(mode Mode, found *chart.Located, dir string) (*located, error) {
	folder, _ := filepath.Abs(found.Dir()) // on an error, the folder cannot be listed
	root, inRepo := strings.CutSuffix(folder, filepath.FromSlash("/"+dir))
	if !inRepo {
		dir = "."
	}
	t, err := s.repo.folder(root, "")
	if err != nil {
		return nil, err
	}
	key := func() string { return folder + string(mode) }
	return &located{files: t, dir: dir, note: found.Note(), digest: s.repo.digestOf(found), key: key, read: found.Load}, nil
}

// inTree returns a folder of a tree. Helm reads only from disk, so loading a chart writes out its inputs.
func (s *Side) inTree(ctx context.Context, mode Mode, t *Tree, dir string) *located {
	key := func() string { return t.chartKey(dir) + string(mode) }
	read := func() (*chart.Chart, error) {
		if _, err := t.Stat(path.Join(dir, chartFile)); errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("%w in %s: missing %s", chart.ErrNotFound, dir, chartFile)
		} else if err != nil {
			return nil, err
		}
		root := filepath.Join(s.repo.temp, key())
		if err := t.export(ctx, root, inputs(t, dir)); err != nil {
			return nil, err
		}
		found, err := s.repo.storeFor(mode).Locate(ctx, chart.Source{Path: dir, Revision: root})
		if err != nil {
			return nil, err
		}
		return found.Load()
	}
	return &located{files: t, dir: dir, note: t.note, key: key, read: read}
}

// digestOf returns the name under which the cache has a package, or "" for any other chart.
func (r *Repo) digestOf(found *chart.Located) string {
	if filepath.Dir(found.Dir()) != filepath.Join(r.CacheDir(), "trees") {
		return ""
	}
	return filepath.Base(found.Dir())
}

// dependency returns the files of a chart that another one depends on. It reads none of them.
func (r *Repo) dependency(ctx context.Context, mode Mode, src chart.Source) (render.Chart, error) {
	found, err := r.storeFor(mode).LocateDependency(ctx, src)
	if err != nil {
		return render.Chart{}, err
	}
	return render.Chart{Key: found.Dir(), Digest: r.digestOf(found), Files: os.DirFS(found.Dir()), Folders: []string{"."}}, nil
}

// load returns the chart in a folder, and a warning or "". Folders with the same input get the same chart.
func (r *Repo) load(folder *located) (*chart.Chart, string, error) {
	c, err := r.loaded.Try(folder.key(), folder.read)
	if err == nil {
		err = incomplete(c)
	}
	if err != nil {
		return nil, "", &shortened{err, filepath.Join(r.temp, folder.key()) + string(filepath.Separator)}
	}
	return c, noteOn(c, folder), nil
}

// noteOn returns the caveat of a chart, or else the note on where its folder comes from.
func noteOn(c *chart.Chart, folder *located) string {
	if caveat := c.Caveat(); caveat != nil {
		return caveat.Error()
	}
	return folder.note
}

// incomplete returns an error if a chart lacks a dependency.
func incomplete(c *chart.Chart) error {
	err, isIncomplete := errors.AsType[*chart.IncompleteError](c.Incomplete())
	switch {
	case !isIncomplete:
		return nil
	case errors.Is(err, chart.ErrOffline):
		return needsFetch("charts' dependencies", fmt.Errorf("a dependency is %w (%s)", ErrNotFetched, err.Missing), "pass --fetch")
	case errors.Is(err, chart.ErrUnfit): // Argo CD cannot build an invalid chart either
		return err
	case errors.Is(err, chart.ErrNotFound) && !errors.Is(err, fetch.ErrUnknownAlias): // The server has answered.
		return fmt.Errorf("a dependency does not exist: %s; correct its name or version in %s", err.Cause.Error(), chartFile)
	case errors.Is(err, chart.ErrUnreachable):
		cause, next := finding.Split(err.Cause)
		next = cmp.Or(next, "check its repository in "+chartFile+", and try again")
		return finding.WithNext(fmt.Errorf("a dependency is %w: %s", ErrUnavailable, cause), next)
	default:
		return fmt.Errorf("a dependency is %w: %w", ErrUnavailable, err)
	}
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
