{{- /*
The namespace of a program that is turned off stays in the release while it holds a user's Secret. Leaving it out would
delete it if the chart that installed it did not yet mark it as kept. A namespace that belongs to no release, or to
another one, is left alone.
*/}}
{{- range $program := list "controller" "webhook" }}
{{- $name := print "apl-" $program }}
{{- if and (not (get $.Values $program).enabled) (include "kubectl-apl.holdsSecrets" (list $ $name)) }}
{{- $live := lookup "v1" "Namespace" "" $name }}
{{- $inRelease := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $live) $.Release.Name }}
{{- $withoutCluster := not (lookup "v1" "Namespace" "" "kube-system") }}
{{- if or $inRelease $withoutCluster }}
---
apiVersion: v1
kind: Namespace
{{ include "kubectl-apl.keep" $ }}
  name: {{ $name }}
  labels:
    {{- include "kubectl-apl.labels" $name | nindent 4 }}
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
{{- end }}
{{- end }}
{{- end }}
