{{- $generated := dict }}
{{- if not .Values.controlSecret.existingSecret }}
{{- $_ := set $generated (include "vedette.controlSecret" .) .Values.controlSecret.existingSecretKey }}
{{- end }}
{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{- $_ := set $generated (include "vedette.passwordSecret" .) .Values.auth.existingSecretKey }}
{{- end }}
{{- /* With access to a cluster, even an empty list is an object. */}}
{{- if and $generated (not (lookup "v1" "Secret" .Release.Namespace "")) }}
{{- fail "without access to the cluster (helm template, Argo CD), each rendering would replace the secrets with new random ones: set auth.existingSecret and controlSecret.existingSecret, or use --dry-run=server" }}
{{- end }}
{{- range $name, $key := $generated }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "vedette.labels" $ | nindent 4 }}
  annotations:
    # Like the volumes, the secret outlives `helm uninstall`.
    helm.sh/resource-policy: keep
data:
  {{ $key }}: {{ lookup "v1" "Secret" $.Release.Namespace $name | dig "data" $key (randAlphaNum 48 | b64enc) | quote }}
{{- end }}
