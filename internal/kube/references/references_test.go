package references

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

func parse(t *testing.T, kind, rest string) manifest.Object {
	t.Helper()
	version, kind, _ := strings.Cut(kind, " ")
	objects, err := manifest.Objects([]manifest.Text{{Content: "{apiVersion: " + version + ", kind: " + kind + ", metadata: {name: a, namespace: shop}, " + rest + "}"}})
	if err != nil {
		t.Fatal(err)
	}
	return objects[0]
}

const deployment, monitor = "apps/v1 Deployment", "monitoring.coreos.com/v1 ServiceMonitor"

func pod(spec string) string {
	return "spec: {template: {metadata: {labels: {app: a}}, spec: {" + spec + "}}}"
}

func TestFrom(t *testing.T) {
	for _, c := range []struct{ kind, rest, want string }{
		{deployment, pod("containers: [{env: [{valueFrom: {secretKeyRef: {name: s, key: k}}}]}]"), "shop/Secret s key k"},
		{deployment, pod("containers: [{env: [{valueFrom: {secretKeyRef: {name: s, key: k, optional: true}}}]}]"), ""},
		{deployment, pod("initContainers: [{envFrom: [{configMapRef: {name: c}}]}], serviceAccountName: default"), "shop/ConfigMap c"},
		{deployment, pod("volumes: [{secret: {secretName: s, items: [{key: a}, {key: b}]}}]"), "shop/Secret s key a; shop/Secret s key b"},
		{deployment, "spec: {replicas: 0, template: {spec: {serviceAccountName: x}}}", ""},
		{"batch/v1 CronJob", "spec: {jobTemplate: {" + pod("serviceAccountName: x") + "}}", "shop/ServiceAccount x"},
		{"monitoring.coreos.com/v1 Prometheus", "spec: {serviceAccountName: x, secrets: [s], configMaps: [c]}", "shop/ServiceAccount x; shop/Secret s; shop/ConfigMap c"},
		{"postgresql.cnpg.io/v1 Cluster", "spec: {envFrom: [{secretRef: {name: s}}]}", "shop/Secret s"},
		{"v1 Pod", "spec: {volumes: [{persistentVolumeClaim: {claimName: d}}]}", "shop/PersistentVolumeClaim d"},
		{"networking.k8s.io/v1 Ingress", "spec: {defaultBackend: {service: {name: w, port: {name: http}}}}", "shop/Service w port http"},
		{"gateway.networking.k8s.io/v1 HTTPRoute", "spec: {rules: [{backendRefs: [{name: w, namespace: b, port: 80}, {name: x, kind: Bucket}]}]}", "b/Service w port 80; b/ReferenceGrant"},
		{"autoscaling/v2 HorizontalPodAutoscaler", "spec: {scaleTargetRef: {kind: StatefulSet, name: w}}", "shop/StatefulSet w"},
		{"rbac.authorization.k8s.io/v1 RoleBinding", "roleRef: {kind: ClusterRole, name: r}, subjects: [{kind: User, name: u}]", "/ClusterRole r"},
		{"rbac.authorization.k8s.io/v1 RoleBinding", "roleRef: {kind: ClusterRole, name: view}", ""},
		{"v1 Service", "spec: {selector: {app: a}, ports: [{targetPort: http}, {targetPort: 80}]}", "shop/Pod; shop/Pod  port http"},
		{deployment, pod("containers: [{volumeMounts: [{name: v, subPath: a.ini}]}], volumes: [{name: v, configMap: {name: c}}]"), "shop/ConfigMap c; shop/ConfigMap c key a.ini"},
		{deployment, pod("containers: [{volumeMounts: [{name: v, subPath: b}]}], volumes: [{name: v, secret: {secretName: s, items: [{key: a, path: b}]}}]"), "shop/Secret s key a"},
		{"networking.k8s.io/v1 Ingress", "spec: {defaultBackend: {service: {name: w, port: {name: use-annotation}}}}", ""},
		{"gateway.networking.k8s.io/v1 HTTPRoute", "spec: {parentRefs: [{name: g, namespace: b, sectionName: https}]}", "b/Gateway g listener https; b/Gateway g"},
		{"gateway.networking.k8s.io/v1 HTTPRoute", "spec: {parentRefs: [{group: '', kind: Service, name: w, sectionName: http}]}", "shop/Service w port http"},
		{"gateway.networking.k8s.io/v1 Gateway", "spec: {listeners: [{tls: {certificateRefs: [{name: s}]}}]}", "shop/Secret s"},
		{"networking.istio.io/v1 VirtualService", "spec: {http: [{route: [{destination: {host: w, port: {number: 80}}}]}]}", "shop/Service w port 80"},
		{"networking.istio.io/v1 VirtualService", "spec: {tcp: [{route: [{destination: {host: w.b.svc.cluster.local}}, {destination: {host: w.example}}]}]}", "b/Service w"},
		{"networking.istio.io/v1 VirtualService", "spec: {gateways: [mesh, g, b/h, ./i, j.c.svc.cluster.local]}",
			"shop/Istio Gateway g; b/Istio Gateway h; shop/Istio Gateway i; c/Istio Gateway j"},
		{"networking.istio.io/v1 Gateway", "spec: {servers: [{tls: {credentialName: s}}, {tls: {credentialName: 'builtin://default'}}]}", "/Secret s"},
		{"networking.istio.io/v1 VirtualService", "spec: {http: [{delegate: {name: v, namespace: b}}]}", "b/VirtualService v"},
		{"gateway.networking.k8s.io/v1 Gateway", "spec: {gatewayClassName: c}", "/GatewayClass c"},
		{"cert-manager.io/v1 Certificate", "spec: {issuerRef: {name: i}}", "shop/Issuer i"},
		{"cert-manager.io/v1 Certificate", "spec: {issuerRef: {name: i, kind: ClusterIssuer, group: cert-manager.io}}", "/ClusterIssuer i"},
		{"cert-manager.io/v1 Issuer", "spec: {ca: {secretName: s}, acme: {privateKeySecretRef: {name: made}}}", "shop/Secret s"},
		{"external-secrets.io/v1 ExternalSecret", "spec: {secretStoreRef: {name: s}}", "shop/SecretStore s"},
		{"external-secrets.io/v1 ClusterExternalSecret", "spec: {externalSecretSpec: {secretStoreRef: {name: s}}}", ""},
		{"external-secrets.io/v1 ClusterSecretStore", "spec: {provider: {vault: {auth: {tokenSecretRef: {name: s, key: k, namespace: b}}}}}", "b/Secret s key k"},
		{"external-secrets.io/v1 ClusterSecretStore", "spec: {provider: {vault: {auth: {tokenSecretRef: {name: s, key: k}}}}}", ""},
		{"argoproj.io/v1alpha1 CronWorkflow", "spec: {workflowSpec: {workflowTemplateRef: {name: w}, serviceAccountName: x}}", "shop/WorkflowTemplate w; shop/ServiceAccount x"},
		{"argoproj.io/v1alpha1 WorkflowTemplate", "spec: {templates: [{steps: [[{templateRef: {name: w, template: t, clusterScope: true}}]]}]}",
			"/ClusterWorkflowTemplate w template t"},
		{"argoproj.io/v1alpha1 WorkflowTemplate", "spec: {templates: [{dag: {tasks: [{templateRef: {name: '{{item}}', template: t}}]}}]}", ""},
		{monitor, "spec: {endpoints: [{basicAuth: {password: {name: s, key: k}}}]}", "shop/Secret s key k"},
		{"route.openshift.io/v1 Route", "spec: {to: {kind: Service, name: w}}", "shop/Service w"},
		{monitor, "spec: {selector: {matchLabels: {app: a}}, endpoints: [{port: http}]}", "shop/selected Service; shop/selected Service  port http"},
		{monitor, "spec: {selector: {matchLabels: {app: a}}, namespaceSelector: {any: true}}", ""},
	} {
		var got []string
		for _, r := range From(parse(t, c.kind, c.rest)) {
			got = append(got, strings.TrimSpace(r.Namespace+"/"+r.Kind+" "+r.Name+" "+r.Part))
		}
		if strings.Join(got, "; ") != c.want {
			t.Errorf("%s %s: got %q, want %q", c.kind, c.rest, got, c.want)
		}
	}
}

func TestOffers(t *testing.T) {
	key := func(name, key string) Reference {
		return Reference{Target: Target{secret, "shop", name}, Part: "key " + key}
	}
	pods := func(label, part string) Reference {
		return Reference{Kind: Pod, Namespace: "shop", Selector: map[string]any{"app": label}, Part: part}
	}
	readers := Reference{Target: Target{Service, "shop", "a-ro"}}
	const external = "external-secrets.io/v1 ExternalSecret"
	for _, c := range []struct {
		kind, rest string
		reference  Reference
		want       bool
	}{
		{"v1 Secret", "stringData: {k: v}", key("a", "k"), true},
		{"v1 Secret", "stringData: {k: v}", key("a", "other"), false},
		{"v1 Secret", "data: {}", key("a", "filled-later"), true},
		{"bitnami.com/v1alpha1 SealedSecret", "spec: {encryptedData: {k: v}}", key("a", "k"), true},
		{external, "spec: {target: {name: s}, data: [{secretKey: k}]}", key("s", "k"), true},
		{external, "spec: {target: {name: s}, data: [{secretKey: k}]}", key("a", "k"), false},
		{external, "spec: {data: [{secretKey: k}]}", key("a", "other"), false},
		{external, "spec: {data: [{secretKey: k}], dataFrom: [{}]}", key("a", "other"), true},
		{external, "spec: {target: {template: {data: {url: x}}}, dataFrom: [{}]}", key("a", "url"), true},
		{external, "spec: {target: {template: {data: {url: x}}}, data: [{secretKey: k}]}", key("a", "k"), false},
		{external, "spec: {target: {template: {mergePolicy: Merge, data: {url: x}}}, data: [{secretKey: k}]}", key("a", "k"), true},
		{external, "spec: {target: {template: {type: Opaque}}, data: [{secretKey: k}]}", key("a", "other"), false},
		{external, "spec: {target: {template: {data: {url: x}, templateFrom: [{}]}}}", key("a", "other"), true},
		{"external-secrets.io/v1 ClusterExternalSecret", "spec: {externalSecretName: s, namespaceSelectors: [{}]}", key("s", "k"), true},
		{"external-secrets.io/v1 ClusterExternalSecret", "spec: {externalSecretName: s, namespaces: [other]}", key("s", "k"), false},
		{"external-secrets.io/v1alpha1 PushSecret", "spec: {}", key("a", "k"), false},
		{"isindir.github.com/v1alpha3 SopsSecret", "spec: {secretTemplates: [{name: s, stringData: {k: v}}]}", key("s", "k"), true},
		{"isindir.github.com/v1alpha3 SopsSecret", "spec: {secretTemplates: [{name: 'ENC[x]', stringData: {k: v}}]}", key("s", "k"), true},
		{"example.test/v1 AcmeSecret", "spec: {}", key("a", "k"), false},
		{"postgresql.cnpg.io/v1 Cluster", "spec: {}", key("a-superuser", "uri"), false},
		{"postgresql.cnpg.io/v1 Cluster", "spec: {enableSuperuserAccess: true}", key("a-superuser", "uri"), true},
		{"gateway.networking.k8s.io/v1 Gateway", "spec: {listeners: [{name: web}]}", Reference{Target: Target{gateway, "shop", "a"}, Part: "listener https"}, false},
		{"v1 Service", "spec: {ports: [{port: 80}]}", Reference{Target: Target{SelectedService, "shop", ""}, Part: "port http"}, false},
		{"cert-manager.io/v1 Certificate", "spec: {secretName: s}", key("s", "tls.crt"), true},
		{"postgresql.cnpg.io/v1 Cluster", "spec: {}", key("a-app", "uri"), true},
		{"postgresql.cnpg.io/v1 Cluster", "spec: {managed: {services: {disabledDefaultServices: [r]}}}", readers, true},
		{"postgresql.cnpg.io/v1 Cluster", "spec: {managed: {services: {disabledDefaultServices: [ro]}}}", readers, false},
		{"postgresql.cnpg.io/v1 Cluster", "spec: {managed: {services: {disabledDefaultServices: [ro], additional: [{serviceTemplate: {metadata: {name: a-ro}}}]}}}", readers, true},
		{"networking.istio.io/v1 Gateway", "spec: {}", Reference{Target: Target{istioGateway, "shop", "a"}}, true},
		{"networking.istio.io/v1 Gateway", "spec: {}", Reference{Target: Target{gateway, "shop", "a"}}, false},
		{"cert-manager.io/v1 ClusterIssuer", "spec: {}", Reference{Target: Target{"ClusterIssuer", "", "a"}}, true},
		{"argoproj.io/v1alpha1 WorkflowTemplate", "spec: {templates: [{name: t}]}", Reference{Target: Target{"WorkflowTemplate", "shop", "a"}, Part: "template u"}, false},
		{"ricoberger.de/v1alpha1 VaultSecret", "spec: {}", key("a", "k"), true},
		{deployment, pod("containers: [{ports: [{name: http}]}]"), pods("a", "port http"), true},
		{deployment, pod("containers: [{}]"), pods("a", "port http"), false},
		{deployment, pod("containers: [{}]"), pods("b", ""), false},
	} {
		if got := slices.ContainsFunc(Offers(parse(t, c.kind, c.rest)), func(o Offer) bool { return o.Serves(c.reference) }); got != c.want {
			t.Errorf("%s %s for %+v: got %t", c.kind, c.rest, c.reference, got)
		}
	}
}

func TestAddressOf(t *testing.T) {
	for text, want := range map[string]bool{
		"http://web/x": true, "redis://u:p@web.shop.svc:6379": true, "--to=web.shop:8080": true, "web:8080": true,
		"web.shop.svc": true, "host=web-0.web.shop.svc.cluster.local": true, "my-web.shop.svc": false, "web.shop": false,
		"web": false, "http://web.example.test": false, "http://my-web:80": false, "registry/web:20": false, "http://web.other:80": false,
	} {
		if got := AddressOf(parse(t, "v1 ConfigMap", "data: {a: '"+text+"'}"), Target{Service, "shop", "web"}); (got != nil) != want {
			t.Errorf("%s: got %v", text, got)
		}
	}
}

func TestAnAddressCountsOutsideTheMetadataOfAnObject(t *testing.T) {
	for spec, want := range map[string]bool{
		"{triggers: [{metadata: {address: 'web:6000'}}]}":                  true,
		"{template: {metadata: {annotations: {a: 'web:6000'}}, spec: {}}}": false,
	} {
		if got := AddressOf(parse(t, "keda.sh/v1alpha1 ScaledObject", "spec: "+spec), Target{Service, "shop", "web"}); (got != nil) != want {
			t.Errorf("%s: got %v", spec, got)
		}
	}
}

func TestUndefinedVariables(t *testing.T) {
	got := UndefinedVariables(parse(t, deployment, pod("containers: [{env: [{name: A}, {name: B, value: '$(A) $$(X) $(C)'}]}]")))
	if len(got) != 1 || got[0].Name != "C" || got[0].At.String() != "spec.template.spec.containers[0].env[1].value" {
		t.Errorf("got %+v", got)
	}
}
