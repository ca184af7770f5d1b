{{- if .Values.webhook.enabled }}

{{- $files := list }}
{{- range $file, $_ := .Files.Glob "generated/base/*.yaml" }}
  {{- $files = append $files $file }}
{{- end }}
{{- $args := list }}
{{- if .Values.certManager.enabled }}
  {{- $files = append $files "generated/cert-manager/certificate.yaml" }}
  {{- $args = append $args "--certificates=provided" }}
{{- else }}
  {{- $files = append $files "generated/default/certificate.yaml" }}
{{- end }}
{{- if .Values.instances.enabled }}
  {{- range $file, $_ := .Files.Glob "generated/instances/{keep,rbac,*.vworkspace.io_*}.yaml" }}
    {{- $files = append $files $file }}
  {{- end }}
  {{- $args = append $args "--instances" }}
{{- end }}
{{- if ne (toString .Values.webhook.helmVersion) "auto" }}
  {{- $args = append $args (printf "--helm=%v" .Values.webhook.helmVersion) }}
{{- end }}

{{- range $file := $files }}
{{- range regexSplit "\r?\n---\r?\n" ($.Files.Get $file) -1 }}
  {{- $object := fromYaml . }}
  {{- $wanted := or (ne $object.kind "Namespace") (include "kubectl-apl.createsNamespaces" $) }}
  {{- if hasPrefix "generated/base/" $file }}
    {{- $_ := merge $object.metadata (dict "labels" (include "kubectl-apl.labels" "apl-webhook" | fromYaml)) }}
  {{- end }}

  {{- /* Deleting these would delete what users wrote: their instances, and their pending submissions. */}}
  {{- if or (eq $object.kind "CustomResourceDefinition") (eq $object.metadata.name "apl-submissions") }}
    {{- $_ := merge $object (include "kubectl-apl.keep" $ | fromYaml) }}

  {{- else if eq $object.kind "Namespace" }}
    {{- if include "kubectl-apl.holdsSecrets" (list $ $object.metadata.name) }}
      {{- $_ := merge $object (include "kubectl-apl.keep" $ | fromYaml) }}
    {{- end }}

  {{- else if eq $object.kind "Deployment" }}
    {{- include "kubectl-apl.configurePod" (list $ $object "webhook") }}
    {{- $container := first $object.spec.template.spec.containers }}
    {{- $_ := set $container "args" (concat $container.args $args ($.Values.webhook.extraArgs | default list)) }}
    {{- range $container.env }}
      {{- if eq .name "MODE" }}
        {{- $_ := set . "value" $.Values.mode }}
      {{- end }}
    {{- end }}

  {{- /* With one replica, the budget would block every drain of its node. */}}
  {{- else if eq $object.kind "PodDisruptionBudget" }}
    {{- $wanted = ne (int $.Values.webhook.replicaCount) 1 }}

  {{- else if eq $object.kind "ResourceQuota" }}
    {{- if hasPrefix "system-" ($.Values.webhook.priorityClassName | default "") }}
      {{- $_ := set (first $object.spec.scopeSelector.matchExpressions) "values" (list $.Values.webhook.priorityClassName) }}
    {{- end }}

  {{- /* It has no caBundle, so Helm and Argo CD never own that field, and leave it as the webhook wrote it. */}}
  {{- else if eq $object.kind "ValidatingWebhookConfiguration" }}
    {{- range $object.webhooks }}
      {{- if and (eq .name "applications.apl.io") (ne $.Values.mode "enforce") }}
        {{- $_ := set . "failurePolicy" "Ignore" }}
      {{- end }}
    {{- end }}
    {{- if $.Values.instances.enabled }}
      {{- $instances := $.Files.Get "generated/instances/webhooks.yaml" | fromYaml }}
      {{- $_ := set $object "webhooks" (concat $instances.webhooks $object.webhooks) }}
    {{- end }}
    {{- if $.Values.certManager.enabled }}
      {{- $_ := set $object.metadata.annotations "cert-manager.io/inject-ca-from" "apl-webhook/apl-webhook" }}
    {{- end }}
    {{- include "kubectl-apl.annotate" (list $object.metadata $.Values.webhook.validatingWebhookConfigurationAnnotations) }}
    {{- include "kubectl-apl.keepEnforcedSelectors" $object }}
  {{- end }}
  {{- if $wanted }}
---
{{ toYaml $object }}
  {{- end }}
{{- end }}
{{- end }}

{{- end }}
