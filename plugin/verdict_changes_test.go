package plugin_test

import (
	"strings"
)

// verdict is what is true of a change, whichever command is asked.
type verdict string

const (
	syncs verdict = "it syncs"
	// suspect is a change that syncs, but probably not as its author means.
	suspect       verdict = "it is suspect"
	neverSyncs    verdict = "a sync keeps the live value"
	unmeant       verdict = "it has an amount that cannot be meant"
	suspectUpdate verdict = "its update is suspect"
	invalid       verdict = "it is invalid"
	immutable     verdict = "it changes an immutable field"
	tooLong       verdict = "it is too long for client-side apply"
	// mayFail is a refusal under a condition that only the cluster knows.
	mayFail     verdict = "it may fail"
	losesData   verdict = "it loses data"
	breaks      verdict = "it breaks a reference or a CRD, or exceeds a LimitRange"
	forbidden   verdict = "Pod Security forbids its pods"
	leavesNodes verdict = "a DaemonSet leaves nodes, or a database cannot open its data"
	idle        verdict = "it has no effect on the pods"
	lacksPods   verdict = "it leaves fewer pods running than it asks for"
	misleads    verdict = "a variable comes too early, or a password is random"
	overwrites  verdict = "it overwrites the object of another app"
	collides    verdict = "it fails because of another app"
)

// The ways of applying, as the syncOptions of an Application. A server-side diff is an annotation.
const (
	clientSide = ""
	serverSide = "ServerSideApply=true"
	replacing  = "Replace=true"
	serverDiff = "ServerSideDiff=true"
)

// objectChange takes an app from some objects to others. Each side is a YAML sequence without its brackets.
type objectChange struct {
	name          string
	before, after string
	way           string
	// spec holds further fields of the Application.
	spec string
	want verdict
	// onServer is true if an API server alone, without controllers or Argo CD, can confirm the verdict.
	onServer bool
}

// The objects of the changes. An edit replaces words in them, such as NOTE by an annotation.
const (
	podTemplate = "template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: 'a:1', env: [], resources: {limits: {memory: 1Gi}}}]}}"
	aDeployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a, annotations: {NOTE: a}}, " +
		"spec: {replicas: 2, selector: {matchLabels: {app: a}}, " + podTemplate + "}}"
	aDaemonSet   = "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a}, spec: {selector: {matchLabels: {app: a}}, " + podTemplate + "}}"
	claimSpec    = "spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 2Gi}}}"
	aClaim       = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a, annotations: {NOTE: a}}, " + claimSpec + "}"
	aStatefulSet = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {replicas: 2, selector: {matchLabels: {app: a}}, " + podTemplate +
		", volumeClaimTemplates: [{metadata: {name: data}, " + claimSpec + "}], persistentVolumeClaimRetentionPolicy: {whenScaled: Retain}}}"
	aDatabase = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {selector: {matchLabels: {app: a}}, " +
		"template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: 'postgres:18', volumeMounts: [{name: data, mountPath: /data}]}]}}, " +
		"volumeClaimTemplates: [{metadata: {name: data}, " + claimSpec + "}]}}"
	aConfigMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {NOTE: a}}, data: {level: info}}"
	aJob       = "{apiVersion: batch/v1, kind: Job, metadata: {name: a, annotations: {NOTE: a}}, " +
		"spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: 'a:1'}]}}}}"
	aBinding = "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: a}, " +
		"roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}}"
	aSlice      = "{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: a}, addressType: IPv4, endpoints: [{addresses: [192.0.2.1]}]}"
	aPrometheus = "{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: a}, " +
		"spec: {resources: {limits: {memory: 1Gi}, requests: {memory: 500Mi}}, storage: {volumeClaimTemplate: {" + claimSpec + "}}}}"
	// The recording has the CRD of an Alarm.
	anAlarm     = "{apiVersion: alarms.example.test/v1, kind: Alarm, metadata: {name: a}, spec: {every: 1m}}"
	aDefinition = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: bells.example.test}, spec: {group: example.test, " +
		"scope: Namespaced, names: {kind: Bell, plural: bells}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}"
	// aSharedRole is also among the objects of the app neighbour.
	aSharedRole = "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: shared}}"

	aService     = "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{name: tcp, port: 443}, {name: udp, port: 443, protocol: UDP}]}}"
	anAutoscaler = "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}, " +
		"spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}"
	aLimitRange = "{apiVersion: v1, kind: LimitRange, metadata: {name: a}, spec: {limits: [{type: Container, max: {memory: 1Gi}}]}}"

	noteAnnotation  = "NOTE: a"
	forceOption     = "argocd.argoproj.io/sync-options: Force=true"
	forceAndReplace = "argocd.argoproj.io/sync-options: 'Force=true,Replace=true'"
)

// objectChanges returns the changes that all commands have to agree on.
func objectChanges() []objectChange {
	with := func(object string, edits ...string) string { return strings.NewReplacer(edits...).Replace(object) }
	edit := func(name, way string, want verdict, object string, edits ...string) objectChange {
		return objectChange{name: name, way: way, want: want, before: object, after: with(object, edits...)}
	}
	add := func(name, way string, want verdict, object string) objectChange {
		return objectChange{name: name, way: way, want: want, before: aConfigMap, after: aConfigMap + ", " + object}
	}
	remove := func(name string, want verdict, object string) objectChange {
		return objectChange{name: name, want: want, before: aConfigMap + ", " + object, after: aConfigMap}
	}
	withSpec := func(c objectChange, spec string) objectChange {
		c.spec = spec
		return c
	}
	const (
		twice     = "env: [{name: A, value: a}, {name: A, value: b}]"
		respected = "RespectIgnoreDifferences=true"
		ignored   = "ignoreDifferences: [{group: apps, kind: StatefulSet, "
		byPointer = ignored + "jsonPointers: [/spec/volumeClaimTemplates]}]"
		byQuery   = ignored + "jqPathExpressions: ['.spec.volumeClaimTemplates[]?.spec.resources']}]"
	)
	long := "level: " + strings.Repeat("x", 270_000)

	changes := []objectChange{
		edit("more-replicas", clientSide, syncs, aDeployment, "replicas: 2", "replicas: 3"),
		edit("new-image", serverSide, syncs, aDeployment, "a:1", "a:2"),
		edit("restart", replacing, syncs, aDeployment, "1Gi", "2Gi"),
		edit("restart-after-a-diff", serverDiff, syncs, aDeployment, "1Gi", "2Gi"),
		edit("invalid-quantity", clientSide, invalid, aDeployment, "1Gi", "1GB"),
		edit("invalid-quantity-server-side", serverSide, invalid, aDeployment, "1Gi", "1GB"),
		edit("invalid-quantity-replaced", replacing, invalid, aDeployment, "1Gi", "1GB"),
		edit("negative-replicas", clientSide, invalid, aDeployment, "replicas: 2", "replicas: -1"),
		edit("unknown-field", clientSide, suspect, aDeployment, "limits", "limit"),
		edit("unknown-field-server-side", serverSide, invalid, aDeployment, "limits", "limit"),
		edit("unknown-field-in-a-diff", serverDiff, invalid, aDeployment, "limits", "limit"),
		edit("unknown-field-replaced", replacing, suspect, aDeployment, "limits", "limit"),
		edit("unknown-field-own-option", clientSide, invalid, aDeployment, "limits", "limit", noteAnnotation, "argocd.argoproj.io/sync-options: "+serverSide),
		edit("variable-twice", clientSide, suspectUpdate, aDeployment, "env: []", twice),
		edit("variable-twice-server-side", serverSide, invalid, aDeployment, "env: []", twice),
		edit("selector", clientSide, immutable, aDeployment, "app: a", "app: b"),
		edit("selector-server-side", serverSide, immutable, aDeployment, "app: a", "app: b"),
		edit("selector-replaced", replacing, immutable, aDeployment, "app: a", "app: b"),
		edit("selector-forced", clientSide, syncs, aDeployment, "app: a", "app: b", noteAnnotation, forceOption),
		edit("selector-with-a-new-name", clientSide, syncs, aDeployment, "app: a", "app: b", "{name: a, annotations", "{name: b, annotations"),
		edit("job", clientSide, immutable, aJob, "a:1", "a:2"),
		edit("claim-template", serverSide, immutable, aStatefulSet, "2Gi", "5Gi"),
		edit("long-text", clientSide, tooLong, aConfigMap, "level: info", long),
		edit("long-text-server-side", serverSide, syncs, aConfigMap, "level: info", long),
		add("new-object", serverSide, syncs, aDeployment),
		add("old-version", clientSide, invalid, with(aDeployment, "apps/v1", "apps/v1beta1")),
	}
	for i := range changes {
		changes[i].onServer = true
	}
	return append(changes,
		edit("null-annotation", clientSide, invalid, aConfigMap, noteAnnotation, "NOTE: null"),
		edit("failing-template", clientSide, invalid, aConfigMap, " data:", " fail: broken, data:"),
		add("no-object", clientSide, invalid, "{apiVersion: v1, metadata: {name: b}}"),
		edit("hook", clientSide, syncs, with(aJob, noteAnnotation, "argocd.argoproj.io/hook: PreSync"), "a:1", "a:2"),
		edit("job-with-a-random-name", clientSide, syncs, with(aJob, "{name: a, annotations", "{name: a-RANDOM, annotations"), "a:1", "a:2"),
		edit("role-of-a-binding", clientSide, syncs, aBinding, "view", "edit"),
		edit("selector-forced-by-the-live-object", clientSide, syncs, with(aDeployment, noteAnnotation, forceOption), "app: a", "app: b", forceOption, noteAnnotation),
		withSpec(edit("ignored-by-a-pointer", respected, neverSyncs, aStatefulSet, "2Gi", "5Gi"), byPointer),
		withSpec(edit("ignored-by-a-query", respected, neverSyncs, aStatefulSet, "2Gi", "5Gi"), byQuery),
		withSpec(edit("ignored-but-sent", clientSide, immutable, aStatefulSet, "2Gi", "5Gi"), byQuery),
		edit("smaller-claim", clientSide, immutable, aClaim, "2Gi", "1Gi"),
		edit("replaced-claim", replacing, mayFail, aClaim, "2Gi", "5Gi"),

		edit("recorded-crd", clientSide, syncs, anAlarm, "1m", "5m"),
		edit("against-a-recorded-crd", clientSide, invalid, anAlarm, "1m", "1min"),
		add("kind-that-is-not-served", clientSide, invalid, with(anAlarm, "alarms.", "sirens.")),
		add("recorded-namespace", clientSide, syncs, with(aJob, "{name: a, annotations", "{name: a, namespace: tools, annotations")),
		add("missing-namespace", clientSide, invalid, with(aJob, "{name: a, annotations", "{name: a, namespace: toolz, annotations")),
		withSpec(add("permitted-kind", clientSide, syncs, aDeployment), "project: narrow"),
		withSpec(add("forbidden-kind", clientSide, invalid, aJob), "project: narrow"),
		add("excluded-kind", clientSide, suspect, aSlice),
		edit("invalid-image", clientSide, suspect, aDeployment, "a:1", "a:"),
		edit("half-a-byte", clientSide, unmeant, aDeployment, "1Gi", "512m"),
		edit("forbidden-pods", clientSide, forbidden, aDeployment, "spec: {containers", "spec: {hostNetwork: true, containers"),
		edit("allowed-pods", clientSide, syncs, aDeployment, "spec: {containers", "spec: {hostNetwork: true, containers"),
		edit("fewer-nodes", clientSide, leavesNodes, aDaemonSet, "spec: {containers", "spec: {nodeSelector: {pool: a}, containers"),
		edit("older-database", clientSide, leavesNodes, aDatabase, "postgres:18", "postgres:17"),
		edit("newer-database", clientSide, leavesNodes, aDatabase, "postgres:18", "postgres:19"),
		edit("operated-pods", clientSide, syncs, aPrometheus, "500Mi", "1Gi"),
		edit("invalid-operated-pods", clientSide, invalid, aPrometheus, "500Mi", "4Gi"),
		edit("claims-that-stay-small", clientSide, suspectUpdate, aPrometheus, "2Gi", "5Gi"),
		add("second-copy", clientSide, suspect, with(aConfigMap, "info", "debug")),
		add("shared-object", "FailOnSharedResource=true", collides, aSharedRole),
		add("shared-object-with-other-content", clientSide, overwrites, with(aSharedRole, "name: shared", "name: shared, labels: {a: b}")),
		edit("one-of-two-protocols", clientSide, suspectUpdate, aService, ", {name: udp, port: 443, protocol: UDP}", ""),
		edit("one-of-two-protocols-server-side", serverSide, syncs, aService, ", {name: udp, port: 443, protocol: UDP}", ""),
		edit("autoscaled-replicas", clientSide, idle, aDeployment+", "+anAutoscaler, "replicas: 2", "replicas: 3"),
		edit("pods-on-an-exclusive-claim", clientSide, lacksPods, with(aClaim, "ReadWriteOnce", "ReadWriteOncePod")+", "+aDeployment,
			"spec: {containers", "spec: {volumes: [{name: a, persistentVolumeClaim: {claimName: a}}], containers"),
		objectChange{name: "replicas-go-to-an-autoscaler", want: lacksPods, before: aDeployment, after: with(aDeployment, "replicas: 2, ", "") + ", " + anAutoscaler},
		edit("stale-digest", clientSide, idle, with(aDeployment, "a:1", "a:1@sha256:"+strings.Repeat("0", 64)), "a:1", "a:2"),
		edit("exponent", clientSide, idle, with(aDeployment, "replicas: 2", "revisionHistoryLimit: 1000000"), "env: []", "env: [{name: A, value: '1e+06'}]"),
		edit("beyond-a-limit-range", clientSide, breaks, aDeployment+", "+aLimitRange, "limits: {memory: 1Gi", "limits: {memory: 2Gi"),
		edit("missing-key", clientSide, breaks, with(aConfigMap, "name: a", "name: keys")+", "+aDeployment,
			"env: []", "env: [{name: A, valueFrom: {configMapKeyRef: {name: keys, key: b}}}]"),

		edit("printed-map", clientSide, idle, aConfigMap, "level: info", "level: 'map[kind:a]'"),
		add("random-password", clientSide, misleads, "{apiVersion: v1, kind: CONFIDENTIAL, metadata: {name: a}, stringData: {word: RANDOM}}"),
		edit("lost-variable", clientSide, breaks, with(aDeployment, "env: []", "env: [{name: HOST, value: db}, {name: URL, value: '$(HOST)'}]"),
			"{name: HOST, value: db}, ", ""),
		edit("probe-without-port", clientSide, breaks, aDeployment, "env: []", "readinessProbe: {tcpSocket: {port: http}}"),
		edit("early-variable", clientSide, misleads, aDeployment, "env: []", "env: [{name: URL, value: '$(HOST)'}, {name: HOST, value: db}]"),
		edit("service-without-pods", clientSide, breaks, aDeployment+", "+with(aService, "spec: {ports", "spec: {selector: {app: a}, ports"),
			"selector: {app: a}", "selector: {app: b}"),
		remove("pruned-workload", syncs, aDeployment),
		remove("pruned-claim", losesData, aClaim),
		remove("protected-claim", syncs, with(aClaim, noteAnnotation, "argocd.argoproj.io/sync-options: Prune=false")),
		edit("claim-created-again", clientSide, losesData, aClaim, "slow", "fast", noteAnnotation, forceAndReplace),
		edit("claim-loses-its-options", clientSide, losesData, with(aClaim, noteAnnotation, forceAndReplace), "slow", "fast", forceAndReplace, noteAnnotation),
		edit("claims-scaled-away", clientSide, losesData, with(aStatefulSet, "Retain", "Delete"), "replicas: 2", "replicas: 1"),
		edit("crd-loses-a-version", serverSide, breaks, aDefinition, "name: v1", "name: v2"),
		edit("used-config-map-is-renamed", clientSide, breaks,
			with(aConfigMap, "name: a", "name: settings")+", "+with(aDeployment, "env: []", "envFrom: [{configMapRef: {name: settings}}]"),
			"metadata: {name: settings", "metadata: {name: other"),
	)
}
