{{- if .Values.controller.enabled }}

{{- /* The schema does not check this: its error would quote the value, which could be a URL with a password. */}}
{{- $secret := .Values.controller.gitSecret }}
{{- if not (regexMatch "^[a-z0-9]([a-z0-9-]*[a-z0-9])?/[a-z0-9]([a-z0-9.-]*[a-z0-9])?$" $secret) }}
  {{- fail "controller.gitSecret must name a Secret as NAMESPACE/NAME, like apl-secrets/apl-git-config" }}
{{- end }}
{{- $options := dict "GitSecret" $secret "SecretNamespace" (dir $secret) "SecretName" (base $secret) }}
{{- $_ := set $options "MoveNew" .Values.controller.moveNew }}
{{- $_ = set $options "Webhook" .Values.webhook.enabled }}
{{- $_ = set $options "Image" (include "kubectl-apl.image" .) }}
{{- $_ = set $options "Template" .Template }}

{{- range regexSplit "\r?\n---\r?\n" (tpl (.Files.Get "generated/manifests.yaml.tmpl") $options) -1 }}
  {{- $object := fromYaml . }}
  {{- if eq $object.kind "Deployment" }}
    {{- include "kubectl-apl.configurePod" (list $ $object $.Values.controller.resources) }}
  {{- else if and (eq $object.kind "Namespace") (include "kubectl-apl.holdsSecrets" (list $ "apl-controller")) }}
    {{- $_ := merge $object (include "kubectl-apl.keep" $ | fromYaml) }}
  {{- end }}
---
{{ toYaml $object }}
{{- end }}

{{- end }}
