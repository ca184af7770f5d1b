package chart

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
)

// load loads the chart in dir with Helm's loader. The origin argument identifies the chart in errors.
func load(dir, origin string) (*Chart, error) {
	if err := checkSymlinks(dir); err != nil {
		return nil, fmt.Errorf("load chart %s: %w", origin, err)
	}
	loaded, err := loader.LoadDir(dir)
	if err != nil {
		if pointer := packageInLFS(dir); pointer != "" {
			return nil, fmt.Errorf("load chart %s: %s is a Git LFS pointer, and not the chart package; %s", origin, pointer, lfsAdvice)
		}
		return nil, fmt.Errorf("load chart %s: %w", origin, err)
	}
	sortSubcharts(loaded)
	return &Chart{chart: loaded}, nil
}

// sortSubcharts puts the subcharts at every depth in the order of their names in charts/. A dependency gets the first
// subchart in its range. Helm's loader ranges over a map, which most often gives this order.
func sortSubcharts(c *chart.Chart) {
	names := map[*chart.Chart]string{}
	for _, sub := range c.Dependencies() {
		names[sub] = cmp.Or(unpackedIn(c, sub), packageName(sub))
		sortSubcharts(sub)
	}
	slices.SortFunc(c.Dependencies(), func(a, b *chart.Chart) int { return cmp.Compare(names[a], names[b]) })
}

func packageName(c *chart.Chart) string { return c.Name() + "-" + c.Metadata.Version + packageSuffix }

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
