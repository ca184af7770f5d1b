package argocd

import "strings"

// AllowInlineAnnotation makes the webhook allow a change from value files back to inline values. Its value is the
// reason for the change.
const AllowInlineAnnotation = "apl.io/allow-inline"

// AllowsInline reports whether the Application has a non-blank AllowInlineAnnotation.
func (a *Application) AllowsInline() bool {
	return strings.TrimSpace(a.Annotation(AllowInlineAnnotation)) != ""
}

// HasSources reports whether spec.sources is non-empty, in which case Argo CD ignores spec.source.
func (a *Application) HasSources() bool {
	list, _ := a.spec()["sources"].([]any)
	return len(list) > 0
}
