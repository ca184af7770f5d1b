package secret

import (
	"slices"
	"strings"

	"github.com/distribution/reference"
)

// This file recognizes references to images. To a rule that goes by names, shop-api:e9d71f5ee7c9 looks like a key with its value.

const (
	imageBytes = nameBytes + "/:@"
	// maxImage is more than the longest name, tag and digest of an image.
	maxImage = 600
)

//nolint:gochecknoglobals // expressions, compiled on first use
var (
	// imageLeadForm matches the text before a word that is stated to be an image, as in --image=x, DB_IMAGE: "x" or a JSON patch.
	imageLeadForm = lazy(`(?i)images?["']?(?:\s*[:=]\s*|\s+|,?\s*["']?value["']?:\s*)["']?(?:[\w./-]+=)?$`)
	// commitForm matches the ID of a commit, whole or short, also as git describe prints it.
	commitForm = lazy(`^g?(?:[0-9a-f]{7,12}|[0-9a-f]{40})$`)
	// buildPartForm matches the other parts of a build's tag: a word, a number or a time.
	buildPartForm = lazy(`^(?:[A-Za-z]+\d{0,4}|[\dTZ]+)$`)
)

// isInImage reports whether an offset of a text lies in the reference to an image with a tag.
func (w *walker) isInImage(text string, at int) bool {
	before := text[max(0, at-maxImage):at]
	after := text[at:min(len(text), at+maxImage)]
	lead := strings.TrimRight(before, imageBytes)
	word := before[len(lead):] + after[:len(after)-len(strings.TrimLeft(after, imageBytes))]
	name, tag := splitImage(strings.TrimRight(word, ".:")) // A sentence may end after it.
	switch {
	case tag == "":
		return false
	case isImageKey(w.label.name) && !strings.Contains(text, "\n"), imageLeadForm().MatchString(lead[max(0, len(lead)-maxName):]):
		return true
	case strings.Contains(name, "/"):
		return isBuildTag(tag)
	}
	// Nothing but its shape says that the word is an image, so its name must not be that of a credential.
	isServiceName := strings.Contains(name, "-") && tierOf(name) == plain && !strings.HasSuffix(name, "key")
	return isServiceName && isBuildTag(tag)
}

// isTag reports whether the string that is being scanned is the tag of an image, by its key or by the map that has it.
func (w *walker) isTag(s string) bool {
	_, last := nameWords(w.label.name[max(0, len(w.label.name)-maxName):])
	isNamedAsTag := last == "tag" || isImageKey(w.label.name)
	isInMapOfTags := isOneOf(w.keyAbove(1), "images", "imageTags") && w.tier(w.label.name) == plain
	return (isNamedAsTag || isInMapOfTags) && isBuildTag(s)
}

// isListedImage reports whether a string is an entry of a map of images, whose keys are the names of services.
func (w *walker) isListedImage(s string) bool {
	if w.keyAbove(1) != "images" {
		return false
	}
	name, tag := splitImage(s)
	return strings.Contains(name, "/") && tag != ""
}

// isImagePatch reports whether a map is an operation of a JSON patch that sets an image.
func isImagePatch(m map[string]any) bool {
	path, _ := m["path"].(string)
	return m["op"] != nil && strings.HasSuffix(path, "/image")
}

// splitImage returns the name and the tag of an image. Both are empty if the text is no image.
func splitImage(s string) (name, tag string) {
	if len(s) > maxImage {
		return "", ""
	}
	parts := reference.ReferenceRegexp.FindStringSubmatch(s)
	if parts == nil {
		return "", ""
	}
	return parts[1], parts[2]
}

func isImageKey(name string) bool {
	_, last := nameWords(name[max(0, len(name)-maxName):])
	return isOneOf(last, "image", "images") || name == "imageName"
}

// isBuildTag reports whether a tag has the ID of a commit, and nothing else that looks generated.
func isBuildTag(tag string) bool {
	if len(tag) > maxName {
		return false
	}
	parts := strings.FieldsFunc(tag, func(r rune) bool { return strings.ContainsRune("-_.", r) })
	isOther := func(part string) bool { return !commitForm().MatchString(part) && !buildPartForm().MatchString(part) }
	return slices.ContainsFunc(parts, commitForm().MatchString) && !slices.ContainsFunc(parts, isOther)
}
