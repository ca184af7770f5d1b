{{- /* These templates change the objects that they are given, and print nothing. */}}

{{- /* kubectl-apl.configurePod takes the root context, a Deployment, and "webhook" or "controller". */}}
{{- define "kubectl-apl.configurePod" }}
{{- $root := index . 0 }}
{{- $deployment := index . 1 }}
{{- $program := index . 2 }}
{{- $values := get $root.Values $program }}
{{- $pod := $deployment.spec.template.spec }}
{{- with $values.replicaCount }}
  {{- $_ := set $deployment.spec "replicas" (int .) }}
{{- end }}
{{- include "kubectl-apl.configureMetadata" (list $deployment.spec.template.metadata $values $program) }}

{{- range $key, $value := pick $root.Values "imagePullSecrets" "nodeSelector" "tolerations" }}
  {{- if $value }}
    {{- $_ := set $pod $key $value }}
  {{- end }}
{{- end }}
{{- range $kind, $rules := $values.affinity }}
  {{- if kindIs "map" $rules }}
    {{- $_ := set $pod "affinity" (set ($pod.affinity | default dict) $kind $rules) }}
  {{- end }}
{{- end }}
{{- if $values.priorityClassName }}
  {{- $_ := set $pod "priorityClassName" $values.priorityClassName }}
{{- else if kindIs "string" $values.priorityClassName }}
  {{- $_ := unset $pod "priorityClassName" }}
{{- end }}

{{- $container := first $pod.containers }}
{{- $resources := $values.resources | default dict }}
{{- include "kubectl-apl.dropNulls" $resources }}
{{- $limit := get ($resources.limits | default dict) "memory" }}
{{- range $container.env }}
  {{- if and (eq .name "GOMEMLIMIT") $limit (ne $limit $container.resources.limits.memory) }}
    {{- $mebibytes := mulf (regexFind "^[0-9.]+" $limit) (hasSuffix "Gi" $limit | ternary 1024 1) }}
    {{- $_ := set . "value" (mulf $mebibytes 0.9 | int | printf "%dMiB") }}
  {{- end }}
{{- end }}
{{- $_ := set $container "image" (include "kubectl-apl.image" $root) }}
{{- $_ = set $container "resources" $resources }}
{{- include "kubectl-apl.addEnv" (list $container $values $program) }}
{{- include "kubectl-apl.bypassProxy" $container }}
{{- include "kubectl-apl.dropNulls" $pod }}
{{- end }}

{{- /* kubectl-apl.configureMetadata takes the metadata of a pod, and the values and the name of its program. */}}
{{- define "kubectl-apl.configureMetadata" }}
{{- $metadata := index . 0 }}
{{- $values := index . 1 }}
{{- $program := index . 2 }}
{{- range $key, $value := $values.podLabels }}
  {{- if kindIs "string" $value }}
    {{- if or (hasKey $metadata.labels $key) (eq $key "pod-template-hash") }}
      {{- fail (printf "%s.podLabels cannot set %s, because the pods are selected by it: remove that label" $program $key) }}
    {{- end }}
    {{- $_ := set $metadata.labels $key $value }}
  {{- end }}
{{- end }}
{{- include "kubectl-apl.annotate" (list $metadata $values.podAnnotations) }}
{{- end }}

{{- /* kubectl-apl.annotate takes metadata and annotations, which replace those of the same name. It skips null values. */}}
{{- define "kubectl-apl.annotate" }}
{{- $metadata := index . 0 }}
{{- range $key, $value := index . 1 }}
  {{- if kindIs "string" $value }}
    {{- $_ := set $metadata "annotations" (set ($metadata.annotations | default dict) $key $value) }}
  {{- end }}
{{- end }}
{{- end }}

{{- /*
kubectl-apl.addEnv takes a container, and the values and the name of its program. A variable replaces an earlier one of its name,
because server-side apply refuses a list that has a name twice.
*/}}
{{- define "kubectl-apl.addEnv" }}
{{- $container := index . 0 }}
{{- $program := index . 2 }}
{{- range $variable := (index . 1).extraEnv }}
  {{- if and (eq $program "webhook") (eq $variable.name "MODE") }}
    {{- fail "webhook.extraEnv cannot set MODE, because the failure policy has to change with it: set mode" }}
  {{- end }}
  {{- $others := list }}
  {{- range $container.env }}
    {{- if ne .name $variable.name }}
      {{- $others = append $others . }}
    {{- end }}
  {{- end }}
  {{- $_ := set $container "env" (append $others (deepCopy $variable)) }}
{{- end }}
{{- end }}

{{- /*
kubectl-apl.bypassProxy takes a container. If that has a proxy, it adds the API server and the cluster's Services to NO_PROXY.
The user's list can come from a Secret, so it gets another name, and the kubelet joins the two.
*/}}
{{- define "kubectl-apl.bypassProxy" }}
{{- $proxied := false }}
{{- range .env }}
  {{- $proxied = or $proxied (has (upper .name) (list "HTTP_PROXY" "HTTPS_PROXY")) }}
{{- end }}
{{- if $proxied }}
  {{- $direct := list "$(KUBERNETES_SERVICE_HOST)" ".svc" ".cluster.local" "git-server.git-server" "gitea-http.gitea" }}
  {{- range .env }}
    {{- if eq (upper .name) "NO_PROXY" }}
      {{- $_ := set . "name" (print "EXTRA_" .name) }}
      {{- $direct = append $direct (printf "$(%s)" .name) }}
    {{- end }}
  {{- end }}
  {{- $_ := set . "env" (append .env (dict "name" "NO_PROXY" "value" (join "," $direct))) }}
{{- end }}
{{- end }}

{{- /* kubectl-apl.mount takes the spec of a pod, the name of a flag, and the source of a volume. The flag gets the volume's folder. */}}
{{- define "kubectl-apl.mount" }}
{{- $pod := index . 0 }}
{{- $flag := index . 1 }}
{{- $container := first $pod.containers }}
{{- $folder := print "/etc/apl/" $flag }}
{{- $_ := set $pod "volumes" (append $pod.volumes (set (deepCopy (index . 2)) "name" $flag)) }}
{{- $_ = set $container "volumeMounts" (append $container.volumeMounts (dict "name" $flag "mountPath" $folder "readOnly" true)) }}
{{- $_ = set $container "args" (append $container.args (printf "--%s=%s" $flag $folder)) }}
{{- end }}
