package references

import (
	"slices"
	"strings"
)

// The rows of this file follow each project's CRDs. They leave out a name whose namespace only a controller's settings tell, such
// as the Secrets of a ClusterIssuer.

// projectRows returns the rows of a kind of the Gateway API, Istio, cert-manager, External Secrets, Argo Workflows or
// prometheus-operator.
func projectRows(qualified string) []row {
	switch kind, group, _ := strings.Cut(qualified, "."); group {
	case gatewayGroup:
		return gatewayRows(kind)
	case "networking.istio.io":
		return istioRows(kind)
	case certManagerGroup:
		return certManagerRows(kind)
	case "external-secrets.io":
		return externalSecretsRows(kind)
	case "argoproj.io":
		return workflowRows(kind)
	case "monitoring.coreos.com":
		return prometheusRows(kind)
	}
	return nil
}

// secretKeys returns a row for each of some paths to a map with the name and a key of a Secret.
func secretKeys(paths string) []row {
	return atEach(paths, row{kind: secret, name: "name", namespace: "namespace", keys: "key"})
}

func gatewayRows(kind string) []row {
	backend := row{kind: Service, hasKind: true, group: groupInGatewayAPI, name: "name", namespace: "namespace", ports: []string{"port"}}
	object := row{kind: secret, hasKind: true, group: groupInGatewayAPI, name: "name", namespace: "namespace"}
	switch kind {
	case "HTTPRoute", "GRPCRoute", "TCPRoute", "TLSRoute", "UDPRoute":
		parent := backend
		parent.at = "spec.parentRefs.*"
		parent.kind = gateway
		parent.section = "sectionName"
		return append(atEach("spec.rules.*.backendRefs.* spec.rules.*.filters.*.requestMirror.backendRef", backend), parent)
	case gateway:
		const certificates = `spec.listeners.*.tls.certificateRefs.* spec.tls.backend.clientCertificateRef
			spec.tls.frontend.default.validation.caCertificateRefs.*`
		return slices.Concat(atEach(certificates, object), issuerAnnotations(), []row{{at: "spec", kind: "GatewayClass", name: "gatewayClassName"}})
	case "BackendTLSPolicy":
		return []row{
			{at: "spec.targetRefs.*", hasKind: true, group: groupInGatewayAPI, name: "name", onlyIfEdited: true},
			{at: "spec.validation.caCertificateRefs.*", hasKind: true, group: groupInGatewayAPI, name: "name"},
		}
	}
	return nil
}

func istioRows(kind string) []row {
	switch kind {
	case "VirtualService":
		const destinations = `spec.http.*.route.*.destination spec.tcp.*.route.*.destination spec.tls.*.route.*.destination
			spec.http.*.mirror spec.http.*.mirrors.*.destination`
		const gateways = "spec.gateways.* spec.http.*.match.*.gateways.* spec.tcp.*.match.*.gateways.* spec.tls.*.match.*.gateways.*"
		return slices.Concat(
			atEach(destinations, row{name: "host", parse: serviceOfHost, ports: []string{"port.number"}}),
			atEach(gateways, row{parse: istioGatewayOf}),
			[]row{{at: "spec.http.*.delegate", kind: "VirtualService", name: "name", namespace: "namespace"}},
		)
	case gateway:
		return []row{{at: "spec.servers.*.tls", name: ProxySecretField, parse: istioSecretOf, isAtProxy: true}}
	case "DestinationRule":
		return []row{{at: "spec", name: "host", parse: serviceOfHost, onlyIfEdited: true}}
	}
	return nil
}

const certManagerGroup = "cert-manager.io"

// issuerAnnotations returns the rows of an object for which cert-manager makes Certificates.
func issuerAnnotations() []row {
	return []row{
		{at: "metadata.annotations", kind: "ClusterIssuer", name: "cert-manager.io/cluster-issuer"},
		{at: "metadata.annotations", kind: "Issuer", name: "cert-manager.io/issuer", unless: "cert-manager.io/issuer-kind", ownValue: "Issuer"},
	}
}

func certManagerRows(kind string) []row {
	switch kind {
	case "Certificate":
		issuer := row{at: "spec.issuerRef", kind: "Issuer", hasKind: true, group: groupOfIssuer, name: "name"}
		return append(secretKeys("spec.keystores.jks.passwordSecretRef spec.keystores.pkcs12.passwordSecretRef"), issuer)
	case "Issuer":
		solvers := secretKeys(`acmeDNS.accountSecretRef akamai.accessTokenSecretRef akamai.clientSecretSecretRef akamai.clientTokenSecretRef
			azureDNS.clientSecretSecretRef cloudDNS.serviceAccountSecretRef cloudflare.apiKeySecretRef cloudflare.apiTokenSecretRef
			digitalocean.tokenSecretRef rfc2136.tsigSecretSecretRef route53.accessKeyIDSecretRef route53.secretAccessKeySecretRef`)
		return slices.Concat(
			below("spec.acme.solvers.*.dns01.", solvers),
			secretKeys(`spec.acme.externalAccountBinding.keySecretRef spec.vault.auth.appRole.secretRef spec.vault.auth.kubernetes.secretRef
				spec.vault.auth.tokenSecretRef spec.vault.caBundleSecretRef`),
			[]row{{at: "spec.ca", kind: secret, name: "secretName"}, {at: "spec.vault.auth.kubernetes.serviceAccountRef", kind: account, name: "name"}},
		)
	}
	return nil
}

func externalSecretsRows(kind string) []row {
	store := row{kind: "SecretStore", hasKind: true, name: "name"}
	external := append(atEach("secretStoreRef data.*.sourceRef.storeRef dataFrom.*.sourceRef.storeRef", store),
		row{at: "target.template.templateFrom.*.configMap", kind: configMap, name: "name", keys: "items.*.key"},
		row{at: "target.template.templateFrom.*.secret", kind: secret, name: "name", keys: "items.*.key"})
	switch kind {
	case "ExternalSecret":
		return below("spec.", external)
	case ClusterProvider:
		return below("spec.externalSecretSpec.", external)
	case "PushSecret":
		return append(atEach("spec.secretStoreRefs.*", store), row{at: "spec.selector.secret", kind: secret, name: "name"})
	case "SecretStore", "ClusterSecretStore":
		secrets := secretKeys(`aws.auth.secretRef.accessKeyIDSecretRef aws.auth.secretRef.secretAccessKeySecretRef
			azurekv.authSecretRef.clientId azurekv.authSecretRef.clientSecret gcpsm.auth.secretRef.secretAccessKeySecretRef
			onepassword.auth.secretRef.connectTokenSecretRef vault.auth.appRole.secretRef vault.auth.tokenSecretRef`)
		accounts := atEach(`aws.auth.jwt.serviceAccountRef azurekv.serviceAccountRef gcpsm.auth.workloadIdentity.serviceAccountRef
			kubernetes.auth.serviceAccount vault.auth.kubernetes.serviceAccountRef`, row{kind: account, name: "name", namespace: "namespace"})
		return below("spec.provider.", slices.Concat(secrets, accounts))
	}
	return nil
}

func workflowRows(kind string) []row {
	template := row{kind: "WorkflowTemplate", clusterKind: "ClusterWorkflowTemplate", name: "name", template: "template"}
	workflow := func(spec string) []row {
		return below(spec, slices.Concat(
			atEach("workflowTemplateRef templates.*.steps.*.*.templateRef templates.*.dag.tasks.*.templateRef", template),
			below("templates.*.container.", containerRows()), below("templates.*.script.", containerRows()),
		))
	}
	switch kind {
	case "Workflow", "WorkflowTemplate", "ClusterWorkflowTemplate":
		return slices.Concat(workflow("spec."), podSpecRows("spec"))
	case "CronWorkflow":
		return slices.Concat(workflow("spec.workflowSpec."), podSpecRows("spec.workflowSpec"))
	case "WorkflowEventBinding":
		return atEach("spec.submit.workflowTemplateRef", template)
	}
	return nil
}

func prometheusRows(kind string) []row {
	client := func(at string) []row {
		return below(at, slices.Concat(
			secretKeys(`authorization.credentials basicAuth.username basicAuth.password bearerTokenSecret oauth2.clientSecret
				tlsConfig.ca.secret tlsConfig.cert.secret tlsConfig.keySecret`),
			atEach("tlsConfig.ca.configMap tlsConfig.cert.configMap", row{kind: configMap, name: "name", keys: "key"}),
		))
	}
	switch kind {
	case "ServiceMonitor":
		return client("spec.endpoints.*.")
	case "PodMonitor":
		return client("spec.podMetricsEndpoints.*.")
	case "Probe", "ScrapeConfig":
		return client("spec.")
	case "Prometheus", "PrometheusAgent":
		return slices.Concat(
			client("spec.remoteWrite.*."),
			secretKeys("spec.additionalScrapeConfigs spec.additionalAlertManagerConfigs spec.additionalAlertRelabelConfigs spec.thanos.objectStorageConfig"),
		)
	case "AlertmanagerConfig":
		return below("spec.receivers.*.", secretKeys(`discordConfigs.*.apiURL emailConfigs.*.authPassword msteamsConfigs.*.webhookUrl
			opsgenieConfigs.*.apiKey pagerdutyConfigs.*.routingKey pagerdutyConfigs.*.serviceKey slackConfigs.*.apiURL
			telegramConfigs.*.botToken webhookConfigs.*.urlSecret`))
	case "Alertmanager":
		return []row{{at: "spec", kind: secret, name: "configSecret"}, {at: "spec.alertmanagerConfiguration", kind: "AlertmanagerConfig", name: "name"}}
	}
	return nil
}
