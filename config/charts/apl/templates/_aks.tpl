{{- /*
kubectl-apl.keepEnforcedSelectors takes the ValidatingWebhookConfiguration, changes it, and prints nothing. Once the admissions
enforcer of AKS has added to a namespaceSelector, it owns that field, and Helm 4 may apply only the value that it has.
So the expressions in the cluster are repeated, provided that they include the chart's own.
*/}}
{{- define "kubectl-apl.keepEnforcedSelectors" }}
{{- $live := lookup .apiVersion .kind "" .metadata.name }}
{{- $enforced := dict }}
{{- range dig "metadata" "managedFields" list $live }}
  {{- if eq (get . "manager") "admissionsenforcer" }}
    {{- range $live.webhooks }}
      {{- $_ := set $enforced .name (dig "namespaceSelector" "matchExpressions" list .) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range $webhook := .webhooks }}
  {{- with $expressions := get $enforced $webhook.name }}
    {{- $selector := $webhook.namespaceSelector | default dict }}
    {{- $complete := true }}
    {{- range $selector.matchExpressions }}
      {{- $complete = and $complete (has . $expressions) }}
    {{- end }}
    {{- if $complete }}
      {{- $_ := set $webhook "namespaceSelector" (set $selector "matchExpressions" $expressions) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
