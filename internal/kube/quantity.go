package kube

import (
	"fmt"
	"regexp"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var (
	quantityForm = regexp.MustCompile(`^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?([KMGTPE]i|[numkMGTPE%])?$`)
	quantityKey  = regexp.MustCompile(`(?i)\b(limits|requests|hard)[.\[]|(cpu|memory|storage|size|available|surge)$`)
	// hugeExponent matches a number whose comparison would take minutes.
	hugeExponent = regexp.MustCompile(`[eE][+-]?\d{3}`)
)

// BothQuantities reports whether both values are quantities or percentages, as numbers or strings. It also requires a
// unit on one value, or a key that suggests a quantity, so that image tags such as 1.10 and "1.9" do not match.
func BothQuantities(path values.Path, a, b any) bool {
	x, y := quantityForm.FindStringSubmatch(fmt.Sprint(a)), quantityForm.FindStringSubmatch(fmt.Sprint(b))
	return x != nil && y != nil && (x[1]+y[1] != "" || quantityKey.MatchString(path.String()))
}

// ParseQuantity reads a string or a number, and reports whether it is a quantity of a usable size.
func ParseQuantity(value any) (resource.Quantity, bool) {
	text := fmt.Sprint(value)
	if hugeExponent.MatchString(text) {
		return resource.Quantity{}, false
	}
	quantity, err := resource.ParseQuantity(text)
	return quantity, err == nil
}
