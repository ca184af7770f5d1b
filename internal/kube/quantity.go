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

// BothQuantities reports whether both values are quantities or percentages, which may be numbers or strings. One must have
// a unit or the key must say so, or else the tag 1.10 would pass for "1.9".
func BothQuantities(path values.Path, a, b any) bool {
	x, y := quantityForm.FindStringSubmatch(fmt.Sprint(a)), quantityForm.FindStringSubmatch(fmt.Sprint(b))
	return x != nil && y != nil && (x[1]+y[1] != "" || quantityKey.MatchString(path.String()))
}
