{{- $web := .Values.web }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  {{- if not .Values.web.autoscaling.enabled }}
  replicas: {{ $web.replicaCount }}
  {{- end }}
  template:
    metadata:
      labels: {{ merge (.Values.global.podLabels | default dict) $web.podLabels | toJson }}
      annotations:
        checksum/config: {{ include (print $.Template.BasePath "/config.yaml") . | sha256sum }}
        {{- with .Values.web.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- if $web.hostNetwork }}
      hostNetwork: true
      {{- end }}
      {{- with $web.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      nodeSelector: {{ $web.nodeSelector | default .Values.global.nodeSelector | toJson }}
      tolerations:
        - {key: fixed, operator: Exists}
        {{- with $web.tolerations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      containers:
        - name: web
          image: {{ with .Values.image.registry }}{{ . }}/{{ end }}{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          args: [--log={{ $web.logLevel }}]
          env:
            - {name: PORT, value: "80"}
            {{- with $web.extraEnvVars }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          livenessProbe: {{- tpl $web.livenessProbe . | nindent 12 }}
          resources: {{- toYaml $web.resources | nindent 12 }}
{{- if .Values.audit.resources }}{{ fail "the audit has no pod" }}{{ end }}
