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
{{- if and (include "kubectl-apl.createsNamespaces" .) (has .Release.Namespace (list "apl-webhook" "apl-submissions" "apl-controller")) }}
  {{- if lookup "v1" "Namespace" "" "kube-system" }}
    {{- fail (printf "this chart creates and deletes the namespace %s, so Helm cannot keep the release there: install with -n argocd, or create the namespaces yourself and set createNamespaces=false" .Release.Namespace) }}
  {{- end }}
{{- end }}

{{- /*
Without its namespace, the webhook would be called and never run. Helm can create the release's own namespace after this
check, and a parent chart can create any.
*/}}
{{- if and (not (include "kubectl-apl.createsNamespaces" .)) .Chart.IsRoot (lookup "v1" "Namespace" "" "kube-system") }}
  {{- range $name, $program := dict "apl-controller" .Values.controller "apl-submissions" .Values.webhook "apl-webhook" .Values.webhook }}
    {{- if and $program.enabled (ne $name $.Release.Namespace) (not (lookup "v1" "Namespace" "" $name)) }}
      {{- fail (printf "createNamespaces is false, but the cluster has no namespace %s: run kubectl create namespace %s" $name $name) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* A Role in a missing namespace would fail the release halfway. */}}
{{- if and .Values.controller.enabled (lookup "v1" "Namespace" "" "kube-system") }}
  {{- $secret := .Values.controller.gitSecret }}
  {{- if and (eq $secret "apl-secrets/apl-git-config") (not (lookup "v1" "Namespace" "" "apl-secrets")) }}
    {{- fail "the cluster has no Secret apl-secrets/apl-git-config, which App Platform has from v6 on: upgrade the platform, or name a Secret of your own in controller.gitSecret" }}
  {{- end }}
  {{- range list "otomi" "apl-operator" }}
    {{- if not (lookup "v1" "Namespace" "" .) }}
      {{- fail (printf "the cluster has no namespace %s, so it runs no App Platform with apl-operator: check the context, or turn off controller.enabled" .) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Nothing would release an app that the controller has paused. */}}
{{- if and .Release.IsUpgrade (not .Values.controller.enabled) (.Capabilities.APIVersions.Has "argoproj.io/v1alpha1/Application") }}
  {{- $controller := lookup "apps/v1" "Deployment" "apl-controller" "apl-controller" }}
  {{- if include "kubectl-apl.inRelease" (list . $controller) }}
    {{- range (lookup "argoproj.io/v1alpha1" "Application" "argocd" "").items }}
      {{- if dig "annotations" "apl.io/paused" "" .metadata }}
        {{- fail (printf "%s is paused for an upgrade of the platform: run kubectl apl controller suspend first, which releases it" .metadata.name) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
