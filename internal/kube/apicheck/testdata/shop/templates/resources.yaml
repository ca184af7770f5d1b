apiVersion: shop.example.test/v1
kind: Database
metadata: {name: orders}
spec:
  engine: postgres
  version: 16
  replicas: 3
  storage: {size: 10Gi, class: fast}
  password: {{ quote .Values.password }}
  zones: [north, south]
  users:
    - {name: shop, role: writer}
    - {name: reports}
  parameters: {max_connections: "200"}
  backup: {schedule: 0 3 * * *, keep: 72h, since: "2026-01-01T00:00:00Z"}
  extra: {anything: [1, two]}
  template:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: orders}
---
apiVersion: shop.example.test/v1
kind: Database
metadata: {name: carts}
spec:
  engine: valkey
  storage: {size: 1}
---
apiVersion: shop.example.test/v1
kind: Region
metadata: {name: eu-north}
spec:
  weight: 0.5
  network: 192.0.2.0/24
  listeners:
    - {port: 443, protocol: TCP, certificate: tls}
    - {port: 443, protocol: UDP}
---
apiVersion: edge.example.test/v1
kind: Route
metadata: {name: web}
spec: {host: shop.example.test, service: web}
