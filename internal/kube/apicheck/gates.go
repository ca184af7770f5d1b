package apicheck

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// withoutGated returns the errors that every cluster reports, whatever its feature gates. Kubernetes keeps the gates
// for the whole process, so they stay at their defaults and their errors are left out afterwards.
func withoutGated(errs field.ErrorList) field.ErrorList {
	return slices.DeleteFunc(slices.Clone(errs), gated)
}

// strictAddress matches the errors of the gate StrictIPCIDRValidation.
var strictAddress = regexp.MustCompile(`must not have leading 0s|IPv4-mapped IPv6|beyond the prefix length`)

func gated(err *field.Error) bool {
	is := func(suffix string, candidates ...string) bool {
		return strings.HasSuffix(err.Field, suffix) && slices.Contains(candidates, fmt.Sprint(badValue(err)))
	}
	switch {
	case strictAddress.MatchString(err.Detail), strings.Contains(firstLine(err.Detail), "feature gate"):
		return true
	case is("spec.minReplicas", "0"): // HPAScaleToZero
		return true
	case is(".seLinuxChangePolicy", "MountOption"): // SELinuxMount
		return true
	case strings.Contains(err.Field, ".tolerations[") && is(".operator", "Lt", "Gt"): // TaintTolerationComparisonOperators
		return true
	case strings.HasSuffix(err.Field, ".hostNetwork") && strings.Contains(err.Detail, "hostUsers"): // UserNamespacesHostNetworkSupport
		return true
	}
	return err.Field == "nodeAffinity" // MutablePVNodeAffinity
}
