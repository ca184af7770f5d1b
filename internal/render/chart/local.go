package chart

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/Masterminds/semver/v3"
	"helm.sh/helm/v3/pkg/chartutil"
)

const packageSuffix = ".tgz"

// inFolder looks for a source's chart in a local folder. If the chart is missing, it returns ErrNotFound for a git
// source. For a Helm repository or registry it returns no chart and no error, so that the caller downloads it.
func (s *Store) inFolder(ctx context.Context, folder Folder, source Source) (*Located, error) {
	if source.kind() == kindGit {
		dir, err := folder.Find(source.Path)
		if err == nil {
			return folder.located(dir, source.Path), nil
		}
		if file := folder.packedAt(source.Path); errors.Is(err, ErrNotFound) && file != "" {
			return s.unpackFile(ctx, file)
		}
		return nil, err
	}
	if source.Chart == "" || source.misnamed() || source.kind() == kindArtifact && filepath.Clean(source.Path) != "." {
		return nil, nil //nolint:nilnil // only the registry knows the content of such an artifact
	}
	name := filepath.Base(filepath.FromSlash(source.Chart))
	for _, dir := range []string{filepath.Join(folder.dir, name), filepath.Join(folder.dir, "charts", name)} {
		if metadata, err := chartutil.LoadChartfile(filepath.Join(dir, chartutil.ChartfileName)); err == nil && metadata.Name == name && satisfies(metadata.Version, source.Revision) {
			return &Located{root: dir, dir: ".", origin: dir}, nil
		}
	}
	if file := folder.packed(name, source.Revision); file != "" {
		return s.unpackFile(ctx, file)
	}
	return nil, nil //nolint:nilnil // not in the folder
}

// located describes the chart that Find(path) found in dir. The root of the result is the checkout: f itself, or f's
// parent if f is the checkout's charts folder. Value files with a leading slash are relative to that root.
func (f Folder) located(dir, path string) *Located {
	local := filepath.FromSlash(strings.TrimPrefix(path, "./"))
	out := &Located{root: f.dir, dir: filepath.ToSlash(local), origin: dir}
	if dir != filepath.Join(f.dir, local) {
		first, rest, _ := strings.Cut(out.dir, "/")
		out.root = f.parent(first)
		if _, err := os.Readlink(filepath.Join(out.root, first)); err == nil { // a symlink's parent is not the checkout
			out.root, out.dir = f.dir, rest
		}
	}
	return out
}

// packedAt returns the package PATH.tgz, or else PATH-VERSION.tgz if only one version exists. Otherwise it returns "".
func (f Folder) packedAt(path string) string {
	local := filepath.FromSlash(strings.TrimPrefix(path, "./"))
	if !filepath.IsLocal(local) {
		return ""
	}
	for _, at := range []string{filepath.Join(f.dir, local), filepath.Join(f.dir, filepath.Base(local))} {
		if info, err := os.Stat(at + packageSuffix); err == nil && info.Mode().IsRegular() {
			return at + packageSuffix
		}
		if found := versions(at); len(found) == 1 {
			for _, file := range found {
				return file
			}
		}
	}
	return ""
}

// packed returns the named chart's package: the exact version, or else the highest in the range. It returns "" if
// neither exists.
func (f Folder) packed(name, revision string) string {
	for _, at := range []string{filepath.Join(f.dir, name), filepath.Join(f.dir, "charts", name)} {
		found := versions(at)
		if file, ok := found[revision]; ok {
			return file
		}
		var all []string
		for version := range found {
			all = append(all, version)
		}
		if best, err := highest(revision, all); err == nil {
			return found[best]
		}
	}
	return ""
}

// versions finds the packages named PREFIX-VERSION.tgz for a path prefix, and returns their paths by version. VERSION
// must be semver, so the prefix harbor does not match harbor-operator.
func versions(at string) map[string]string {
	entries, err := os.ReadDir(filepath.Dir(at))
	if err != nil {
		return nil
	}
	out := map[string]string{}
	for _, entry := range entries {
		rest, ok := strings.CutPrefix(entry.Name(), filepath.Base(at)+"-")
		version, packed := strings.CutSuffix(rest, packageSuffix)
		if _, err := semver.NewVersion(version); ok && packed && err == nil && entry.Type().IsRegular() {
			out[version] = filepath.Join(filepath.Dir(at), entry.Name())
		}
	}
	return out
}

// satisfies reports whether the version equals the revision, or lies in the range that the revision specifies.
func satisfies(version, revision string) bool {
	if version == revision {
		return true
	}
	_, err := highest(revision, []string{version})
	return err == nil
}

// unpackFile unpacks a local package into the cache.
func (s *Store) unpackFile(ctx context.Context, file string) (*Located, error) {
	if s.cache.dir == "" {
		return nil, fmt.Errorf("%w: no cache folder to unpack %s into", ErrUnreachable, file)
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if info, err := os.Stat(file); err == nil && info.Size() > maxDownload {
		return nil, fmt.Errorf("%s: %w: larger than %d MiB", file, ErrUnfit, maxDownload>>20)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnfit, err)
	}
	digest := digestOf(data)
	if err := s.cache.unpack(data, packageTree(digest), true); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	root := s.cache.treeDir(packageTree(digest))
	if err := hasChart(root, "."); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return &Located{root: root, dir: ".", origin: file}, nil
}
