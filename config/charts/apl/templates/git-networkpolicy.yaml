{{- $values := .Values.controller.gitNetworkPolicy | default dict }}
{{- if and .Values.controller.enabled $values.enabled }}
{{- $namespace := $values.server | default "git-server" }}
{{- $servers := .Files.Get "files/git-servers.yaml" | fromYaml }}
{{- $server := get $servers $namespace }}

{{- /*
Pods that no ingress policy selects admit everyone, so the first one shuts out whoever it does not name. Helm refuses to
add the first one. Argo CD cannot look, and the other policy can go later, so this one admits the platform's clients too.
*/}}
{{- if lookup "v1" "Namespace" "" "kube-system" }}
  {{- $guarded := false }}
  {{- range (lookup "networking.k8s.io/v1" "NetworkPolicy" $namespace "").items }}
    {{- if and (ne .metadata.name "apl-controller") (has "Ingress" .spec.policyTypes) }}
      {{- $guarded = or $guarded (include "kubectl-apl.selects" (list .spec.podSelector $server.podLabels)) }}
    {{- end }}
  {{- end }}
  {{- if not $guarded }}
    {{- fail (printf "no NetworkPolicy guards the git server in namespace %s, so the controller needs none, and a first one would shut out other clients: turn off controller.gitNetworkPolicy.enabled, or check controller.gitNetworkPolicy.server" $namespace) }}
  {{- end }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: apl-controller
  namespace: {{ $namespace }}
  labels:
    {{- include "kubectl-apl.labels" "apl-controller" | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{ toJson $server.selector }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: apl-controller
          podSelector:
            matchLabels:
              app.kubernetes.io/name: apl-controller
      ports:
        - port: {{ $server.port }}
          protocol: TCP
    - from:
        {{- concat $servers.clients $server.clients | toYaml | nindent 8 }}
{{- end }}

{{- /* kubectl-apl.selects takes a label selector and labels. It prints "true" if they match. */}}
{{- define "kubectl-apl.selects" }}
{{- $selector := index . 0 | default dict }}
{{- $labels := index . 1 }}
{{- $matches := true }}
{{- range $key, $value := $selector.matchLabels }}
  {{- $matches = and $matches (hasKey $labels $key) (eq (get $labels $key) $value) }}
{{- end }}
{{- range $selector.matchExpressions }}
  {{- $found := hasKey $labels .key }}
  {{- if .values }}
    {{- $found = and $found (has (get $labels .key) .values) }}
  {{- end }}
  {{- $matches = and $matches (eq $found (has .operator (list "In" "Exists"))) }}
{{- end }}
{{- if $matches }}true{{ end }}
{{- end }}
