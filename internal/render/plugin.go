package render

import (
	"context"
	"errors"
	"fmt"
	"slices"
)

// The tools that a plugin is assumed to run, as a report names them.
const (
	pluginRunsHelm      = "Helm"
	pluginRunsKustomize = "Kustomize"
)

// loadPlugin reads the folder of a plugin. If that has a kustomization or a chart, the plugin can be assumed to run its
// tool, with the default options.
func (s *loading) loadPlugin(ctx context.Context) {
	s.checkout.Chart() // The plugin can read any file of its folder.
	tool := ""
	switch {
	case slices.ContainsFunc(KustomizationFiles(), func(name string) bool { return s.has(s.file(name)) }):
		tool = pluginRunsKustomize
	case s.has(s.file(ChartFile)):
		tool = pluginRunsHelm
	}
	if tool == "" || !s.loader.Assume {
		s.fail(refusalError{ErrPlugin, "the app uses a config management plugin, which is not run here"})
		s.ReadsAnything = true
		return
	}
	s.PluginRuns = tool
	if tool == pluginRunsHelm {
		s.loadHelm(ctx)
	} else {
		s.loadKustomize(ctx)
	}
	s.BuildOptions = nil // Those of Argo CD do not apply to a plugin.
	if s.Err != nil && !errors.Is(s.Err, ErrUnsupported) {
		s.ReadsAnything = true
	}
	s.Err = s.inPlugin(s.Err)
}

// inPlugin makes an error one of a source that is not supported, if its tool was only assumed for a plugin. The plugin
// may do more than run that tool.
func (s *Source) inPlugin(err error) error {
	if err == nil || s.PluginRuns == "" {
		return err
	}
	return fmt.Errorf("%w: %w", refusalError{ErrPlugin, "with " + s.PluginRuns + " in place of its plugin"}, err)
}
