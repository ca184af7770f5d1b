package overridestate

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// versioned matches the end of a name that has a tag or a digest.
var versioned = regexp.MustCompile(`[:@][^/:]+$`)

// replaceImages returns a copy of a value in which a function has replaced each word that can be a whole image. The name is
// the value's key. Without a slash, a word such as redis:6379 counts only after a name or a word that says "image".
func replaceImages(value any, name string, replace func(image string) string) any {
	switch v := value.(type) {
	case string:
		return workload.ReplaceImages(v, imageWords(v, name), replace)
	case []any:
		items := make([]any, len(v))
		previous := "" // It can be a flag, such as --image.
		for i, item := range v {
			items[i] = replaceImages(item, name+" "+previous, replace)
			previous, _ = item.(string)
		}
		return items
	case map[string]any:
		fields := make(map[string]any, len(v))
		for key, field := range v {
			ownName := key
			if variable, isVariable := v["name"].(string); isVariable && key == "value" {
				ownName = variable
			}
			fields[key] = replaceImages(field, ownName, replace)
		}
		return fields
	}
	return value
}

func imageWords(text, name string) (images []string) {
	previous := name
	for word := range workload.ImageWords(text) {
		isNamedAsImage := strings.Contains(strings.ToLower(previous), "image")
		hasImageForm := isNamedAsImage || strings.Contains(word, "/")
		if hasImageForm && versioned.MatchString(word) {
			images = append(images, word)
		}
		if word != ":" && word != "value:" { // These stand between a name and its value, in JSON and in a list of variables.
			previous = word
		}
	}
	return images
}

// imagesIn returns the words that replaceImages finds in the value of a key, sorted.
func imagesIn(key values.Path, value any) (images []string) {
	replaceImages(value, key.String(), func(image string) string {
		images = append(images, image)
		return image
	})
	slices.Sort(images)
	return images
}

// atMirrors returns the value of a key with its images at their mirrors.
func atMirrors(mirrors workload.Mirrors, key values.Path, value any) any {
	if mirrors == nil {
		return value
	}
	return replaceImages(value, key.String(), mirrors.Move)
}
