package scan

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// found is a hit of the detector with its value. It must never be printed.
type found struct {
	hit   secret.Hit
	place string // as an exception spells it
	value any
}

func (f found) samePlace(other found) bool {
	return f.place == other.place && f.hit.Rule == other.hit.Rule
}

func (f found) sameValue(other found) bool { return values.Equal(f.value, other.value) }

func (f found) namedBy(e config.Exception) bool { return e.Path == f.place && e.Rule == f.hit.Rule }

// find returns the secrets of a file: in its values, in its comments, and in text that Helm ignores. The object
// argument is as in Update.
func find(detector *secret.Detector, text []byte, object string) (all []found) {
	prefix := ""
	if object != "" {
		prefix = object + ":"
	}
	doc, err := values.Parse("", text)
	if err == nil {
		tree := valuefile.Computed(doc)
		for _, hit := range detector.Scan(tree) {
			all = append(all, found{hit, prefix + hit.Place(), valueOf(detector, tree, hit)})
		}
		valuefile.OtherComments(doc, func(_ int, comment string) {
			for _, hit := range detector.ScanComment(comment) {
				all = append(all, found{hit, prefix + hit.Place(), comment})
			}
		})
		if len(doc.Warnings) == 0 && !doc.MoreDocuments {
			return all
		}
	}
	for _, hit := range detector.Scan(string(text)) {
		all = append(all, found{hit, prefix + hit.Inside.String(), string(text)})
		if len(hit.Inside) > 1 && hit.Inside[0].IsIndex { // Helm 4 merges a later document into the values
			all = append(all, found{hit, prefix + hit.Inside[1:].String(), string(text)})
		}
	}
	return all
}

// valueOf returns the smallest part of a tree that is sure to hold a hit's secret. In an embedded document that is
// the one value, so that the rest of a configuration file can change. Any other text counts as a whole.
func valueOf(detector *secret.Detector, tree map[string]any, hit secret.Hit) any {
	value := lookup(detector, tree, hit.Path)
	text, isText := value.(string)
	if !isText || hit.Inside == nil {
		return value
	}
	embedded, err := values.Parse("", []byte(text))
	if err != nil || len(embedded.Warnings) > 0 || embedded.MoreDocuments {
		return text
	}
	inner, _ := values.Lookup(embedded.Values, hit.Inside)
	if _, isText := inner.(string); !isText || slices.ContainsFunc(hit.Inside, isMasked) {
		return text
	}
	return inner
}

// lookup returns the value at the path of a hit. Where the path hides a key, it returns all entries with such keys.
func lookup(detector *secret.Detector, tree map[string]any, path values.Path) any {
	masked := slices.IndexFunc(path, isMasked)
	if masked >= 0 {
		path = path[:masked]
	}
	value, exists := values.Lookup(tree, path)
	if !exists {
		return tree
	}
	parent, _ := value.(map[string]any)
	hidden := map[string]any{}
	for key, entry := range parent {
		if masked >= 0 && isMasked(detector.MaskPath(path.Key(key))[masked]) {
			hidden[key] = entry
		}
	}
	if len(hidden) == 0 {
		return value
	}
	return hidden
}

func isMasked(step values.Step) bool { return step.Key == urlmask.Mask }
