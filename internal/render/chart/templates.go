package chart

import (
	"bytes"
	"regexp"
	"slices"

	"helm.sh/helm/v3/pkg/chart"
)

// HasTemplates reports whether the chart or a subchart has a template. A chart from FromInterface has none.
func (c *Chart) HasTemplates() bool { return len(templates(c.chart)) > 0 }

// FilesWith returns the text of each template and other file of the chart and its subcharts that contains a word.
func (c *Chart) FilesWith(word string) []string { return filesWith(c.chart, []byte(word)) }

func filesWith(c *chart.Chart, word []byte) (texts []string) {
	for _, file := range slices.Concat(c.Templates, c.Files) {
		if bytes.Contains(file.Data, word) {
			texts = append(texts, string(file.Data))
		}
	}
	for _, sub := range c.Dependencies() {
		texts = append(texts, filesWith(sub, word)...)
	}
	return texts
}

var quotedAPIVersion = regexp.MustCompile(`"([a-z0-9.-]+/v\d[a-z0-9]*(?:/[A-Z]\w*)?|v1/[A-Z]\w*)"`)

// APIVersions returns the API versions, such as monitoring.coreos.com/v1, that the templates seem to look for in
// .Capabilities. It finds only those that are written out.
func (c *Chart) APIVersions() []string {
	c.asked.Do(func() { c.asked.versions = new(askedVersions(c.chart)) })
	return slices.Clone(*c.asked.versions)
}

func askedVersions(c *chart.Chart) (out []string) {
	for _, t := range templates(c) {
		if !bytes.Contains(t.Data, []byte("Versions")) { // .Capabilities.APIVersions, or a helper such as apiVersions.has
			continue
		}
		for line := range bytes.Lines(t.Data) { // The pattern is slow, and a template can be a CRD of a megabyte.
			if !bytes.Contains(line, []byte("/v")) && !bytes.Contains(line, []byte("v1/")) {
				continue
			}
			for _, m := range quotedAPIVersion.FindAllSubmatch(line, -1) {
				out = append(out, string(m[1]))
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func templates(c *chart.Chart) []*chart.File {
	out := slices.Clone(c.Templates)
	for _, sub := range c.Dependencies() {
		out = append(out, templates(sub)...)
	}
	return out
}
