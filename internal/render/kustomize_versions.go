package render

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// claimTemplatesField is the field of labels that Kustomize 5.8.1 does not know.
const claimTemplatesField = "includeVolumeClaimTemplates"

// checkClaimTemplates refuses the new field of labels for an older Kustomize. If Argo CD may have the newer one, the field shows
// that it does, and so the whole source is built as that does it.
func (w *kustomizeWalk) checkClaimTemplates(k *kustomization) {
	line := k.lineOfLabelField(claimTemplatesField)
	if line == 0 {
		return
	}
	if w.mayHave(argoversion.ClaimTemplateOption, "Kustomize knows the field "+claimTemplatesField) {
		w.result.snapshot.IsOlder = false
		return
	}
	message := fmt.Sprintf("the kustomization has the field %q, which Kustomize knows only in %s; remove it", claimTemplatesField, argoversion.ClaimTemplateOption.Versions())
	w.refuse(&values.Error{Name: k.file.Name, Line: line, Message: message})
}

// lineOfLabelField returns the line on which an entry of labels has a field, whatever its value, or 0.
func (k *kustomization) lineOfLabelField(field string) int {
	isSet := slices.ContainsFunc(k.Labels, func(l types.Label) bool { return l.IncludeVolumeClaimTemplates })
	if !isSet && k.file.lineOf(field) == 0 { // Parsing the file again is slow.
		return 0
	}
	if doc := k.written(); doc != nil {
		for i := range k.Labels {
			at := values.Path{}.Key("labels").Index(i).Key(field)
			if _, has := values.Lookup(doc.Values, at); has {
				line, _ := doc.Position(at)
				return max(line, 1)
			}
		}
	}
	if isSet { // Kustomize reads the name in any case.
		return 1
	}
	return 0
}

// checkFolderPath refuses the path of a folder that a newer Kustomize takes for a mistake of indentation.
func (w *kustomizeWalk) checkFolderPath(from *kustomization, entry string) {
	if !kustomize.IsAmbiguous(entry) {
		return
	}
	cause := fmt.Sprintf(`the path %q has ".." inside a name, which Kustomize refuses`, entry)
	if w.failsFrom(argoversion.ClaimTemplateOption, cause) {
		firstLine, _, _ := strings.Cut(entry, " - ")
		w.refuse(&values.Error{Name: from.file.Name, Line: from.file.lineOf(firstLine), Message: cause + "; check the indentation of the list"})
	}
}

// isSkippedComponent reports whether ignoreMissingComponents leaves out an entry of the source's components.
func (w *kustomizeWalk) isSkippedComponent(top *kustomization, entry string) bool {
	if !w.options.Kustomize.IgnoreMissingComponents {
		return false
	}
	folder := path.Join(top.dir, entry)
	if _, err := fs.Stat(top.repo.files, folder); err != nil {
		return true
	}
	for _, name := range KustomizationFiles() {
		if w.has(path.Join(folder, name)) {
			return false
		}
	}
	return w.mayHave(argoversion.SkipsEmptyComponents, "ignoreMissingComponents skips "+folder+", which has no kustomization,")
}
