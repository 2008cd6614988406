{{ include "vedette.workload" (dict "root" . "role" "node" "announce" "announce-host" "ports" (dict "redis" 6379 "control" 7100)) }}
---
# The endpoint for ordinary clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "vedette.name" . }}
  labels: {{- include "vedette.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "vedette.selector" . | nindent 4 }}
    app.kubernetes.io/component: {{ ternary "proxy" "node" (gt (int .Values.proxies.count) 0) }}
  ports:
    - {name: redis, port: {{ int .Values.service.port }}, targetPort: redis}
