{{- /*
Helm reads cicd.yaml, and no generator does: a broken file then fails this render and changes nothing, where a generator
would yield no elements.
*/}}
{{- $app := required "platformIdentity.appName is missing; pass tenants/APP/identity.yaml" .Values.platformIdentity.appName }}
{{- $deploy := .Values.deploy | default dict }}
{{- $_ := required "defaultChart is missing; pass cluster-defaults.yaml" .Values.defaultChart.repoURL }}
{{- if or (hasKey $deploy "lowerEnvironments") (hasKey $deploy "upperEnvironments") }}
  {{- fail "lowerEnvironments and upperEnvironments are no longer read; use deploy.environments" }}
{{- end }}
{{- $rollout := eq ($deploy.target | default "k8s-rollout") "k8s-rollout" }}
{{- $environments := $deploy.environments | default (list (dict "name" "dev" "tier" "ground")) }}
{{- if not (kindIs "slice" $environments) }}{{ fail "deploy.environments must be a list" }}{{ end }}
{{- $seen := dict }}
{{- $ground := list }}
{{- range $environments }}
  {{- if not (regexMatch "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$" .name) }}{{ fail "an environment has an invalid name" }}{{ end }}
  {{- if hasKey $seen .name }}{{ fail (printf "environment %s is listed twice" .name) }}{{ end }}
  {{- if not (has .tier (list "ground" "flight")) }}{{ fail (printf "environment %s needs tier ground or flight" .name) }}{{ end }}
  {{- if and (eq .tier "ground") .production }}{{ fail (printf "Ground environment %s cannot be production" .name) }}{{ end }}
  {{- if and (not $rollout) (or .chart $deploy.chart) }}{{ fail "a cloud target has no chart" }}{{ end }}
  {{- $_ := include "ground.chart" (list $.Values.defaultChart $deploy.chart .chart) }}
  {{- $seen = set $seen .name true }}
  {{- if and $rollout (eq .tier "ground") }}{{ $ground = append $ground . }}{{ end }}
{{- end }}
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: {{ printf "%s-ground" $app | quote }}
  annotations:
    # Deleting the set would delete its Applications and their workloads.
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  goTemplate: true
  goTemplateOptions: [missingkey=error]
  syncPolicy:
    applicationsSync: create-update
  generators:
    - list:
        elements:
        {{- range $ground }}
          - env: {{ quote .name }}
            sources:
              - {{- include "ground.chart" (list $.Values.defaultChart $deploy.chart .chart) | fromJson | toYaml | nindent 16 }}
                helm:
                  # A new environment has no release file until its first build.
                  ignoreMissingValueFiles: true
                  valueFiles:
                    - $app/glidepath/base.yaml
                    - $app/glidepath/envs/{{ .name }}.yaml
                    - $app/glidepath/envs/{{ .name }}.release.yaml
                  {{- if $.Values.identityValues }}
                  valuesObject: {{ dict "appName" $app "envName" .name "cluster" $.Values.clusterName | toJson }}
                  {{- end }}
              - ref: app
                repoURL: {{ required "platformIdentity.appRepoUrl is missing; pass tenants/APP/identity.yaml" $.Values.platformIdentity.appRepoUrl | quote }}
                targetRevision: HEAD
              {{- with $.Values.deployRBAC }}
              {{- if .enabled }}
              {{- $_ := required "set deployRBAC.source, or deployRBAC.enabled: false" .source.repoURL }}
              - {{- pick .source "repoURL" "path" "targetRevision" | toYaml | nindent 16 }}
                helm:
                  valuesObject: {{ dict "name" .serviceAccount "namespace" (printf "app-%s-cicd" $app) | toJson }}
              {{- end }}
              {{- end }}
        {{- else }} []
        {{- end }}
  template:
    metadata:
      name: {{ printf "%s-{{ .env }}" $app | quote }}
      labels:
        kubectl-apl/app: {{ quote $app }}
        kubectl-apl/tier: ground
      finalizers: [resources-finalizer.argocd.argoproj.io]
    spec:
      project: {{ .Values.applications.project | replace "{app}" $app | quote }}
      destination:
        server: https://kubernetes.default.svc
        namespace: {{ printf "app-%s-{{ .env }}" $app | quote }}
      syncPolicy:
        automated: {selfHeal: true, prune: {{ toJson .Values.applications.prune }}}
        syncOptions: [CreateNamespace=true]
  templatePatch: {{ `{"spec": {"sources": {{ toJson .sources }} }}` | quote }}
