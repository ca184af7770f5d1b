package kubefields

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var (
	quantityForm = regexp.MustCompile(`^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?([KMGTPE]i|[numkMGTPE%])?$`)
	quantityKey  = regexp.MustCompile(`(?i)\b(limits|requests|hard)[.\[]|(cpu|memory|storage|size|available|surge)$`)
	// hugeExponent matches a number whose comparison would take minutes.
	hugeExponent = regexp.MustCompile(`[eE][+-]?\d{3}`)
	// bytesResource matches the names of the resources and fields that are measured in bytes.
	bytesResource = regexp.MustCompile(`^((limits|requests)\.)?(memory|storage|ephemeral-storage|hugepages-\w+)$|^sizeLimit$`)
	plainOrMilli  = regexp.MustCompile(`^(\d+\.?\d*|\.\d+)(m?)$`)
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

// IsInBytes reports whether a resource, such as memory or requests.storage, is measured in bytes.
func IsInBytes(resourceName string) bool { return bytesResource.MatchString(resourceName) }

// MeantAmount returns what an amount of memory or storage probably means if its unit is a slip, such as 512Mi for 512m, or
// else "". A large amount is none: Kubernetes itself writes 1.2Gi as 1288490188800m.
func MeantAmount(resourceName string, amount any) string {
	const (
		leastBytes  = 1e6
		mostMemory  = 64   // A plain number up to this one suggests Gi, and a larger one Mi.
		mostStorage = 1000 // It does the same for a volume.
	)
	match := plainOrMilli.FindStringSubmatch(fmt.Sprint(amount))
	if match == nil || !IsInBytes(resourceName) {
		return ""
	}
	digits, isMilli := match[1], match[2] != ""
	number, _ := strconv.ParseFloat(digits, 64) // A number out of range becomes infinite.
	suggestsGi := number <= mostMemory || (strings.HasSuffix(resourceName, "storage") && number <= mostStorage)
	switch {
	case number == 0, number >= leastBytes:
		return ""
	case suggestsGi && !isMilli:
		return digits + "Gi"
	}
	return digits + "Mi"
}
