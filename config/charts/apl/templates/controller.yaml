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
{{- $_ = set $options "WorkSizeLimit" (.Values.controller.workSizeLimit | default "2Gi") }}
{{- $_ = set $options "Template" .Template }}

{{- $chartSecret := .Values.controller.chartSecret }}
{{- if and $chartSecret (not (regexMatch "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$" $chartSecret)) }}
  {{- fail "controller.chartSecret must be the name of a Secret in the namespace apl-controller, like chart-logins" }}
{{- end }}

{{- $ca := .Values.controller.caCertificates | default dict }}
{{- include "kubectl-apl.dropNulls" $ca }}
{{- $caVolume := $ca.volume }}
{{- if $ca.data }}
  {{- if $ca.volume }}
    {{- fail "controller.caCertificates has both data and volume: remove one" }}
  {{- else if contains "PRIVATE KEY" $ca.data }}
    {{- fail "controller.caCertificates.data holds a private key, which a ConfigMap would expose: pass only the certificates" }}
  {{- else if not (contains "-----BEGIN CERTIFICATE-----" $ca.data) }}
    {{- fail "controller.caCertificates.data holds no PEM certificate: pass the file with --set-file controller.caCertificates.data=ca.crt" }}
  {{- end }}
  {{- $caVolume = dict "configMap" (dict "name" "apl-controller-ca") }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: apl-controller-ca
  namespace: apl-controller
  labels:
    {{- include "kubectl-apl.labels" "apl-controller" | nindent 4 }}
data:
  ca.crt: {{ toJson $ca.data }}
{{- end }}

{{- range regexSplit "\r?\n---\r?\n" (tpl (.Files.Get "generated/manifests.yaml.tmpl") $options) -1 }}
  {{- $object := fromYaml . }}
  {{- if eq $object.kind "Deployment" }}
    {{- include "kubectl-apl.configurePod" (list $ $object "controller") }}
    {{- $template := $object.spec.template }}
    {{- if $caVolume }}
      {{- include "kubectl-apl.mount" (list $template.spec "ca-dir" $caVolume) }}
    {{- end }}
    {{- /* The controller reads the certificates when it starts. */}}
    {{- if $ca.data }}
      {{- include "kubectl-apl.annotate" (list $template.metadata (dict "checksum/ca-certificates" (sha256sum $ca.data))) }}
    {{- end }}
    {{- /* It is optional, so that it can be created after the chart has created its namespace. */}}
    {{- if $chartSecret }}
      {{- include "kubectl-apl.mount" (list $template.spec "chart-logins" (dict "secret" (dict "secretName" $chartSecret "optional" true))) }}
    {{- end }}
  {{- else if and (eq $object.kind "Namespace") (include "kubectl-apl.holdsSecrets" (list $ "apl-controller")) }}
    {{- $_ := merge $object (include "kubectl-apl.keep" $ | fromYaml) }}
  {{- end }}
  {{- if or (ne $object.kind "Namespace") (include "kubectl-apl.createsNamespaces" $) }}
---
{{ toYaml $object }}
  {{- end }}
{{- end }}

{{- /* Google's clusters take pods of a system priority only where a quota speaks of it. This one limits nothing. */}}
{{- if hasPrefix "system-" (.Values.controller.priorityClassName | default "") }}
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: apl-controller
  namespace: apl-controller
  labels:
    {{- include "kubectl-apl.labels" "apl-controller" | nindent 4 }}
spec:
  scopeSelector:
    matchExpressions:
      - scopeName: PriorityClass
        operator: In
        values: [{{ toJson .Values.controller.priorityClassName }}]
{{- end }}

{{- end }}
