package marker

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// imagePartKey matches the keys of the values that an image is put together from.
var imagePartKey = regexp.MustCompile(`(?i)(image|registry|repository|tag|version|digest|sha)$`)

// withoutImages returns the values that are no part of a rendered image. A Secret can repeat such a part, as a pull Secret
// does the registry, or a setting the version. That makes no secret of it: everyone who can list the pods sees it.
func (r Release) withoutImages(found []Value) []Value {
	return slices.DeleteFunc(found, func(v Value) bool {
		mayBePart := !v.IsKey && imagePartKey.MatchString(v.Path[len(v.Path)-1].Key)
		return mayBePart && slices.ContainsFunc(r.Rendered, func(document manifest.Text) bool { return hasImageWith(document, v.Text()) })
	})
}

// hasImageWith reports whether an object of a document has an image that contains a text.
func hasImageWith(document manifest.Text, part string) bool {
	if !strings.Contains(document.Content, part) {
		return false
	}
	objects, _ := manifest.Objects([]manifest.Text{document}) // After an error, no image is known.
	return slices.ContainsFunc(objects, func(o manifest.Object) bool { return imageContains(o.Tree["spec"], part) })
}

func imageContains(value any, part string) bool {
	switch v := value.(type) {
	case []any:
		return slices.ContainsFunc(v, func(item any) bool { return imageContains(item, part) })
	case map[string]any:
		if v["kind"] == "Secret" { // It is a template of one.
			return false
		}
		for key, field := range v {
			image, _ := field.(string)
			if (key == "image" && strings.Contains(image, part)) || imageContains(field, part) {
				return true
			}
		}
	}
	return false
}
