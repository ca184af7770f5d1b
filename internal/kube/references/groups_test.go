package references

import (
	"slices"
	"testing"
)

func TestGroups(t *testing.T) {
	const (
		horizontal = "autoscaling/v2 HorizontalPodAutoscaler"
		vertical   = "autoscaling.k8s.io/v1 VerticalPodAutoscaler"
		keda       = "keda.sh/v1alpha1 ScaledObject"
		route      = gatewayGroup + "/v1 HTTPRoute"
		cert       = "cert-manager.io/v1 Certificate"
		rollout    = "argoproj.io/v1alpha1 Rollout"
		issuer     = "cert-manager.io/v1 Issuer"
		knative    = "serving.knative.dev/v1 Service"

		served, wrong, otherKind = "served", "wrong", "may be another kind"
	)
	for _, c := range []struct{ user, spec, target, want string }{
		{horizontal, "scaleTargetRef: {name: a, kind: Rollout, apiVersion: argoproj.io/v1alpha1}", rollout, served},
		{horizontal, "scaleTargetRef: {name: a, kind: Rollout, apiVersion: apps/v1}", rollout, wrong},
		{horizontal, "scaleTargetRef: {name: a, kind: Deployment, apiVersion: apps/v1beta1}", deployment, served},
		{horizontal, "scaleTargetRef: {name: a, kind: Deployment, apiVersion: v1}", deployment, wrong},
		{horizontal, "scaleTargetRef: {name: a, kind: Deployment, apiVersion: argoproj.io/v1alpha1}", deployment, wrong},
		{horizontal, "scaleTargetRef: {name: a, kind: StatefulSet, apiVersion: apps.kruise.io/v1beta1}", "apps/v1 StatefulSet", otherKind},
		{keda, "scaleTargetRef: {name: a}", deployment, served},
		{keda, "scaleTargetRef: {name: a, kind: Rollout}", rollout, wrong},
		{vertical, "targetRef: {name: a, kind: Deployment, apiVersion: extensions/v1beta1}", deployment, served},
		{vertical, "targetRef: {name: a, kind: Rollout, apiVersion: apps/v1}", rollout, wrong},
		{rollout, "workloadRef: {name: a, kind: Deployment, apiVersion: apps/v1}", deployment, served},
		{rollout, "workloadRef: {name: a, kind: Deployment, apiVersion: argoproj.io/v1alpha1}", deployment, wrong},
		{route, "rules: [{backendRefs: [{name: a, group: ''}]}]", "v1 Service", served},
		{route, "rules: [{backendRefs: [{name: a, group: v1}]}]", "v1 Service", wrong},
		{route, "rules: [{backendRefs: [{name: a, group: ''}]}]", knative, served},
		{route, "rules: [{backendRefs: [{name: a, group: serving.knative.dev}]}]", knative, served},
		{route, "parentRefs: [{name: a, kind: Service, group: core}]", "v1 Service", served},
		{route, "parentRefs: [{name: a, group: ''}]", gatewayGroup + "/v1 Gateway", wrong},
		{cert, "issuerRef: {name: a, group: ''}", issuer, served},
		{cert, "issuerRef: {name: a, group: cert-manager.io/v1}", issuer, wrong},
		{cert, "issuerRef: {name: a, group: example.test}", issuer, otherKind},
	} {
		r := From(parse(t, c.user, "spec: {"+c.spec+"}"))[0]
		got := wrong
		if slices.ContainsFunc(Offers(parse(t, c.target, pod(""))), func(o Offer) bool { return o.Serves(r) }) {
			got = served
		} else if r.MayNameOtherKind() {
			got = otherKind
		}
		if got != c.want {
			t.Errorf("%s with %s: got %q, want %q", c.user, c.spec, got, c.want)
		}
	}
}
