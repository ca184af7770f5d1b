package judge

// The kinds that changes deploy.
const (
	kindApplication = "Application"
	kindSet         = "ApplicationSet"
	kindClaim       = "PersistentVolumeClaim"
	kindConfigMap   = "ConfigMap"
	kindCRD         = "CustomResourceDefinition"
	kindNamespace   = "Namespace"
	kindSecret      = "Secret"
	kindStatefulSet = "StatefulSet"
)

// The annotations that decide how Argo CD syncs an object.
const (
	syncOptions = "argocd.argoproj.io/sync-options"
	argoHook    = "argocd.argoproj.io/hook"
	helmHook    = "helm.sh/hook"

	forceReplace = "Force=true,Replace=true"
)

// The retention policies of a StatefulSet.
const (
	deleteClaims = "Delete"
	retainClaims = "Retain"
)

// valueLabel holds the value that edits change. The API server accepts a new label on every kind.
const valueLabel = "value"

// object is an item that is neither an Application nor a set.
type object struct {
	metadata
	kind  string
	value string

	// These are for a StatefulSet.
	replicas                int
	whenDeleted, whenScaled string
}

func (r *repo) newObject(kind string) *object {
	o := &object{kind: kind, value: firstValue, replicas: 2, whenDeleted: retainClaims, whenScaled: retainClaims}
	o.name = r.unique("object")
	o.file = o.name + ".yaml"
	return o
}

func (r *repo) randomObject() *object {
	kind := oneOf(r, kindConfigMap, kindConfigMap, kindConfigMap, kindSecret, kindClaim, kindClaim, kindClaim, kindClaim, kindStatefulSet)
	// A CRD is rare, because it makes Argo CD read all schemas again.
	if r.chance(1) {
		kind = kindCRD
	}
	o := r.newObject(kind)
	o.file = r.randomFile(o.name)
	o.whenDeleted = oneOf(r, deleteClaims, retainClaims)
	o.whenScaled = oneOf(r, deleteClaims, retainClaims)
	if r.chance(25) {
		o.annotations = r.randomOptions(kind)
	}
	return o
}

func (r *repo) randomOptions(kind string) tree {
	options := []tree{
		{syncOptions: "Prune=false"},
		{syncOptions: "Prune=confirm"},
		{syncOptions: "Delete=false"},
		{syncOptions: "Delete=confirm"},
		{"helm.sh/resource-policy": "keep"},
	}
	if kind == kindApplication || kind == kindSet {
		return pick(r, options)
	}
	options = append(options, tree{syncOptions: forceReplace}, tree{syncOptions: oneOf(r, forceReplace, "Force=true", "Replace=true")})
	if kind != kindCRD {
		options = append(options, oneOf(r, tree{argoHook: "PreSync"}, tree{argoHook: "Sync"}, tree{argoHook: "PostSync"}, tree{helmHook: "pre-upgrade"}))
	}
	return pick(r, options)
}

func (o *object) manifest(r *repo) tree {
	meta := tree{"labels": tree{Label: r.name, valueLabel: o.value}}
	claim := tree{"accessModes": []any{"ReadWriteOnce"}, "resources": tree{"requests": tree{"storage": "1Gi"}}}
	m := o.header(r, "v1", o.kind, meta)
	switch o.kind {
	case kindConfigMap:
		m["data"] = tree{"level": "info"}
	case kindSecret:
		m["data"] = tree{"word": "bGFudGVybg=="}
	case kindClaim:
		m["spec"] = claim
	case kindStatefulSet:
		// The claims get the labels of the selector. No pod becomes ready, so the controller must not wait for one.
		labels := tree{Label: r.name, "app": o.name}
		m["apiVersion"] = "apps/v1"
		m["spec"] = tree{
			"replicas":                             o.replicas,
			"podManagementPolicy":                  "Parallel",
			"persistentVolumeClaimRetentionPolicy": tree{"whenDeleted": o.whenDeleted, "whenScaled": o.whenScaled},
			"selector":                             tree{"matchLabels": labels},
			"template":                             tree{"metadata": tree{"labels": labels}, "spec": tree{"containers": []any{tree{"name": "db", "image": "db:1"}}}},
			"volumeClaimTemplates":                 []any{tree{"metadata": tree{"name": "data"}, "spec": claim}},
		}
	case kindCRD:
		group := o.name + "." + r.name + ".example.test"
		meta["name"] = "widgets." + group
		m = o.header(r, "apiextensions.k8s.io/v1", o.kind, meta)
		m["spec"] = tree{
			"group":    group,
			"scope":    "Namespaced",
			"names":    tree{"kind": "Widget", "plural": "widgets"},
			"versions": []any{tree{"name": "v1", "served": true, "storage": true, "schema": tree{"openAPIV3Schema": tree{"type": "object"}}}},
		}
	}
	return m
}
