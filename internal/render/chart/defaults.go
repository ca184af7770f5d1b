package chart

import (
	"bytes"
	"path"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
)

// Defaults is the values.yaml of a chart or of one of its subcharts.
type Defaults struct {
	// Chart is the name in Chart.yaml.
	Chart string
	// File is the path relative to the top-level chart, such as charts/db-1.0.0.tgz/values.yaml for a packaged subchart.
	File string
	// Text is the content of the file, or nil if it is unavailable.
	Text []byte
}

func newDefaults(c *chart.Chart) *Defaults { return defaultsIn(c, "") }

func defaultsIn(c *chart.Chart, folder string) *Defaults {
	return &Defaults{Chart: c.Name(), File: path.Join(folder, chartutil.ValuesfileName), Text: raw(c, chartutil.ValuesfileName)}
}

func raw(c *chart.Chart, name string) []byte {
	for _, f := range c.Raw {
		if f.Name == name {
			return f.Data
		}
	}
	return nil
}

// subchart returns the Defaults of a subchart. The receiver must be the Defaults of the parent chart.
func (d *Defaults) subchart(parent, sub *chart.Chart) *Defaults {
	return defaultsIn(sub, path.Join(path.Dir(d.File), chartutil.ChartsDir, folderOf(parent, sub)))
}

// folderOf returns the folder or package in charts/ that sub was loaded from, by comparing Chart.yaml files.
func folderOf(parent, sub *chart.Chart) string {
	if folder := unpackedIn(parent, sub); folder != "" {
		return folder
	}
	for _, f := range parent.Raw {
		if folder, name := path.Split(f.Name); folder == "charts/" && strings.HasSuffix(name, packageSuffix) && strings.HasPrefix(name, sub.Name()) {
			if files, err := loader.LoadArchiveFiles(bytes.NewReader(f.Data)); err == nil && hasChartfile(files, raw(sub, chartutil.ChartfileName)) {
				return name
			}
		}
	}
	return sub.Name()
}

// unpackedIn returns the folder in charts/ that sub was loaded from, or "" if sub is a package.
func unpackedIn(parent, sub *chart.Chart) string {
	own := raw(sub, chartutil.ChartfileName)
	for _, f := range parent.Raw {
		name, ok := strings.CutPrefix(f.Name, chartutil.ChartsDir+"/")
		if folder, rest, _ := strings.Cut(name, "/"); ok && rest == chartutil.ChartfileName && bytes.Equal(f.Data, own) {
			return folder
		}
	}
	return ""
}

func hasChartfile(files []*loader.BufferedFile, chartfile []byte) bool {
	for _, f := range files {
		if f.Name == chartutil.ChartfileName {
			return bytes.Equal(f.Data, chartfile)
		}
	}
	return false
}
