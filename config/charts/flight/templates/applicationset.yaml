{{- $_ := required "defaultChart is missing; pass cluster-defaults.yaml" .Values.defaultChart.repoURL }}
{{- if .Values.deployRBAC.enabled }}
  {{- $_ := required "set deployRBAC.source, or deployRBAC.enabled: false" .Values.deployRBAC.source.repoURL }}
{{- end }}
{{- $app := "{{ index .path.segments 1 }}" }}
{{- $set := pick .Values "tenants" "defaultChart" "deployRBAC" }}
{{- $_ := set $set "clusterName" .Values.clusterName }}
{{- $_ := set $set "identityValues" .Values.identityValues }}
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: flight
  annotations:
    # Deleting the set would delete its Applications and their workloads.
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  goTemplate: true
  goTemplateOptions: [missingkey=error]
  syncPolicy:
    applicationsSync: create-update
  generators:
    - git:
        repoURL: {{ required "tenants.repoURL is missing" .Values.tenants.repoURL | quote }}
        revision: {{ quote .Values.tenants.revision }}
        files:
          - path: tenants/*/*/identity.yaml
          # Here * also matches a slash.
          - path: tenants/*/*/*/identity.yaml
            exclude: true
  template:
    metadata:
      name: {{ printf "%s-{{ .path.basename }}" $app | quote }}
      labels:
        kubectl-apl/app: {{ quote $app }}
        kubectl-apl/tier: flight
      finalizers: [resources-finalizer.argocd.argoproj.io]
    spec:
      project: {{ .Values.applications.project | replace "{app}" $app | quote }}
      destination:
        server: https://kubernetes.default.svc
        namespace: {{ printf "app-%s-{{ .path.basename }}" $app | quote }}
      syncPolicy:
        automated: {selfHeal: true, prune: {{ toJson .Values.applications.prune }}}
        syncOptions: [CreateNamespace=true]
  templatePatch: |
    {{ printf "{{- $set := fromJson %q }}" (toJson $set) }}
    {{- .Files.Get "patch.gotmpl" | nindent 4 }}
