package chart

import (
	"fmt"
	"os"
	"path/filepath"

	"helm.sh/helm/v3/pkg/chart/loader"
)

// load loads the chart in dir with Helm's loader. The origin argument identifies the chart in errors.
func load(dir, origin string) (*Chart, error) {
	if err := checkSymlinks(dir); err != nil {
		return nil, fmt.Errorf("load chart %s: %w", origin, err)
	}
	loaded, err := loader.LoadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("load chart %s: %w", origin, err)
	}
	return &Chart{chart: loaded}, nil
}

// checkSymlinks rejects a folder whose symlinks expand to more than maxFiles files. Helm's loader follows every link
// and keeps all files in memory, so two links in each of 30 folders would make it read a billion files.
func checkSymlinks(dir string) error {
	left := maxFiles
	var walk func(dir string, linked bool) error
	walk = func(dir string, linked bool) error {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil //nolint:nilerr // Helm's loader reports the error
		}
		for _, entry := range entries {
			at, through := filepath.Join(dir, entry.Name()), linked || entry.Type()&os.ModeSymlink != 0
			if through {
				left--
			}
			if left < 0 {
				return fmt.Errorf("%w: symbolic links expand to more than %d files", ErrUnfit, maxFiles)
			}
			info, err := os.Stat(at)
			if err != nil || !info.IsDir() {
				continue
			}
			if err := walk(at, through); err != nil {
				return err
			}
		}
		return nil
	}
	return walk(dir, false)
}
