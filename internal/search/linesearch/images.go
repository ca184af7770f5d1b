package linesearch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// imageChange is the change of an image. Its name and its version, which is the tag with the digest, can come from two places.
type imageChange struct{ before, after workload.Image }

func imageChangeOf(c treediff.Change) (change imageChange, isImage bool) {
	before, wasValid := workload.ParseImage(fmt.Sprint(c.Before))
	after, isValid := workload.ParseImage(fmt.Sprint(c.After))
	return imageChange{before, after}, wasValid && isValid && strings.HasPrefix(c.Path[len(c.Path)-1].Key, "image")
}

func (c imageChange) renames() bool  { return c.before.Name != c.after.Name }
func (c imageChange) upgrades() bool { return c.before.Version() != c.after.Version() }

// changedParts returns the change without the versions, if those stay.
func (c imageChange) changedParts() imageChange {
	if c.upgrades() {
		return c
	}
	return imageChange{workload.Image{Name: c.before.Name}, workload.Image{Name: c.after.Name}}
}

// inText returns a scalar with the changed parts of the image, and reports whether it has them all.
func (c imageChange) inText(text string) (any, bool) {
	if text == c.before.Version() && text != "" {
		return c.after.Version(), !c.renames()
	}
	hasVersion := c.before.Version() != "" && strings.HasSuffix(text, c.before.Version())
	mayFit := strings.HasPrefix(text, c.before.Name) || (hasVersion && !c.renames())
	if !mayFit { // Parsing each scalar of an app is slow.
		return nil, false
	}
	own, hasParts := workload.ParseImage(text)
	if c.renames() {
		hasParts = hasParts && own.Name == c.before.Name
		own.Name = c.after.Name
	}
	if c.upgrades() {
		isSameImage := own.Version() != "" || text == c.before.Name
		hasParts = hasParts && isSameImage && own.Version() == c.before.Version()
		own.Tag, own.Digest = c.after.Tag, c.after.Digest
	}
	return own.String(), hasParts
}

// inEntry returns the fields that an entry of images has to get. Kustomize drops the old tag and digest if the entry has either.
func (c imageChange) inEntry(entry any) map[string]any {
	fields := map[string]any{}
	if c.renames() {
		fields["newName"] = c.after.Name
	}
	if !c.upgrades() {
		return fields
	}
	tag, digest := c.after.Tag, c.after.Digest
	if strings.Contains(kubefields.NestedString(entry, "newTag"), "@") && tag != "" {
		tag, digest = phrase.Join("@", tag, digest), ""
	}
	for name, value := range map[string]string{"newTag": tag, "digest": digest} {
		switch {
		case value == kubefields.NestedString(entry, name):
		case value == "":
			fields[name] = treediff.Absent{}
		default:
			fields[name] = value
		}
	}
	return fields
}

// imageCandidates returns the entries of images that set a changed part, and then the scalars that have those parts. A new name
// goes to any entry of the image first, since that entry would no longer match a renamed scalar.
func (s state) imageCandidates(o manifest.Object, c treediff.Change, image imageChange) []candidate {
	comesFirst := func(option candidate) bool { return image.renames() || !treediff.IsAbsent(option.places[0].value()) }
	setting := group.Where(s.imageEntries(image), comesFirst)
	documents := s.documents(image.before.Name, cmp.Or(image.before.Tag, image.before.Digest))
	candidates := slices.Concat(setting, byRank(scalarCandidates(o, c, documents, image.inText)))
	for i := range candidates {
		candidates[i].renames = image.renames()
	}
	return candidates
}

// imageEntries returns a candidate for each entry of images that yields the image's name.
func (s state) imageEntries(image imageChange) (candidates []candidate) {
	for _, d := range s.documents("images") {
		for i, entry := range kubefields.Nested[[]any](d.Values, "images") {
			if !image.comesFrom(entry) {
				continue
			}
			if option := d.entryCandidate(values.PathOf("images").Index(i), image.inEntry(entry)); option.places != nil {
				candidates = append(candidates, option)
			}
		}
	}
	return candidates
}

// comesFrom reports whether an entry of images can yield the image's name. The entry's own name can have a tag.
func (c imageChange) comesFrom(entry any) bool {
	name := cmp.Or(kubefields.NestedString(entry, "newName"), kubefields.NestedString(entry, "name"))
	if !strings.HasPrefix(name, c.before.Name) {
		return false
	}
	named, _ := workload.ParseImage(name) // An invalid name matches no image.
	return named.Name == c.before.Name
}

// entryCandidate returns the candidate that gives an entry some fields. It begins with those that the entry has.
func (d *document) entryCandidate(entry values.Path, fields map[string]any) candidate {
	var present, added []place
	for _, name := range []string{"newName", "newTag", "digest", "count"} {
		switch p := d.set(entry.Key(name), fields[name]); {
		case fields[name] == nil:
		case treediff.IsAbsent(p.value()):
			added = append(added, p)
		default:
			present = append(present, p)
		}
	}
	if added != nil {
		return candidate{places: slices.Concat(present, added), form: addedEntry}
	}
	return candidate{places: present, form: setEntry}
}
