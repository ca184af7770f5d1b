# Generated from config/cert-manager/certificate.yaml by make generate. Do not edit.
# A CA of its own that outlives serving certificates: renewing one of these changes no caBundle.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: apl-webhook-selfsigned
  namespace: apl-webhook
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: apl-webhook-ca
  namespace: apl-webhook
spec:
  secretName: apl-webhook-ca
  commonName: apl-webhook-ca
  isCA: true
  duration: 87600h
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Never
  issuerRef:
    kind: Issuer
    name: apl-webhook-selfsigned
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: apl-webhook-ca
  namespace: apl-webhook
spec:
  ca:
    secretName: apl-webhook-ca
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: apl-webhook
  namespace: apl-webhook
spec:
  secretName: apl-webhook-cert
  dnsNames:
    - apl-webhook.apl-webhook.svc
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef:
    kind: Issuer
    name: apl-webhook-ca
