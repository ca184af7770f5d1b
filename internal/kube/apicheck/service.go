package apicheck

import (
	"cmp"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"
	serviceutil "k8s.io/kubernetes/pkg/api/service"
	"k8s.io/kubernetes/pkg/apis/core"
	corevalidation "k8s.io/kubernetes/pkg/apis/core/validation"
)

// These are placeholders for what the API server allocates to a Service.
const (
	allocatedIP   = "192.0.2.1"
	allocatedPort = 32767
)

func createService(service *core.Service) field.ErrorList {
	complete(service)
	return append(corevalidation.ValidateServiceCreate(service), validateSingleStack(service)...)
}

func updateService(service, old *core.Service) field.ErrorList {
	if hasClusterIP(old) && hasClusterIP(service) {
		keepAddresses(&service.Spec, &old.Spec)
	}
	if serviceutil.NeedsHealthCheck(old) && serviceutil.NeedsHealthCheck(service) {
		old.Spec.HealthCheckNodePort = cmp.Or(old.Spec.HealthCheckNodePort, service.Spec.HealthCheckNodePort)
		service.Spec.HealthCheckNodePort = cmp.Or(service.Spec.HealthCheckNodePort, old.Spec.HealthCheckNodePort)
	}
	complete(old)
	complete(service)
	dropFieldsOfOldType(service, old)
	return append(corevalidation.ValidateServiceUpdate(service, old), validateSingleStack(service)...)
}

// complete sets the fields that the API server sets before it validates a Service.
func complete(service *core.Service) {
	spec := &service.Spec
	if spec.ClusterIP != "" && len(spec.ClusterIPs) == 0 {
		spec.ClusterIPs = []string{spec.ClusterIP}
	}
	if serviceutil.NeedsHealthCheck(service) && spec.HealthCheckNodePort == 0 {
		spec.HealthCheckNodePort = allocatedPort
	}
}

// keepAddresses fills in the addresses that a manifest leaves to the API server. An address that only the new manifest
// names may be the allocated one, so it counts as unchanged. A Service with an address cannot become headless.
func keepAddresses(spec, old *core.ServiceSpec) {
	if old.ClusterIP == "" && spec.ClusterIP == core.ClusterIPNone {
		old.ClusterIP = allocatedIP
	}
	if old.ClusterIP == "" {
		old.ClusterIP = spec.ClusterIP
		old.ClusterIPs = spec.ClusterIPs
	}
	spec.ClusterIP = cmp.Or(spec.ClusterIP, old.ClusterIP)
	if len(spec.ClusterIPs) == 0 && spec.ClusterIP == old.ClusterIP {
		spec.ClusterIPs = old.ClusterIPs
	}
	if len(spec.IPFamilies) == 0 {
		spec.IPFamilies = old.IPFamilies
		if isSingleStack(spec) && len(spec.IPFamilies) > 1 {
			spec.IPFamilies = spec.IPFamilies[:1]
		}
	}
}

// dropFieldsOfOldType clears the unchanged fields that only the old type of a Service can have, as the API server does.
func dropFieldsOfOldType(service, old *core.Service) {
	spec := &service.Spec
	if hasClusterIP(old) && !hasClusterIP(service) {
		dropUnchanged(&spec.ClusterIP, old.Spec.ClusterIP)
		dropUnchanged(&spec.ClusterIPs, old.Spec.ClusterIPs)
		dropUnchanged(&spec.IPFamilies, old.Spec.IPFamilies)
		dropUnchanged(&spec.IPFamilyPolicy, old.Spec.IPFamilyPolicy)
	}
	if hasNodePorts(old) && !hasNodePorts(service) {
		for i, port := range spec.Ports {
			if slices.ContainsFunc(old.Spec.Ports, func(p core.ServicePort) bool { return p.NodePort == port.NodePort }) {
				spec.Ports[i].NodePort = 0
			}
		}
	}
	if serviceutil.NeedsHealthCheck(old) && !serviceutil.NeedsHealthCheck(service) {
		dropUnchanged(&spec.HealthCheckNodePort, old.Spec.HealthCheckNodePort)
	}
	if old.Spec.Type == core.ServiceTypeLoadBalancer && spec.Type != core.ServiceTypeLoadBalancer {
		dropUnchanged(&spec.AllocateLoadBalancerNodePorts, old.Spec.AllocateLoadBalancerNodePorts)
		dropUnchanged(&spec.LoadBalancerClass, old.Spec.LoadBalancerClass)
	}
	if serviceutil.ExternallyAccessible(old) && !serviceutil.ExternallyAccessible(service) {
		dropUnchanged(&spec.ExternalTrafficPolicy, old.Spec.ExternalTrafficPolicy)
	}
}

func dropUnchanged[T any](value *T, old T) {
	if reflect.DeepEqual(*value, old) {
		var zero T
		*value = zero
	}
}

// validateSingleStack has the one rule of the API server's allocator that holds in every cluster.
func validateSingleStack(service *core.Service) field.ErrorList {
	if hasClusterIP(service) && isSingleStack(&service.Spec) && len(service.Spec.IPFamilies) > 1 {
		return field.ErrorList{field.Invalid(field.NewPath("spec", "ipFamilyPolicy"), nil, "two IP families need PreferDualStack or RequireDualStack")}
	}
	return nil
}

func isSingleStack(spec *core.ServiceSpec) bool {
	return spec.IPFamilyPolicy != nil && *spec.IPFamilyPolicy == core.IPFamilyPolicySingleStack
}

func hasClusterIP(service *core.Service) bool {
	return service.Spec.Type != core.ServiceTypeExternalName
}

func hasNodePorts(service *core.Service) bool {
	return service.Spec.Type == core.ServiceTypeNodePort || service.Spec.Type == core.ServiceTypeLoadBalancer
}
