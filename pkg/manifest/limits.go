package manifest

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
)

// maxDepth limits the nesting of maps and lists, because a comparison takes more than quadratic time in it. An
// Application can embed values of 128 levels, and the schemas of CRDs have fewer than that.
const maxDepth = 200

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
