{{/* The prefix of all object names. */}}
{{- define "vedette.name" -}}
{{- ternary .Release.Name (printf "%s-vedette" .Release.Name) (contains "vedette" .Release.Name) -}}
{{- end }}

{{/*
`helm upgrade --reuse-values` replaces this chart's defaults with those of the installed one. This restores the sections
that an earlier chart lacks. Any other new value must be optional. Renders nothing.
*/}}
{{- define "vedette.restoreDefaults" -}}
{{- $defaults := required "files/defaults.yaml must be a link to or a copy of values.yaml" (.Files.Get "files/defaults.yaml") | fromYaml }}
{{- range $section := list "zones" "proxies" "rollout" "serviceAccount" }}
{{- $given := get $.Values $section | default dict }}
{{- range $key, $default := get $defaults $section }}
{{- if not (hasKey $given $key) }}{{ $_ := set $given $key $default }}{{ end }}
{{- end }}
{{- $_ := set $.Values $section $given }}
{{- end }}
{{- end }}

{{- define "vedette.database" -}}
{{ .Values.database | default "vedette" }}
{{- end }}

{{- define "vedette.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (ternary (include "vedette.name" .) "default" .Values.serviceAccount.create) }}
{{- end }}

{{- define "vedette.selector" -}}
app.kubernetes.io/name: vedette
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "vedette.labels" -}}
{{ include "vedette.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "vedette.passwordSecret" -}}
{{ .Values.auth.existingSecret | default (printf "%s-password" (include "vedette.name" .)) }}
{{- end }}

{{- define "vedette.controlSecret" -}}
{{ .Values.controlSecret.existingSecret | default (printf "%s-control" (include "vedette.name" .)) }}
{{- end }}

{{/* The bytes in a Kubernetes quantity (1Gi) or a Redis size (512mb); 0 for other notations. */}}
{{- define "vedette.bytes" -}}
{{- $text := include "vedette.text" . | lower -}}
{{- $units := dict "" 1 "k" 1e3 "m" 1e6 "g" 1e9 "ki" 1024 "mi" 1048576 "gi" 1073741824 "kb" 1024 "mb" 1048576 "gb" 1073741824 -}}
{{- $number := regexFind "^[0-9.]*" $text -}}
{{- mulf $number (get $units (trimPrefix $number $text)) | int64 -}}
{{- end }}

{{/* A YAML scalar in the syntax of redis.conf. YAML reads `yes` as a boolean, and Helm prints 1000000 as 1e+06. */}}
{{- define "vedette.text" -}}
{{- if kindIs "bool" . }}{{ ternary "yes" "no" . }}
{{- else if kindIs "float64" . }}{{ toJson . }}
{{- else }}{{ toString . | default "\"\"" }}
{{- end }}
{{- end }}
