package secrets

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// place is what a field of an object holds, as far as masks are concerned.
type place int

const (
	// freeText can hold anything, as an argument or an entry of a ConfigMap does.
	freeText place = iota
	// structure holds a name, a label, a selector, a port or a keyword, which a mask would make invalid.
	structure
	// secretData is an entry of a Secret or of a Secret template, or a field of a Secret that can repeat one.
	secretData
	// inlineValue is a value that an Application gives to its chart or plugin.
	inlineValue
)

var (
	plainWord = regexp.MustCompile(`^[a-z]+([-.][a-z]+)*$`)
	// commonWord matches the words that are a part of many flags and names, but that the detector can take for a secret.
	commonWord = regexp.MustCompile(`^(admin|credential|default|password|private|public|secret|token|user)s?$`)
	// freeKey matches the fields of built-in kinds at and below which any text can stand.
	freeKey = regexp.MustCompile(`^(annotations|args|binaryData|caBundle|command|data|options|parameters|url|value|volumeAttributes)$`)
	// structureKey matches the fields of custom resources that name something, and structureParent the maps and lists of those.
	structureKey    = regexp.MustCompile(`^(apiVersion|group|image|kind|name|namespace|path|project|protocol|repoURL|targetRevision|type)$|[a-z](Name|Policy|Type)$`)
	structureParent = regexp.MustCompile(`^(labels|matchExpressions|ports|resources|selector)$|[a-z](Labels|Refs?|Selector)$`)
	portKey         = regexp.MustCompile(`^port$|[a-z]Port$`)
	// versionKey matches the fields that name an image or a git revision.
	versionKey = regexp.MustCompile(`^(image|imageName|repository|tag|targetRevision)$`)
	// toolAnnotation matches the annotations that tell Argo CD, Helm and Kubernetes what to do with an object.
	toolAnnotation = regexp.MustCompile(`^(argocd\.argoproj\.io|helm\.sh|kubernetes\.io)/`)
)

// isPlainWord reports whether a text is a lower-case word or name without digits, which manifests also have by chance.
func isPlainWord(text string) bool { return plainWord.MatchString(text) }

// namesVersion reports whether a path leads to an image or a git revision. A plain word there, such as main, is shown whether
// or not a Secret has it too, and so tells nothing about that Secret. A field that is made from the Secret's own value is
// still masked.
func namesVersion(at values.Path) bool {
	return len(at) > 0 && versionKey.MatchString(at[len(at)-1].Key)
}

// placeOf returns the place of the scalar at a path of an object.
func placeOf(o manifest.Object, at values.Path) place {
	keys := keysOf(at)
	last := keys[len(keys)-1]
	isAnnotation := slices.Contains(keys, "annotations")
	switch {
	case isSecretEntry(o.Tree, at):
		return secretData
	case isAnnotation && toolAnnotation.MatchString(last):
		return structure
	case graph.IsSecretID(o.ID):
		isKnown := slices.Contains([]string{"apiVersion", "immutable", "kind", "metadata", "type"}, keys[0])
		if isAnnotation || !isKnown {
			return secretData
		}
		return structure
	case isInlineValue(o.ID, keys):
		return inlineValue
	case slices.ContainsFunc(keys, freeKey.MatchString):
		return freeText
	case isBuiltIn(o.ID), keys[0] == "metadata":
		return structure
	case structureKey.MatchString(last), portKey.MatchString(last), slices.ContainsFunc(keys, structureParent.MatchString):
		return structure
	}
	return freeText
}

// keysOf returns the keys of a path, without its indexes.
func keysOf(at values.Path) (keys []string) {
	for _, step := range at {
		if !step.IsIndex {
			keys = append(keys, step.Key)
		}
	}
	return keys
}

func isBuiltIn(id manifest.ID) bool {
	return !strings.Contains(id.Group, ".") || strings.HasSuffix(id.Group, ".k8s.io")
}

// isSecretEntry reports whether a path leads into the data of a Secret, or of a Secret template.
func isSecretEntry(tree object, at values.Path) bool {
	for depth, step := range at {
		if step.Key != "data" && step.Key != "stringData" {
			continue
		}
		if kind, _ := values.Lookup(tree, slices.Clip(at[:depth]).Key("kind")); kind == "Secret" {
			return true
		}
	}
	return false
}

// isInlineValue reports whether keys lead to the values or parameters in an Application or a set. The name of a
// parameter is not among them, and neither are the values of a selector.
func isInlineValue(id manifest.ID, keys []string) bool {
	if id.Group != graph.ArgoGroup || !strings.HasPrefix(id.Kind, argocd.Kind) {
		return false
	}
	start := slices.IndexFunc(keys, func(key string) bool { return key == "values" || key == "valuesObject" || key == "parameters" })
	if start < 0 || slices.Contains(keys[:start], "matchExpressions") {
		return false
	}
	return !slices.Equal(keys[start:], []string{"parameters", "name"})
}
