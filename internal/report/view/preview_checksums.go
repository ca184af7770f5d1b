package view

import (
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// checksumAnnotation matches the path of an annotation with which a chart restarts pods after a change of their
// configuration, such as metadata.annotations["checksum/config"].
var checksumAnnotation = regexp.MustCompile(`(?i)metadata\.annotations(\.|\[")[^"]*checksum[^"]*("\])?$`)

// shownFields returns the changed fields of an object. Without Wide, it leaves out checksum annotations.
func (v View) shownFields(o result.Object) []result.Field {
	if v.Wide {
		return o.Fields
	}
	return slices.DeleteFunc(slices.Clone(o.Fields), func(f result.Field) bool { return checksumAnnotation.MatchString(f.Path) })
}

// countChecksums counts the fields that shownFields leaves out.
func (v View) countChecksums(apps []result.App) (count int) {
	for _, a := range apps {
		for _, o := range v.shownObjects(a) {
			count += len(o.Fields) - len(v.shownFields(o))
		}
	}
	return count
}
