package syncrisk

import (
	"regexp"
	"slices"
	"strings"

	"github.com/distribution/reference"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// manualKey is the entry of a ConfigMap in which Knative and KServe keep their manual.
const manualKey = "_example"

// passedImages adds to a map the images that an object passes on to a program, such as an operator: in the arguments and
// variables of its containers, or in its data if it is a ConfigMap. The keys are places, as those of images are.
func passedImages(tree object, found map[string][]string) map[string][]string {
	if tree["kind"] == "ConfigMap" {
		for key, value := range kubefields.NestedMap(tree, "data") {
			if text, isText := value.(string); isText && key != manualKey {
				addImagesIn(found, "/data/"+key, key, text)
			}
		}
		return found
	}
	var search func(value any, at string)
	search = func(value any, at string) {
		switch v := value.(type) {
		case []any:
			for _, item := range v {
				search(item, at+"/"+kubefields.NestedString(item, "name"))
			}
		case object:
			addImagesIn(found, at+"/args", "", strings.Join(append(kubefields.NestedStrings(v, "command"), kubefields.NestedStrings(v, "args")...), " "))
			for _, variable := range kubefields.Nested[[]any](v, "env") {
				name := kubefields.NestedString(variable, "name")
				addImagesIn(found, at+"/env/"+name, name, kubefields.NestedString(variable, "value"))
			}
			for key, item := range v {
				search(item, at+"/"+key)
			}
		}
	}
	search(tree["spec"], "/spec")
	return found
}

var (
	// inRegistry matches a name that starts with a host, and has a digest or a tag such as v1.2 or latest.
	inRegistry = regexp.MustCompile(`^([\w-]+(\.[\w-]+)+|localhost)(:\d+)?/[^:@]+(:(v?\d|latest$)|.*@sha256:)`)
	// afterImageKey matches a name with a tag or a digest. Without a word before it, that could be a host and a port.
	afterImageKey = regexp.MustCompile(`[:@][^/]+$`)
)

// addImagesIn adds each word of a text that is an image by its form, or by a key such as --reloader-image before it. The
// name is the key of the whole text, or "".
func addImagesIn(found map[string][]string, at, name, text string) {
	previous := name
	for word := range workload.ImageWords(text) {
		key := strings.TrimSuffix(previous, ":")
		if word != ":" { // JSON has one after each key.
			previous = word
		}
		if !strings.Contains(word, ":") {
			continue
		}
		hasImageKey := strings.HasSuffix(strings.ToLower(key), "image")
		isImage := (hasImageKey && afterImageKey.MatchString(word)) || (strings.Contains(word, "/") && inRegistry.MatchString(word))
		if !isImage {
			continue
		}
		if _, err := reference.ParseNormalizedNamed(word); err == nil {
			found[at+"/"+key] = append(found[at+"/"+key], word)
		}
	}
}

// CanHoldImages reports false for the fields of an object in which an image only describes something.
func CanHoldImages(field values.Path) bool {
	return !slices.ContainsFunc(field, func(step values.Step) bool { return step.Key == "metadata" || step.Key == manualKey })
}
