{{- $monitoring := .Values.monitoring }}
{{- include "kubectl-apl.dropNulls" $monitoring }}
{{- $programs := list }}
{{- range list "webhook" "controller" }}
  {{- if (get $.Values .).enabled }}
    {{- $programs = append $programs (print "apl-" .) }}
  {{- end }}
{{- end }}

{{- /* kubectl-apl.monitoringMetadata takes an object's name, its program, and the labels that select it. */}}
{{- define "kubectl-apl.monitoringMetadata" -}}
metadata:
  name: {{ index . 0 }}
  namespace: {{ index . 1 }}
  labels:
    {{- merge (include "kubectl-apl.labels" (index . 1) | fromYaml) (index . 2 | default dict) | toYaml | nindent 4 }}
{{- end }}

{{- if and $monitoring.serviceMonitor.enabled .Values.controller.enabled }}
---
apiVersion: v1
kind: Service
{{ include "kubectl-apl.monitoringMetadata" (list "apl-controller" "apl-controller" dict) }}
spec:
  selector:
    app.kubernetes.io/name: apl-controller
  ports:
    - name: metrics
      port: 8080
      targetPort: metrics
{{- end }}

{{- range $programs }}
{{- if $monitoring.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
{{ include "kubectl-apl.monitoringMetadata" (list . . $monitoring.serviceMonitor.labels) }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ . }}
  endpoints:
    - port: metrics
      relabelings: # a pod that is not ready gets no requests, so the alerts must not count it
        - action: keep
          sourceLabels: [__meta_kubernetes_pod_ready]
          regex: "true"
{{- end }}

{{- if $monitoring.alerts.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "kubectl-apl.monitoringMetadata" (list . . $monitoring.alerts.labels) }}
spec:
  {{- tpl ($.Files.Get (printf "files/%s.rules.yaml" .)) $ | nindent 2 }}
{{- end }}
{{- end }}

{{- if $monitoring.dashboard.enabled }}
---
apiVersion: v1
kind: ConfigMap
{{ include "kubectl-apl.monitoringMetadata" (list "apl-dashboard" (first $programs) $monitoring.dashboard.labels) }}
data:
  kubectl-apl.json: |
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
