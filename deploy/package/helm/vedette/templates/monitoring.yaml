{{- $name := include "vedette.name" . }}
{{- $monitoring := .Values.monitoring }}
{{- if $monitoring.podMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{- merge (include "vedette.labels" . | fromYaml) $monitoring.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "vedette.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      interval: {{ $monitoring.podMonitor.interval }}
      {{- if .Values.tls.enabled }}
      scheme: https
      tlsConfig:
        serverName: {{ $name }}.{{ .Release.Namespace }}.svc
        ca: {secret: {name: {{ .Values.tls.existingSecret | quote }}, key: ca.crt}}
      {{- end }}
      {{- with $monitoring.podMonitor.basicAuthSecret }}
      basicAuth:
        username: {name: {{ quote . }}, key: username}
        password: {name: {{ quote . }}, key: password}
      {{- end }}
      relabelings:
        # The alert rules and the Grafana dashboard expect this job name.
        - {action: replace, targetLabel: job, replacement: vedette}
        - {action: replace, targetLabel: release, replacement: {{ .Release.Name | quote }}}
        # A pod's name survives a restart, and its address does not.
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- if $monitoring.prometheusRule.enabled }}
{{- /* Restricts every metric to this release: otherwise a healthy database would hide the failure of another. */}}
{{- $scope := printf "job=\"vedette\", namespace=%q, release=%q" .Release.Namespace .Release.Name }}
{{- $alerts := .Files.Get "files/alerts.yml" | fromYaml }}
{{- range required "files/alerts.yml has no rules; it must be a link to or a copy of monitoring/alerts.yml" $alerts.groups }}
{{- range .rules }}
{{- $expr := regexReplaceAll "\\b((?:redis|vedette)_\\w+)([^{\\w]|$)" .expr "${1}{job=\"vedette\"}${2}" }}
{{- $_ := set . "expr" (replace "job=\"vedette\"" $scope $expr) }}
{{- $_ := merge .labels (dict "namespace" $.Release.Namespace "release" $.Release.Name) }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{- merge (include "vedette.labels" . | fromYaml) $monitoring.labels | toYaml | nindent 4 }}
spec: {{- toYaml $alerts | nindent 2 }}
{{- end }}
