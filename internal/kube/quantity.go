package kube

import (
	"fmt"
	"regexp"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var (
	quantityForm = regexp.MustCompile(`^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?([KMGTPE]i|[numkMGTPE%])?$`)
	quantityKey  = regexp.MustCompile(`(?i)\b(limits|requests|hard)[.\[]|(cpu|memory|storage|size|available|surge)$`)
)

// BothQuantities reports whether both values are quantities or percentages, as numbers or strings. It also requires a
// unit on one value, or a key that suggests a quantity, so that image tags such as 1.10 and "1.9" do not match.
func BothQuantities(path values.Path, a, b any) bool {
	x, y := quantityForm.FindStringSubmatch(fmt.Sprint(a)), quantityForm.FindStringSubmatch(fmt.Sprint(b))
	return x != nil && y != nil && (x[1]+y[1] != "" || quantityKey.MatchString(path.String()))
}
