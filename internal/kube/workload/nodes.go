package workload

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RunsOnEveryNode reports whether an object is, or makes, a DaemonSet.
func RunsOnEveryNode(o manifest.Object) bool {
	k, _ := kindOf(o)
	return k.controller == daemonSet
}

// Narrowing is a change of a DaemonSet that takes its pods off some nodes.
type Narrowing struct {
	At values.Path
	// Nodes describes those nodes, as in "the nodes without the label pool=infra".
	Nodes string
}

// placement holds the fields of a pod that decide on which nodes a DaemonSet runs.
type placement struct {
	NodeName     string
	NodeSelector map[string]string
	Affinity     struct{ NodeAffinity corev1.NodeAffinity }
	Tolerations  []corev1.Toleration
	HostNetwork  bool
}

// Narrowings returns the changes that take a DaemonSet off nodes. It does not know which nodes the cluster has.
func Narrowings(before, after manifest.Object) (found []Narrowing) {
	if !RunsOnEveryNode(before) || !RunsOnEveryNode(after) {
		return nil
	}
	oldPod, _ := PodOf(before)
	pod, _ := PodOf(after)
	old, hadPlacement := placementOf(oldPod)
	now, hasPlacement := placementOf(pod)
	if !hadPlacement || !hasPlacement {
		return nil
	}
	add := func(of Pod, field, nodes string) { found = append(found, Narrowing{of.Field(dotted(field)), nodes}) }
	oldNodes := old.alternatives()
	for _, key := range slices.Sorted(maps.Keys(now.NodeSelector)) {
		if label := now.NodeSelector[key]; !allFit(oldNodes, []term{{hasLabel(key, label)}}) {
			add(pod, "spec.nodeSelector", "the nodes without the label "+key+"="+label)
		}
	}
	if !allFit(oldNodes, now.affinityTerms()) {
		add(pod, "spec.affinity.nodeAffinity", "the nodes that do not match its new node affinity")
	}
	if now.NodeName != "" && now.NodeName != old.NodeName {
		add(pod, "spec.nodeName", "all nodes but one")
	}
	for _, toleration := range old.Tolerations {
		if taint := now.untolerated(toleration); taint != "" {
			add(oldPod, "spec.tolerations", "the nodes with "+taint)
		}
	}
	return found
}

// placementOf reports false for a pod that does not decode. The API server refuses that.
func placementOf(pod Pod) (p placement, ok bool) {
	err := json.Unmarshal([]byte(phrase.JSON(kubefields.NestedMap(pod.Template, "spec"))), &p)
	return p, err == nil && pod.Template != nil
}

// term holds requirements that a node has to meet together.
type term []corev1.NodeSelectorRequirement

func hasLabel(key, value string) corev1.NodeSelectorRequirement {
	return corev1.NodeSelectorRequirement{Key: key, Operator: corev1.NodeSelectorOpIn, Values: []string{value}}
}

// affinityTerms returns the terms of the required node affinity, of which a node has to fit one. Without such an affinity,
// there is one term that fits all nodes.
func (p placement) affinityTerms() (terms []term) {
	required := p.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	if required == nil {
		return []term{nil}
	}
	for _, t := range required.NodeSelectorTerms {
		if all := slices.Concat(t.MatchExpressions, t.MatchFields); len(all) > 0 { // An empty term fits no node.
			terms = append(terms, all)
		}
	}
	return terms
}

// alternatives is like affinityTerms, with the node selector in each term. A pod that names no operating system counts
// as one for Linux, so that a chart which begins to say so raises no alarm.
func (p placement) alternatives() []term {
	terms := p.affinityTerms()
	for i, t := range terms {
		for key, value := range p.NodeSelector {
			t = append(t, hasLabel(key, value))
		}
		if !slices.ContainsFunc(t, func(r corev1.NodeSelectorRequirement) bool { return r.Key == corev1.LabelOSStable }) {
			t = append(t, hasLabel(corev1.LabelOSStable, "linux"))
		}
		terms[i] = t
	}
	return terms
}

// allFit reports whether the nodes of each old term fit one of the new terms.
func allFit(old, now []term) bool {
	for _, t := range old {
		if !slices.ContainsFunc(now, t.implies) {
			return false
		}
	}
	return true
}

// implies reports whether each node that fits a term also fits another one. For each label, it tries a node without it,
// one with each value that the terms name, and one with any other value.
func (t term) implies(other term) bool {
	const anyOther = "?" // No label can have this value.
	for _, wanted := range other {
		tried := []*string{nil, new(anyOther)}
		for _, r := range append(slices.Clip(t), wanted) {
			tried = append(tried, valuesAround(r)...)
		}
		leaves := func(value *string) bool { return t.allows(wanted.Key, value) && !meets(value, wanted) }
		if slices.ContainsFunc(tried, leaves) {
			return false
		}
	}
	return true
}

// valuesAround returns the values of a requirement, and the neighbours of those that are numbers.
func valuesAround(r corev1.NodeSelectorRequirement) (found []*string) {
	for _, value := range r.Values {
		found = append(found, &value)
		if n, err := strconv.Atoi(value); err == nil {
			found = append(found, new(strconv.Itoa(n-1)), new(strconv.Itoa(n+1)))
		}
	}
	return found
}

// allows reports whether a node with a value of a label can fit the term. The value is nil if the node lacks the label.
func (t term) allows(key string, value *string) bool {
	return !slices.ContainsFunc(t, func(r corev1.NodeSelectorRequirement) bool { return r.Key == key && !meets(value, r) })
}

func meets(value *string, r corev1.NodeSelectorRequirement) bool {
	if value == nil {
		return r.Operator == corev1.NodeSelectorOpNotIn || r.Operator == corev1.NodeSelectorOpDoesNotExist
	}
	switch r.Operator {
	case corev1.NodeSelectorOpIn:
		return slices.Contains(r.Values, *value)
	case corev1.NodeSelectorOpNotIn:
		return !slices.Contains(r.Values, *value)
	case corev1.NodeSelectorOpGt, corev1.NodeSelectorOpLt:
		return isBeyond(*value, r)
	}
	return r.Operator == corev1.NodeSelectorOpExists
}

// isBeyond reports whether a value meets a requirement with Gt or Lt.
func isBeyond(value string, r corev1.NodeSelectorRequirement) bool {
	n, err := strconv.Atoi(value)
	if err != nil || len(r.Values) != 1 {
		return false
	}
	bound, _ := strconv.Atoi(r.Values[0]) // The API server refuses anything else.
	if r.Operator == corev1.NodeSelectorOpGt {
		return n > bound
	}
	return n < bound
}

// untolerated describes the taints that an earlier toleration covers and the pod no longer does, or returns "".
// PreferNoSchedule keeps no DaemonSet off a node.
func (p placement) untolerated(old corev1.Toleration) string {
	tolerations := slices.Concat(p.Tolerations, p.addedByController())
	var lost []corev1.TaintEffect
	for _, effect := range []corev1.TaintEffect{corev1.TaintEffectNoSchedule, corev1.TaintEffectNoExecute} {
		isCovered := slices.ContainsFunc(tolerations, func(t corev1.Toleration) bool { return hasEffect(t, effect) && covers(t, old) })
		if hasEffect(old, effect) && !isCovered && !isNeverSet(old.Key, effect) {
			lost = append(lost, effect)
		}
	}
	if lost == nil {
		return ""
	}
	effect := ""
	if len(lost) == 1 {
		effect = string(lost[0])
	}
	if old.Key == "" {
		return phrase.Join(" ", "a", effect, "taint that it no longer tolerates")
	}
	return "the taint " + phrase.Join(":", phrase.Join("=", old.Key, old.Value), effect)
}

func hasEffect(t corev1.Toleration, effect corev1.TaintEffect) bool {
	return t.Effect == "" || t.Effect == effect
}

// covers reports whether a toleration takes all keys and values that another one does.
func covers(t, other corev1.Toleration) bool {
	if t.Operator == corev1.TolerationOpExists {
		return t.Key == "" || t.Key == other.Key
	}
	return other.Operator != corev1.TolerationOpExists && t.Key == other.Key && t.Value == other.Value
}

// conditionTaints returns the keys of the taints that Kubernetes gives a node only with the effect NoSchedule, and that
// every DaemonSet tolerates.
func conditionTaints() []string {
	return []string{corev1.TaintNodeDiskPressure, corev1.TaintNodeMemoryPressure, corev1.TaintNodePIDPressure, corev1.TaintNodeUnschedulable}
}

// isNeverSet reports whether Kubernetes owns the key of a taint, and does not use it with an effect.
func isNeverSet(key string, effect corev1.TaintEffect) bool {
	isOfCondition := slices.Contains(conditionTaints(), key) || key == corev1.TaintNodeNetworkUnavailable
	return isOfCondition && effect == corev1.TaintEffectNoExecute
}

// addedByController returns the tolerations that the DaemonSet controller gives to each pod.
func (p placement) addedByController() (added []corev1.Toleration) {
	add := func(effect corev1.TaintEffect, keys ...string) {
		for _, key := range keys {
			added = append(added, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists, Effect: effect})
		}
	}
	add(corev1.TaintEffectNoExecute, corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable)
	add(corev1.TaintEffectNoSchedule, conditionTaints()...)
	if p.HostNetwork {
		add(corev1.TaintEffectNoSchedule, corev1.TaintNodeNetworkUnavailable)
	}
	return added
}
