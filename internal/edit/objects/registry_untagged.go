package objects

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// untaggedNames returns the names below the old registries that the targets still have after the edit, and that are not known
// to be images. Such a name can be a repository that a program pulls from, but also a rule of a policy. So it is only listed.
func untaggedNames(mirrors workload.Mirrors, targets []Target) (names []appedit.UntaggedName) {
	if mirrors == nil {
		return nil
	}
	for _, t := range targets {
		if t.isSecret() {
			continue
		}
		for _, name := range untaggedIn(mirrors, t.Object.Tree) {
			hasName := func(text manifest.Text) bool {
				return text.Source == t.template && strings.Contains(text.Content, name)
			}
			if t.app.edited == nil || slices.ContainsFunc(t.app.edited, hasName) {
				names = append(names, appedit.UntaggedName{ObjectName: t.objectName(), Name: t.app.hide(name)})
			}
		}
	}
	return names
}

// untaggedIn returns each word of an object that begins with an old registry, unless it is one of the object's images.
func untaggedIn(mirrors workload.Mirrors, object map[string]any) (words []string) {
	images := imagesOf(object)
	for _, leaf := range itempath.Leaves(object, nil) {
		text, _ := leaf.Value.(string)
		if !syncrisk.CanHoldImages(leaf.At) {
			continue
		}
		for word := range workload.ImageWords(text) {
			hasHost := slices.ContainsFunc(mirrors.Sources(), func(prefix string) bool { return strings.HasPrefix(word, prefix+"/") })
			isOld := (hasHost && mirrors.Move(word) != word) || slices.Contains(mirrors.Sources(), word)
			if isOld && !slices.Contains(images, word) {
				words = append(words, word)
			}
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}
