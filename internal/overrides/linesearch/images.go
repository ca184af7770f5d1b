package linesearch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// imageChange is the change of an image. Its name and its version, which is the tag with the digest, can come from two places.
type imageChange struct{ before, after workload.Image }

func imageChangeOf(c merge.Change) (change imageChange, isImage bool) {
	before, wasValid := workload.ParseImage(fmt.Sprint(c.Before))
	after, isValid := workload.ParseImage(fmt.Sprint(c.After))
	return imageChange{before, after}, wasValid && isValid && strings.HasPrefix(c.Path[len(c.Path)-1].Key, "image")
}

func versionOf(image workload.Image) string {
	return strings.TrimPrefix(strings.TrimPrefix(image.String(), image.Name), ":")
}

func (c imageChange) renames() bool  { return c.before.Name != c.after.Name }
func (c imageChange) upgrades() bool { return versionOf(c.before) != versionOf(c.after) }

// inText returns a scalar with the changed parts of the image, and reports whether it has them all.
func (c imageChange) inText(text string) (any, bool) {
	if text == versionOf(c.before) && text != "" {
		return versionOf(c.after), !c.renames()
	}
	own, hasParts := workload.ParseImage(text)
	if c.renames() {
		hasParts = hasParts && own.Name == c.before.Name
		own.Name = c.after.Name
	}
	if c.upgrades() {
		isSameImage := versionOf(own) != "" || text == c.before.Name
		hasParts = hasParts && isSameImage && versionOf(own) == versionOf(c.before)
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
	if strings.Contains(kube.NestedString(entry, "newTag"), "@") && tag != "" {
		tag, digest = phrase.Join("@", tag, digest), ""
	}
	for name, value := range map[string]string{"newTag": tag, "digest": digest} {
		switch {
		case value == kube.NestedString(entry, name):
		case value == "":
			fields[name] = merge.Absent{}
		default:
			fields[name] = value
		}
	}
	return fields
}

// imageCandidates returns the entries of images that set a changed part, then the scalars that have those parts, then the other entries
// for the image, and last a new entry.
func (s state) imageCandidates(o manifest.Object, c merge.Change, image imageChange) []candidate {
	var setting, others []candidate
	for _, d := range s.documents("images") {
		for i, entry := range kube.Nested[[]any](d.Values, "images") {
			if cmp.Or(kube.NestedString(entry, "newName"), kube.NestedString(entry, "name")) != image.before.Name {
				continue
			}
			option := d.entryCandidate(tree.Path("images").Index(i), image.inEntry(entry))
			switch {
			case option.places == nil:
			case merge.IsAbsent(option.places[0].value()):
				others = append(others, option)
			default:
				setting = append(setting, option)
			}
			if option.places != nil && d.file == s.Kustomization {
				others = append(others, candidate{places: option.places, isOverride: true})
			}
		}
	}
	scalars := byRank(scalarCandidates(o, c, s.documents(image.before.Name, cmp.Or(image.before.Tag, image.before.Digest)), image.inText))
	candidates := slices.Concat(setting, scalars)
	for i := range candidates {
		candidates[i].renames = image.renames()
	}
	return slices.Concat(candidates, others, s.newEntry("images", image.before.Name, image.inEntry(nil)))
}

// entryCandidate returns the candidate that gives an entry some fields. It begins with those that the entry has.
func (d *document) entryCandidate(entry values.Path, fields map[string]any) candidate {
	var present, added []place
	for _, name := range []string{"newName", "newTag", "digest", "count"} {
		switch p := d.set(entry.Key(name), fields[name]); {
		case fields[name] == nil:
		case merge.IsAbsent(p.value()):
			added = append(added, p)
		default:
			present = append(present, p)
		}
	}
	return candidate{places: slices.Concat(present, added)}
}
