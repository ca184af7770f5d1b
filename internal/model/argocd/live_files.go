package argocd

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ValueFile is an entry of helm.valueFiles, resolved like Argo CD's getResolvedValueFiles. The file is in the chart's
// repo or archive, or in the repo of a ref source.
type ValueFile struct {
	// At is the path of the entry, such as spec.source.helm.valueFiles[0].
	At string
	// Source is the source that contains the file: the chart source or a ref source.
	Source Source
	// Path is the cleaned path from the root of the repo or archive, without a leading slash.
	Path string
	// Optional is true if a missing file is ignored (ignoreMissingValueFiles).
	Optional bool
}

func (l *liveBuilder) files(s Source) {
	tolerate, _, _ := field[bool](s.helm, "ignoreMissingValueFiles")
	at := s.At + ".helm.valueFiles"
	files, _, err := field[[]any](s.helm, "valueFiles")
	switch {
	case err != nil:
		l.block(RuleValueFiles, at, err.Error(), "fix the Application")
	case len(files) == 0:
	case l.app.readsOurFiles(s) && s.hasInline():
		l.block(RuleValueFiles, at, "the Application mixes the managed and custom files with other Helm values",
			finding.Prose("move those values to the custom file and remove "+strings.Join(inlineFields(), ", ")))
	case l.app.readsOurFiles(s):
		l.Origin, l.At = OriginFiles, at
	default:
		l.valueFiles(s, files, tolerate)
	}

	at = s.At + ".helm.fileParameters"
	switch parameters, _, err := field[[]any](s.helm, "fileParameters"); {
	case err != nil:
		l.block(RuleValueFiles, at, err.Error(), "fix the Application")
	case len(parameters) > 0:
		l.block(RuleValueFiles, at, "file parameters cannot be migrated", "move their content into helm.values first")
	}

	if tolerate {
		l.warn(RuleValueFiles, s.At+".helm.ignoreMissingValueFiles",
			"ignoreMissingValueFiles is dropped: a missing file would sync chart defaults", "")
	}
}

// valueFiles resolves the entries of helm.valueFiles, and adds a blocking finding for each entry that it cannot
// resolve.
func (l *liveBuilder) valueFiles(s Source, entries []any, tolerate bool) {
	r := resolver{liveBuilder: l, chart: s, environment: l.app.environment(s), seen: map[string]string{}}
	if s.At != "spec.source" {
		r.multiSource = true
		r.sources, _, _ = l.app.sources() // chartSource has checked the error
	}
	for i, entry := range entries {
		at := fmt.Sprintf("%s.helm.valueFiles[%d]", s.At, i)
		raw, ok := entry.(string)
		if !ok {
			l.block(RuleValueFiles, at, "the entry is "+typeName(entry)+", expected a string", "fix the Application")
			continue
		}
		file, reason := r.resolve(at, raw)
		if l.app.ownsFile(file) {
			l.block(RuleValueFiles, s.At+".helm.valueFiles", "valueFiles must list only the managed file, then the custom file",
				"copy the list from the Application file in the values repo")
			return
		}
		if reason != "" {
			l.block(RuleValueFiles, at, reason, "move the file's content into helm.values, or fix the entry")
			continue
		}
		file.Optional = tolerate
		l.Files = append(l.Files, file)
	}
}

// ownsFile reports whether f is the app's managed or custom file.
func (a *Application) ownsFile(f ValueFile) bool {
	id, err := a.ID()
	return err == nil && (f.Path == layout.ManagedFile(id) || f.Path == layout.CustomFile(id))
}

// OverrideFiles returns the names of the optional files that override the Application's source settings. Argo CD looks
// for them in the chart's folder (mergeSourceParameters).
func (a *Application) OverrideFiles() []string {
	return []string{".argocd-source.yaml", ".argocd-source-" + a.Name() + ".yaml"}
}
