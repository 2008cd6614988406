{{/* The configuration files. A pod's name and DNS name are added on its command line. */}}

{{- define "vedette.commonConfig" -}}
{{- $name := include "vedette.name" . -}}
bind *
database {{ include "vedette.database" . }}
http-port 8080
control-secret-file /dev/shm/vedette-control.secret
sentinels{{ range until (int .Values.sentinels.count) }} {{ $name }}-sentinels-{{ . }}.{{ $name }}-sentinels.{{ $.Release.Namespace }}.svc:7200{{ end }}
{{- if .Values.auth.enabled }}
include /dev/shm/vedette-password.conf
{{- end }}
{{- if and .Values.monitoring.podMonitor.enabled (not .Values.monitoring.podMonitor.basicAuthSecret) }}
http-open yes
{{- end }}
{{- if .Values.tls.enabled }}
port 0
tls-cert-file /etc/vedette-tls/tls.crt
tls-key-file /etc/vedette-tls/tls.key
tls-ca-cert-file /etc/vedette-tls/ca.crt
tls-replication yes
# The kubelet's probes have no client certificate.
tls-auth-clients no
{{- end }}
{{- end }}

{{/* An upgrade opens no new port unasked: a network policy could block it, and clients would still be sent there. */}}
{{- define "vedette.replicaPort" -}}
{{- $installed := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-nodes" (include "vedette.name" .)) | dig "data" "node.conf" "" }}
{{- $port := regexFind "(?m)^proxy-replica-port [0-9]+$" $installed | trimPrefix "proxy-replica-port " }}
{{- if regexMatch "^[0-9]+$" (toString .Values.replicaPort) }}
{{- $port = .Values.replicaPort }}
{{- else if .Release.IsInstall }}
{{- $port = 6390 }}
{{- end }}
{{- with int $port }}
proxy-replica-port {{ . }}
{{- end }}
{{- end }}

{{- define "vedette.directives" -}}
{{- range $directive, $value := . }}
{{- range ternary $value (list $value) (kindIs "slice" $value) }}
{{ $directive }} {{ include "vedette.text" . }}
{{- end }}
{{- end }}
{{- end }}

{{- define "vedette.node.conf" -}}
{{ include "vedette.commonConfig" . }}
dir /var/lib/vedette/node
control-port 7100
port-base 10000
proxy-port 6379
{{- include "vedette.replicaPort" . }}
protected-mode no
{{- if not .Values.auth.enabled }}
proxy-protected-mode no
{{- end }}
{{- if .Values.nodes.persistence.enabled }}
appendonly yes
{{- /* An upgrade keeps the policy that the release was installed with. */}}
{{- $installed := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-nodes" (include "vedette.name" .)) | dig "data" "node.conf" "" }}
{{- if or .Release.IsInstall (contains "\nconfirm-writes in-sync" $installed) }}
confirm-writes in-sync
{{- end }}
{{- else }}
save ""
appendonly no
confirm-writes no
{{- end }}
{{- include "vedette.directives" .Values.nodes.config }}
{{ end }}

{{- define "vedette.proxy.conf" -}}
{{ include "vedette.commonConfig" . }}
dir /var/lib/vedette/proxy
control-port 7300
{{ ternary "tls-port" "port" .Values.tls.enabled }} 6379
{{- include "vedette.replicaPort" . }}
protected-mode {{ ternary "yes" "no" .Values.auth.enabled }}
{{- include "vedette.directives" .Values.proxies.config }}
{{ end }}

{{- define "vedette.sentinel.conf" -}}
{{ include "vedette.commonConfig" . }}
dir /var/lib/vedette/sentinel
control-port 7200
{{ ternary "tls-port" "port" .Values.tls.enabled }} 26379
quorum {{ div .Values.sentinels.count 2 | add1 }}
nodes {{ int .Values.nodes.count }}
shards {{ int .Values.shards }}
{{- with .Values.together }}
together{{ range sortAlpha . }} "{{ . }}"{{ end }}
{{- end }}
replicas {{ int .Values.replicas }}
{{- with (.Values.standby).of }}
standby-of {{ quote . }}
{{- end }}
{{- with (.Values.standby).delay }}
backup-standby-delay {{ . }}
{{- end }}
{{- include "vedette.directives" .Values.sentinels.config }}
{{ end }}
