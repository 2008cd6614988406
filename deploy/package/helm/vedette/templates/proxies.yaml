{{- include "vedette.restoreDefaults" . }}
{{- if gt (int .Values.proxies.count) 0 }}
{{ include "vedette.workload" (dict "root" . "role" "proxy" "announce" "announce-host" "ports" (dict "redis" 6379 "control" 7300)) }}
{{- end }}
