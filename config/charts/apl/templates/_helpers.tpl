{{- /*
generated/ holds copies of the files that kubectl apl webhook manifests and controller manifests print; make generate
writes them. The templates read those objects, and change only what the values decide.
*/}}

{{- define "kubectl-apl.image" }}
{{- $repository := .Values.image.repository }}
{{- if not $repository }}
  {{- fail "image.repository is empty: push the image with make image IMAGE=registry.example.com/apl-webhook:v1, then --set image.repository=registry.example.com/apl-webhook,image.tag=v1" }}
{{- else if regexMatch "[:@][^/]*$|://" $repository }}
  {{- fail "image.repository has a tag, a digest or a scheme: write it like registry.example.com/apl-webhook, and put the tag in image.tag" }}
{{- end }}
{{- printf "%s:%s" $repository (.Values.image.tag | default .Chart.AppVersion) }}
{{- end }}

{{- /* kubectl-apl.labels takes the name of a program. */}}
{{- define "kubectl-apl.labels" -}}
app.kubernetes.io/name: {{ . }}
app.kubernetes.io/part-of: kubectl-apl
{{- end }}

{{- /* kubectl-apl.keep protects an object from helm uninstall and upgrade, and from Argo CD's prune and cascading delete. */}}
{{- define "kubectl-apl.keep" -}}
metadata:
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
{{- end }}

{{- /*
kubectl-apl.dropNulls removes the null values of a map, at any depth. Helm removes only those that hide a default, so a null
that was set once comes back with the next --reuse-values.
*/}}
{{- define "kubectl-apl.dropNulls" }}
{{- range $key, $value := . }}
  {{- if kindIs "invalid" $value }}
    {{- $_ := unset $ $key }}
  {{- else if kindIs "map" $value }}
    {{- include "kubectl-apl.dropNulls" $value }}
  {{- end }}
{{- end }}
{{- end }}

{{- /*
kubectl-apl.createsNamespaces takes the root context, and prints "true" or nothing. helm upgrade --reuse-values leaves out the
defaults that are newer than the installed chart, so here and elsewhere a missing value means its default.
*/}}
{{- define "kubectl-apl.createsNamespaces" }}
{{- if ne (toString .Values.createNamespaces) "false" }}true{{ end }}
{{- end }}

{{- /* kubectl-apl.inRelease takes the root context and a live object. It prints "true" if Helm installed that with this release. */}}
{{- define "kubectl-apl.inRelease" }}
{{- $release := (index . 0).Release }}
{{- $annotations := dig "metadata" "annotations" dict (index . 1) }}
{{- $sameName := eq (get $annotations "meta.helm.sh/release-name") $release.Name }}
{{- $sameNamespace := eq (get $annotations "meta.helm.sh/release-namespace") $release.Namespace }}
{{- if and $sameName $sameNamespace }}true{{ end }}
{{- end }}

{{- /*
kubectl-apl.holdsSecrets takes the root context and the name of a program. It prints "true" if deleting the program's namespace
would delete a user's Secret: one that the values name, or one that Helm finds there. Argo CD's lookup finds nothing.
A ConfigMap that the values name counts too.
*/}}
{{- define "kubectl-apl.holdsSecrets" }}
{{- $values := (index . 0).Values }}
{{- $namespace := index . 1 }}
{{- $program := get $values (trimPrefix "apl-" $namespace) }}
{{- $holds := or $values.imagePullSecrets (eq (dir $values.controller.gitSecret) $namespace) }}
{{- $holds = or $holds $program.chartSecret ($program.caCertificates).volume }}
{{- range $program.extraEnv }}
  {{- $holds = or $holds (.valueFrom).secretKeyRef (.valueFrom).configMapKeyRef }}
{{- end }}
{{- if lookup "v1" "Namespace" "" $namespace }}
  {{- range (lookup "v1" "Secret" $namespace "").items }}
    {{- $generated := or (eq .metadata.name "apl-webhook-cert") (eq .type "kubernetes.io/service-account-token") }}
    {{- $holds = or $holds (not $generated) }}
  {{- end }}
{{- end }}
{{- if $holds }}true{{ end }}
{{- end }}
