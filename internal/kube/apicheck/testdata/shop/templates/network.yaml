apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  sessionAffinity: ClientIP
  sessionAffinityConfig:
    clientIP: {timeoutSeconds: 600}
  ports:
    - {name: http, port: 80, targetPort: http, appProtocol: http}
    - {name: metrics, port: 9090, protocol: TCP}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: db}
  ports: [{port: 5432}]
---
apiVersion: v1
kind: Service
metadata: {name: agent}
spec:
  type: NodePort
  selector: {app: agent}
  ipFamilyPolicy: PreferDualStack
  ports:
    - {name: udp, port: 8125, protocol: UDP, nodePort: 30012}
    - {name: tcp, port: 8125, protocol: TCP}
---
apiVersion: v1
kind: Service
metadata: {name: public}
spec:
  type: LoadBalancer
  loadBalancerClass: example.test/balancer
  loadBalancerSourceRanges: [192.0.2.0/24]
  externalTrafficPolicy: Local
  selector: {app: web}
  ports: [{name: https, port: 443, targetPort: 8443}]
---
apiVersion: v1
kind: Service
metadata: {name: payments}
spec:
  type: ExternalName
  externalName: payments.example.test
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: shop}
spec:
  controller: example.test/ingress
  parameters: {apiGroup: example.test, kind: Settings, name: shop, scope: Namespace, namespace: shop}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  ingressClassName: shop
  defaultBackend:
    service: {name: web, port: {number: 80}}
  tls: [{hosts: [shop.example.test], secretName: tls}]
  rules:
    - host: "*.shop.example.test"
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}
          - {path: /logo, pathType: Exact, backend: {resource: {apiGroup: example.test, kind: Bucket, name: images}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector:
    matchLabels: {app: db}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app: web}}
          namespaceSelector: {matchExpressions: [{key: team, operator: Exists}]}
      ports: [{port: 5432, protocol: TCP}, {port: metrics}]
  egress:
    - to: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.128/25]}}]
      ports: [{port: 8000, endPort: 8080}]
