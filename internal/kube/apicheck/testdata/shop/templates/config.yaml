apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  shop.ini: |
    [shop]
    currency = EUR
  LEVEL: info
binaryData: {logo.png: {{ b64enc "logo" }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prices}
immutable: true
data: {apple: "3"}
---
apiVersion: v1
kind: Secret
metadata: {name: opaque}
immutable: true
data: {key: {{ b64enc .Values.password }}}
stringData: {token: {{ quote .Values.password }}}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
type: kubernetes.io/basic-auth
stringData: {password: {{ quote .Values.password }}}
---
apiVersion: v1
kind: Secret
metadata: {name: tls}
type: kubernetes.io/tls
data:
  tls.crt: {{ b64enc "certificate" }}
  tls.key: {{ b64enc .Values.password }}
---
apiVersion: v1
kind: Secret
metadata: {name: registry}
type: kubernetes.io/dockerconfigjson
data:
  .dockerconfigjson: {{ dict "auths" (dict "registry.example.test" (dict "password" .Values.password)) | toJson | b64enc }}
---
apiVersion: v1
kind: Secret
metadata:
  name: token
  annotations: {kubernetes.io/service-account.name: shop}
type: kubernetes.io/service-account-token
