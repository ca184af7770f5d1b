package render

import (
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
)

// versionWarnings holds the sentences of Source.VersionWarnings. It is safe for concurrent use.
type versionWarnings struct {
	lock     sync.Mutex
	messages []string
}

func (w *versionWarnings) add(message string) {
	w.lock.Lock()
	defer w.lock.Unlock()
	if !slices.Contains(w.messages, message) {
		w.messages = append(w.messages, message)
	}
}

// VersionWarnings says why some versions of Argo CD cannot render the source, if the version is not known well enough to decide.
// An example is "kustomize.ignoreMissingComponents skips parts/tls only in Argo CD 3.6 or later". Call it after Render.
func (s *Source) VersionWarnings() []string {
	if s.warnings == nil {
		return nil
	}
	s.warnings.lock.Lock()
	defer s.warnings.lock.Unlock()
	return slices.Clone(s.warnings.messages)
}

// ToolsOf names the versions of Helm and Kustomize with which the loader renders a source, as far as the source uses them.
func (l *Loader) ToolsOf(s *Source) string {
	tools := ""
	if len(s.choices) > 0 {
		tools += "Helm " + l.Helm.Version()
	}
	if s.Tool == ToolKustomize {
		tools += "Kustomize " + l.ArgoCD.Kustomize()
	}
	return tools
}

// mayHave reports whether Argo CD has a feature that the source needs, or could have it. It warns unless that is certain. The
// clause says what works with the feature, and "only in Argo CD 3.6 or later" completes it.
func (s *loading) mayHave(feature argoversion.Feature, clause string) bool {
	version := s.loader.ArgoCD
	isCertain := version.Has(feature) && version.IsKnown()
	if !isCertain && version.MayHave(feature) {
		s.warnings.add(clause + " only in " + feature.Versions())
	}
	return version.MayHave(feature)
}

// failsFrom reports whether Argo CD has a feature with which the source fails. If it only could have it, failsFrom warns. The
// clause says what fails, and "in Argo CD 3.6 or later" completes it.
func (s *loading) failsFrom(feature argoversion.Feature, clause string) bool {
	version := s.loader.ArgoCD
	if !version.Has(feature) && version.MayHave(feature) {
		s.warnings.add(clause + " in " + feature.Versions())
	}
	return version.Has(feature)
}
