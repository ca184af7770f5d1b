apiVersion: v1
kind: ConfigMap
metadata:
  name: login-banner
  namespace: access
data:
  text: Ask in the channel "platform" for an account.
