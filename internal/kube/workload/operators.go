package workload

import (
	"slices"
	"strings"
)

// The rows of this file follow the CRDs of prometheus-operator 0.93, CloudNativePG 1.30 and opentelemetry-operator 0.156.

// unprivileged returns the part of a container's securityContext that prometheus-operator and CloudNativePG both set.
func unprivileged() map[string]any {
	return map[string]any{"allowPrivilegeEscalation": false, "capabilities": map[string]any{"drop": []any{"ALL"}}}
}

// monitoring returns what the kinds of prometheus-operator share. The flags are the kind's own fields that restart it.
func monitoring(prefix, container, flags string) kind {
	const (
		podFields = `affinity automountServiceAccountToken containers dnsConfig dnsPolicy enableServiceLinks hostAliases hostNetwork hostUsers
			imagePullSecrets initContainers nodeSelector priorityClassName schedulerName securityContext serviceAccountName
			terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes`
		sharedFlags = `additionalArgs baseImage configMaps enableFeatures externalUrl listenLocal logFormat logLevel podManagementPolicy portName
			retention routePrefix secrets serviceName sha storage tag version `
	)
	return kind{controller: statefulSet, replicas: "replicas", operator: &operator{
		prefix: prefix,
		pod:    places{"metadata.annotations": "podMetadata.annotations", "metadata.labels": "podMetadata.labels"}.and("spec.", podFields),
		containers: []ownContainer{
			{container, places{}.and("", "image imagePullPolicy resources volumeMounts")},
			{"thanos-sidecar", places{"image": "thanos.image", "resources": "thanos.resources"}},
			{name: "config-reloader"},
			{name: "init-config-reloader"},
		},
		securityContext: unprivileged(), mountsLists: true, restarts: strings.Fields(sharedFlags + flags),
		storage: "storage", claimSuffix: "-db",
	}}
}

// scraperFlags holds the fields that restart both a Prometheus and its agent.
const scraperFlags = `enableOTLPReceiver enableRemoteWriteReceiver maximumStartupDurationSeconds reloadStrategy remoteWriteReceiverMessageVersions
	walCompression web.maxConnections web.pageTitle `

func prometheus() kind {
	return monitoring("prometheus-", "prometheus", scraperFlags+"allowOverlappingBlocks disableCompaction enableAdminAPI query retentionSize rules thanos")
}

func prometheusAgent(mode string) kind {
	k := monitoring("prom-agent-", "prometheus", scraperFlags+"mode")
	if mode == "DaemonSet" {
		k.controller = daemonSet
		k.replicas = ""
	}
	return k
}

// alertmanager counts replicas among the flags, because each pod gets the addresses of all its peers.
func alertmanager() kind {
	return monitoring("alertmanager-", "alertmanager", `additionalPeers clusterAdvertiseAddress clusterGossipInterval clusterLabel
		clusterPeerTimeout clusterPushpullInterval forceEnableClusterMode limits replicas web.getConcurrency web.timeout`)
}

func thanosRuler() kind {
	k := monitoring("thanos-ruler-", "thanos-ruler", `alertDropLabels alertQueryUrl alertRelabelConfigFile alertRelabelConfigs
		alertmanagersConfig alertmanagersUrl evaluationInterval externalPrefix grpcServerTlsConfig labels objectStorageConfig
		objectStorageConfigFile queryConfig queryEndpoints resendDelay ruleConcurrentEval ruleGracePeriod ruleOutageTolerance
		ruleQueryOffset tracingConfig tracingConfigFile`)
	k.operator.claimSuffix = "-data"
	return k
}

// postgresContext returns the securityContext of CloudNativePG's containers.
func postgresContext() map[string]any {
	context := unprivileged()
	context["runAsNonRoot"] = true
	context["seccompProfile"] = map[string]any{"type": "RuntimeDefault"}
	return context
}

func postgresCluster() kind {
	return kind{controller: postgres, replicas: "instances", operator: &operator{
		pod: places{
			"metadata.annotations": "inheritedMetadata.annotations", "metadata.labels": "inheritedMetadata.labels",
			"spec.nodeSelector": "affinity.nodeSelector", "spec.tolerations": "affinity.tolerations",
			"spec.affinity.nodeAffinity": "affinity.nodeAffinity", "spec.affinity.podAffinity": "affinity.additionalPodAffinity",
			"spec.affinity.podAntiAffinity": "affinity.additionalPodAntiAffinity", "spec.securityContext": "podSecurityContext",
		}.and("spec.", "imagePullSecrets priorityClassName schedulerName serviceAccountName topologySpreadConstraints"),
		containers:      []ownContainer{{"postgres", places{"image": "imageName"}.and("", "env envFrom resources securityContext")}},
		securityContext: postgresContext(),
		restarts:        strings.Fields("affinity ephemeralVolumesSizeLimit imageCatalogRef probes projectedVolumeTemplate seccompProfile stopDelay"),
		inPlace:         strings.Fields("imagePullSecrets inheritedMetadata.annotations inheritedMetadata.labels priorityClassName"),
		resized:         []string{"storage", "walStorage"},
	}}
}

func pooler() kind {
	return kind{controller: deployment, template: []string{"spec", "template"}, replicas: "instances", operator: &operator{
		pod:             places{"metadata": "template.metadata", "spec": "template.spec"},
		containers:      []ownContainer{{"pgbouncer", places{"image": "pgbouncer.image"}}, {name: "bootstrap-controller"}},
		securityContext: postgresContext(),
		restarts:        []string{"cluster", "pgbouncer.imageCatalogRef", "serviceAccountName"},
	}}
}

// These follow the name of an OpenTelemetryCollector in the names of its workloads.
const (
	collectorSuffix = "-collector"
	allocatorSuffix = "-targetallocator"
)

const collectorContainer = "otc-container"

func collector(mode string) kind {
	const podFields = `affinity dnsPolicy hostAliases hostNetwork hostPID hostUsers initContainers nodeSelector priorityClassName
		shareProcessNamespace terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes`
	k := kind{controller: deployment, replicas: "replicas", operator: &operator{
		suffix: collectorSuffix,
		pod: places{
			"metadata.annotations": "podAnnotations", "spec.containers": "additionalContainers", "spec.dnsConfig": "podDnsConfig",
			"spec.securityContext": "podSecurityContext", "spec.serviceAccountName": "serviceAccount",
		}.and("spec.", podFields),
		containers: []ownContainer{
			{collectorContainer, places{}.and("", "env envFrom image imagePullPolicy lifecycle resources securityContext volumeMounts")},
		},
		restarts: strings.Fields("args command config configmaps livenessProbe mode ports readinessProbe startupProbe"),
	}}
	switch mode {
	case "statefulset":
		k.controller = statefulSet
		k.claimTemplates = "volumeClaimTemplates"
	case "daemonset":
		k.controller = daemonSet
		k.replicas = ""
	case "sidecar": // The container joins the pods of other workloads.
		k.controller = noController
		k.replicas = ""
		k.operator.pod = nil
	}
	return k
}

// owns reports whether the operator creates the container of a name.
func (op *operator) owns(name string) bool {
	return op != nil && slices.ContainsFunc(op.containers, func(c ownContainer) bool { return c.name == name })
}
