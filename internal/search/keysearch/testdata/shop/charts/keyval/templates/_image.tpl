{{- define "keyval.image" }}{{ .name }}:{{ .tag | default "1" }}{{ end }}
