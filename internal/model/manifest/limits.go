package manifest

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

const (
	// maxDepth limits the nesting of maps and lists. An Application can embed values of 128 levels, and the schemas of CRDs
	// have fewer than that.
	maxDepth = 200
	// maxEntries limits the keys and list items of a rendering. That is about 40 MB of CRDs.
	maxEntries = 1_000_000
	maxObjects = 20_000 // of a rendering
)

func tooLarge(t Text, most int, what string) error {
	return fmt.Errorf("%s: %w: %w", t.Source, ErrObject, limit.Errorf("the manifests have more than %d %s", most, what))
}

// checkEntries returns an error if a rendering is too large to hold in memory once it is parsed.
func checkEntries(texts []Text) error {
	total := 0
	for _, t := range texts {
		entries, _ := limit.Entries(t.Content)
		total += entries
		if total > maxEntries {
			return tooLarge(t, maxEntries, "keys and list items")
		}
	}
	return nil
}

// splitWithinLimits is like split, but refuses in linear time what would take too long to parse or compare.
func splitWithinLimits(content string) ([]*unstructured.Unstructured, error) {
	if err := limit.YAML(content); err != nil {
		return nil, err
	}
	errDepth := func() error { return limit.Errorf("nested more than %d levels deep", maxDepth) }
	trees, err := split(content)
	if limit.TooDeep(err) {
		return nil, errDepth()
	}
	for _, tree := range trees {
		if deeperThan(maxDepth, tree.Object) {
			return nil, errDepth()
		}
	}
	return trees, err
}

func deeperThan(levels int, value any) bool {
	switch x := value.(type) {
	case map[string]any:
		for _, item := range x {
			if levels == 0 || deeperThan(levels-1, item) {
				return true
			}
		}
	case []any:
		for _, item := range x {
			if levels == 0 || deeperThan(levels-1, item) {
				return true
			}
		}
	}
	return false
}
