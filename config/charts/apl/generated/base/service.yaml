# Generated from config/base/service.yaml by make generate. Do not edit.
apiVersion: v1
kind: Service
metadata:
  name: apl-webhook
  namespace: apl-webhook
spec:
  selector:
    app.kubernetes.io/name: apl-webhook
  ports:
    - name: webhook
      port: 443
      targetPort: webhook
    - name: metrics
      port: 8080
      targetPort: metrics
