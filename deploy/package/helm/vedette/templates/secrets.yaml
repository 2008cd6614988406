{{- $generated := dict }}
{{- if not .Values.controlSecret.existingSecret }}
{{- $_ := set $generated (include "vedette.controlSecret" .) .Values.controlSecret.existingSecretKey }}
{{- end }}
{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{- $_ := set $generated (include "vedette.passwordSecret" .) .Values.auth.existingSecretKey }}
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
