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
  {{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $controller) .Release.Name }}
    {{- range (lookup "argoproj.io/v1alpha1" "Application" "argocd" "").items }}
      {{- if dig "annotations" "apl.io/paused" "" .metadata }}
        {{- fail (printf "%s is paused for an upgrade of the platform: run kubectl apl controller suspend first, which releases it" .metadata.name) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
