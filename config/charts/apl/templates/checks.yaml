{{- if not (or .Values.webhook.enabled .Values.controller.enabled) }}
  {{- fail "there is nothing to install: set webhook.enabled or controller.enabled" }}
{{- end }}

{{- if and .Values.instances.enabled (not .Values.webhook.enabled) }}
  {{- fail "instances run in the webhook: set webhook.enabled, or turn off instances.enabled" }}
{{- end }}

{{- /*
Helm cannot keep its record of a release in a namespace that the release creates and deletes. Argo CD keeps no such
record, and needs the destination apl-webhook. Its lookup finds nothing, which tells the two apart.
*/}}
{{- if has .Release.Namespace (list "apl-webhook" "apl-submissions" "apl-controller") }}
  {{- if lookup "v1" "Namespace" "" "kube-system" }}
    {{- fail (printf "this chart creates and deletes the namespace %s, so Helm cannot keep the release there: install with -n argocd" .Release.Namespace) }}
  {{- end }}
{{- end }}
