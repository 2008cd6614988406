{{/*
The pods and the disruption budget of one role. Proxies have no state, so they are a Deployment. Takes a dictionary with:
  root       the chart's context
  role       node, sentinel or proxy
  announce   the directive that sets the process's address
  ports      container ports by name
*/}}
{{- define "vedette.workload" -}}
{{- include "vedette.restoreDefaults" .root }}
{{- $values := .root.Values }}
{{- $isProxy := eq .role "proxy" }}
{{- $plural := ternary "proxies" (printf "%ss" .role) $isProxy }}
{{- $own := get $values $plural }}
{{- $name := printf "%s-%s" (include "vedette.name" .root) $plural }}
{{- $selector := printf "%s\napp.kubernetes.io/component: %s" (include "vedette.selector" .root) .role }}
{{- $config := include (printf "vedette.%s.conf" .role) .root }}
{{- $scheme := ternary "HTTPS" "HTTP" $values.tls.enabled }}
{{- $hasZones := $values.zones.enabled }}
{{- $stopSeconds := int $own.terminationGracePeriodSeconds }}
{{- $waitSeconds := ternary 0 (int $values.rollout.majorityTimeoutSeconds) $isProxy }}
{{- $isPersistent := or (eq .role "sentinel") (dig "persistence" "enabled" false $own) -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "vedette.labels" .root | nindent 4 }}
data:
  {{ .role }}.conf: | {{- $config | trim | nindent 4 }}
---
# Gives each node and sentinel a DNS name. Pods must resolve each other before they can become ready.
# A service mesh carries traffic between pods only on the ports that a headless Service lists.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "vedette.labels" .root | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- $selector | nindent 4 }}
  ports:
    {{- $ports := merge (dict "http" 8080) .ports }}
    {{- with and (ne .role "sentinel") (include "vedette.replicaPort" .root) }}
    {{- $_ := set $ports "replica" (splitList " " . | last) }}
    {{- end }}
    {{- if eq .role "node" }}
    {{- range $shard := max $values.shards ($own.shardPorts | default 16) | int | until }}
    {{- $_ := set $ports (printf "shard-%d" $shard) (add 10000 $shard) }}
    {{- end }}
    {{- end }}
    {{- range $port, $number := $ports }}
    - {name: {{ $port }}, port: {{ $number }}, appProtocol: tcp}
    {{- end }}
---
apiVersion: apps/v1
kind: {{ ternary "Deployment" "StatefulSet" $isProxy }}
metadata:
  name: {{ $name }}
  labels: {{- include "vedette.labels" .root | nindent 4 }}
  annotations:
    # For the checks of the next upgrade.
    vedette.io/tls: {{ $values.tls.enabled | quote }}
    vedette.io/sentinels-can-change: "true"
spec:
  replicas: {{ int $own.count }}
  {{- if $isProxy }}
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  {{- else }}
  serviceName: {{ $name }}
  # The pods need each other to become ready. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  {{- end }}
  minReadySeconds: {{ int $values.minReadySeconds }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $selector | nindent 8 }}
        {{- with $own.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        # Restarts the pods when their configuration changes.
        checksum/config: {{ sha256sum $config | quote }}
        {{- with $own.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- $term := dict "topologyKey" $own.topologyKey "labelSelector" (dict "matchLabels" (fromYaml $selector)) }}
      {{- if eq $own.antiAffinity "required" }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: {{- list $term | toYaml | nindent 12 }}
      {{- else if eq $own.antiAffinity "preferred" }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- list (dict "weight" 100 "podAffinityTerm" $term) | toYaml | nindent 12 }}
      {{- end }}
      {{- if $hasZones }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {{- $selector | nindent 14 }}
      {{- end }}
      {{- range $field := list "nodeSelector" "tolerations" "priorityClassName" }}
      {{- with get $own $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- with $values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      serviceAccountName: {{ include "vedette.serviceAccount" .root | quote }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {{- toYaml $values.podSecurityContext | nindent 8 }}
      terminationGracePeriodSeconds: {{ add $waitSeconds $stopSeconds }}
      containers:
        - name: {{ .role }}
          image: {{ printf "%s:%s" $values.image.repository ($values.image.tag | default .root.Chart.AppVersion) | quote }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          args:
            - {{ .role }}
            - --config
            - /etc/vedette/{{ .role }}.conf
            - --name
            - $(POD)
            - --{{ .announce }}
            - {{ ternary "$(POD_IP)" (printf "$(POD).%s.%s.svc" $name .root.Release.Namespace) $isProxy }}
            {{- if $hasZones }}
            - --availability-zone
            - $(ZONE)
            {{- end }}
            {{- if $waitSeconds }}
            {{- /* Not in the ConfigMap, which pods of the previous release also read when their containers restart. */}}
            - --shutdown-majority-timeout
            - {{ quote $waitSeconds }}
            - --shutdown-deadline
            - {{ quote $stopSeconds }}
            {{- end }}
          env:
            {{- if $hasZones }}
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            {{- end }}
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            {{- if $isProxy }}
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            {{- end }}
            - name: VEDETTE_CONTROL_SECRET
              valueFrom:
                secretKeyRef:
                  name: {{ include "vedette.controlSecret" .root | quote }}
                  key: {{ $values.controlSecret.existingSecretKey | quote }}
            {{- if $values.auth.enabled }}
            - name: VEDETTE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ include "vedette.passwordSecret" .root | quote }}
                  key: {{ $values.auth.existingSecretKey | quote }}
            {{- end }}
            {{- with $own.s3Region }}
            - name: VEDETTE_S3_REGION
              value: {{ quote . }}
            {{- end }}
            {{- with $own.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- with $own.envSecret }}
          envFrom:
            - secretRef: {name: {{ . | quote }}}
          {{- end }}
          ports:
            - {name: http, containerPort: 8080}
            {{- range $port, $number := .ports }}
            - {name: {{ $port }}, containerPort: {{ $number }}}
            {{- end }}
          startupProbe:
            httpGet: {path: /health, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 300
            terminationGracePeriodSeconds: {{ $stopSeconds }}
          livenessProbe:
            httpGet: {path: /health, port: http, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 6
            terminationGracePeriodSeconds: {{ $stopSeconds }}
          readinessProbe:
            httpGet: {path: /ready, port: http, scheme: {{ $scheme }}}
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 3
          {{- if ne .role "sentinel" }}
          lifecycle:
            preStop:
              # Gives the Service time to stop routing new connections to this pod.
              exec: {command: [sleep, "3"]}
          {{- end }}
          resources: {{- toYaml $own.resources | nindent 12 }}
          {{- if semverCompare ">=1.27.0-0" .root.Capabilities.KubeVersion.Version }}
          # The process reads its memory limit only at its start.
          resizePolicy:
            - {resourceName: memory, restartPolicy: RestartContainer}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/vedette}
            - {name: config, mountPath: /etc/vedette, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if $values.tls.enabled }}
            - {name: tls, mountPath: /etc/vedette-tls, readOnly: true}
            {{- end }}
            {{- with $own.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        # The root file system is read-only, and `vedette import` needs temporary files.
        - {name: tmp, emptyDir: {}}
        {{- if $values.tls.enabled }}
        - name: tls
          secret:
            secretName: {{ $values.tls.existingSecret | quote }}
            # Naming the keys makes the kubelet report a missing one.
            items: [{key: tls.crt, path: tls.crt}, {key: tls.key, path: tls.key}, {key: ca.crt, path: ca.crt}]
        {{- end }}
        {{- if not $isPersistent }}
        - {name: data, emptyDir: {}}
        {{- end }}
        {{- with $own.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  {{- if $isPersistent }}
  volumeClaimTemplates:
    - metadata:
        name: data
        {{- if eq .role "sentinel" }}
        # The API server refuses to change a claim template, so it keeps the values of the installation. That also
        # protects `shards` and `together` for users of `helm template`, where the chart cannot look anything up.
        {{- $claims := lookup "apps/v1" "StatefulSet" .root.Release.Namespace $name | dig "spec" "volumeClaimTemplates" (list dict) }}
        {{- $installed := first $claims | dig "metadata" "annotations" dict }}
        {{- $initial := $own.installedWith | default dict }}
        annotations:
          vedette.io/shards: {{ int $values.shards | quote }}
          {{- with $values.together }}
          vedette.io/together: {{ sortAlpha . | join "," | quote }}
          {{- end }}
          vedette.io/replicas: {{ dig "vedette.io/replicas" (dig "replicas" $values.replicas $initial) $installed | int | quote }}
          vedette.io/sentinels: {{ dig "vedette.io/sentinels" (dig "count" $own.count $initial) $installed | int | quote }}
        {{- end }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $own.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ $own.persistence.size | quote }}}
  {{- end }}
{{- if $own.disruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "vedette.labels" .root | nindent 4 }}
spec:
  maxUnavailable: {{ int $own.disruptionBudget.maxUnavailable }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
{{- end }}
{{- end }}
