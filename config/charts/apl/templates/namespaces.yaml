{{- /*
Leaving out a namespace that the release has would delete it, unless an earlier upgrade has marked it as kept. So it stays
in the release, as kept, when createNamespaces is turned off, and when its program is turned off while it holds a user's
Secret. A namespace that belongs to no release, to another one, or to a parent chart is left alone.

Argo CD's lookup finds nothing, so there the namespace is always rendered. Unlike helm template, it passes the cluster's APIs.
*/}}
{{- $creates := include "kubectl-apl.createsNamespaces" . }}
{{- $withoutCluster := not (lookup "v1" "Namespace" "" "kube-system") }}
{{- $byArgoCD := and $withoutCluster (.Capabilities.APIVersions.Has "argoproj.io/v1alpha1") }}
{{- range $name, $program := dict "apl-controller" "controller" "apl-submissions" "webhook" "apl-webhook" "webhook" }}
{{- $live := lookup "v1" "Namespace" "" $name }}
{{- $ofThisChart := eq (dig "metadata" "labels" "app.kubernetes.io/part-of" "" $live) "kubectl-apl" }}
{{- $inRelease := and $ofThisChart (include "kubectl-apl.inRelease" (list $ $live)) }}
{{- $stays := false }}
{{- if not $creates }}
  {{- $stays = or $inRelease $byArgoCD }}
{{- else if and (not (get $.Values $program).enabled) (ne $name "apl-submissions") }}
  {{- $stays = and (include "kubectl-apl.holdsSecrets" (list $ $name)) (or $inRelease $withoutCluster) }}
{{- end }}
{{- if $stays }}
---
apiVersion: v1
kind: Namespace
{{ include "kubectl-apl.keep" $ }}
  name: {{ $name }}
  labels:
    {{- include "kubectl-apl.labels" (print "apl-" $program) | nindent 4 }}
    pod-security.kubernetes.io/enforce: restricted
    {{- if ne $name "apl-submissions" }}
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
    {{- end }}
{{- end }}
{{- end }}
