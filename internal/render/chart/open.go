package chart

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"helm.sh/helm/v3/pkg/chartutil"
)

// Open locates the chart in a local folder or .tgz file, without using the network. A package is unpacked into the
// cache. The error wraps ErrNotFound if there is no chart at path. Other errors wrap ErrUnfit or ErrUnreachable.
func (s *Store) Open(ctx context.Context, path string) (*Located, error) {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%w at %s", ErrNotFound, path)
	case err != nil:
		return nil, fmt.Errorf("open chart %s: %w", path, errors.Unwrap(err))
	case info.Mode().IsRegular():
		return s.unpackFile(ctx, path)
	case !info.IsDir():
		return nil, fmt.Errorf("%w: %s is not a folder or regular file", ErrUnfit, path)
	}
	if _, err := os.Stat(filepath.Join(path, chartutil.ChartfileName)); err != nil {
		return nil, fmt.Errorf("%w at %s: missing %s", ErrNotFound, path, chartutil.ChartfileName)
	}
	return s.withDependencies(ctx, &Located{root: path, dir: ".", origin: path, opened: true}, nil)
}

// AtHand is like Locate, but searches only the folder of WithFolder and does not use the network. The error wraps
// ErrNotFound if the chart is not there.
func (s *Store) AtHand(ctx context.Context, source Source) (*Located, error) {
	if s.folder == nil {
		return nil, fmt.Errorf("%w: no charts folder is set", ErrNotFound)
	}
	found, err := s.inFolder(ctx, *s.folder, source)
	if found == nil && err == nil {
		err = fmt.Errorf("%w %s %s in %s", ErrNotFound, source.Chart, source.Revision, s.folder.dir)
	}
	return s.withDependencies(ctx, found, err)
}
