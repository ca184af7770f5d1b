package references

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// Maker is a custom resource of a kind whose controller is not known, and that may make other objects.
type Maker struct {
	id   manifest.ID
	json string
}

// MakerOf reports whether an object is such a resource.
func MakerOf(o manifest.Object) (Maker, bool) {
	isCustom := strings.Contains(o.ID.Group, ".") && !strings.HasSuffix(o.ID.Group, ".k8s.io") && o.ID.Kind != argocd.Kind
	if !isCustom || IsKnown(o.ID) {
		return Maker{}, false
	}
	return Maker{o.ID, phrase.JSON(o.Tree)}, true
}

// MayMake reports whether the resource has the name or the labels that a reference needs, or the name starts with its own.
func (m Maker) MayMake(r Reference) bool {
	if r.Name == "" && r.Selector == nil { // No word tells which resource makes a grant.
		return false
	}
	words := []string{r.Name}
	for _, value := range r.Selector {
		words = append(words, fmt.Sprint(value))
	}
	lacksWord := func(word string) bool { return word != "" && !strings.Contains(m.json, `"`+word+`"`) }
	isNamedAfterIt := m.id.Namespace == r.Namespace && strings.HasPrefix(r.Name, m.id.Name+"-")
	return isNamedAfterIt || !slices.ContainsFunc(words, lacksWord)
}
