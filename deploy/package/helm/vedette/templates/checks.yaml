{{- /* Rejects values that values.schema.json cannot express as invalid. Renders nothing. */}}
{{- include "vedette.restoreDefaults" . }}
{{- $name := include "vedette.name" . }}
{{- $nodes := int .Values.nodes.count }}
{{- $replicas := int .Values.replicas }}
{{- $sentinels := int .Values.sentinels.count }}
{{- $monitoring := .Values.monitoring }}

{{- /* A pod's revision label is the StatefulSet's name and 11 more characters, and has at most 63. */}}
{{- if or (gt (len $name) 42) (not (regexMatch "^[a-z][-a-z0-9]*$" $name)) }}
{{- fail (printf "the name %s must start with a letter, contain no dot and have at most 42 characters: choose another release name" $name) }}
{{- end }}
{{- if ge $replicas $nodes }}
{{- fail (printf "a master and %d replicas need %d nodes: raise nodes.count or lower replicas" $replicas (add1 $replicas)) }}
{{- end }}
{{- $replicaPort := int .Values.replicaPort }}
{{- if or (has $replicaPort (list 6379 7100 7300 8080)) (and (ge $replicaPort 10000) (lt $replicaPort 11024)) }}
{{- fail (printf "the pods need port %d for another purpose: choose another replicaPort, such as 6390" $replicaPort) }}
{{- end }}
{{- if ne .Values.tls.enabled (not (empty .Values.tls.existingSecret)) }}
{{- fail "set both tls.enabled and tls.existingSecret (a Secret with tls.crt, tls.key and ca.crt), or neither" }}
{{- end }}
{{- if and .Values.auth.existingSecret (not .Values.auth.enabled) }}
{{- fail "auth.existingSecret needs auth.enabled" }}
{{- end }}
{{- if and .Values.nodes.persistence.storageClass (not .Values.nodes.persistence.enabled) }}
{{- fail "nodes.persistence.storageClass needs nodes.persistence.enabled" }}
{{- end }}
{{- if and (or $monitoring.prometheusRule.enabled $monitoring.podMonitor.basicAuthSecret $monitoring.labels) (not $monitoring.podMonitor.enabled) }}
{{- fail "the other monitoring values need monitoring.podMonitor.enabled" }}
{{- end }}
{{- range $role, $spare := dict "nodes" $replicas "sentinels" (div (sub $sentinels 1) 2) }}
{{- $budget := (get $.Values $role).disruptionBudget }}
{{- if and $budget.enabled (gt (int $budget.maxUnavailable) (max 1 $spare)) }}
{{- fail (printf "%s.disruptionBudget.maxUnavailable must be at most %d, or evictions can make the database unavailable" $role (max 1 $spare)) }}
{{- end }}
{{- end }}
{{- $limit := include "vedette.bytes" (dig "limits" "memory" 0 (.Values.nodes.resources | default dict)) | int64 }}
{{- if and $limit (ge (include "vedette.bytes" (dig "maxmemory" 0 (.Values.nodes.config | default dict)) | int64) $limit) }}
{{- fail "nodes.config.maxmemory must be less than nodes.resources.limits.memory; see Memory in docs/CONFIGURATION.md" }}
{{- end }}

{{- $rules := .Values.together | default list | sortAlpha }}
{{- range $rule := $rules }}
{{- $prefix := trimSuffix "*" $rule }}
{{- if gt (len $prefix) 200 }}
{{- fail "together: a placement rule can have at most 200 bytes" }}
{{- else if hasPrefix $rule "pubsu" }}
{{- fail (printf "together: the rule '%s' matches the reserved hash tag {pubsub}: use a longer prefix" $rule) }}
{{- end }}
{{- range without $rules $rule }}
{{- if hasPrefix $prefix . }}
{{- fail (printf "together: the rules '%s' and '%s' overlap: keep one of them" $rule .) }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $rules (.Values.standby).of }}
{{- fail "together conflicts with standby.of, because a standby follows its primary's rules" }}
{{- end }}
{{- if and $rules (regexMatch "(?im)^cluster-clients \"?yes" (include "vedette.directives" .Values.nodes.config)) }}
{{- fail "together conflicts with nodes.config.cluster-clients, because Redis Cluster clients compute slots without the rules" }}
{{- end }}

{{- $managed := list "name" "bind" "port" "tls-port" "port-base" "proxy-port" "control-port" "http-port" "dir" "announce-host" "announce-ip" "join" "control-secret-file" }}
{{- $replacements := dict "sentinels" "sentinels.count" "quorum" "sentinels.count" "nodes" "nodes.count" "shards" "shards" "replicas" "replicas" "requirepass" "auth.existingSecret" "appendonly" "nodes.persistence.enabled" }}
{{- $_ := set $replacements "proxy-replica-port" "replicaPort" }}
{{- $_ := set $replacements "database" "database" }}
{{- $_ := set $replacements "together" "together" }}
{{- $_ := set $replacements "shutdown-majority-timeout" "rollout.majorityTimeoutSeconds" }}
{{- $_ := set $replacements "shutdown-deadline" "terminationGracePeriodSeconds" }}
{{- range list "tls-cert-file" "tls-key-file" "tls-ca-cert-file" "tls-replication" }}
{{- $_ := set $replacements . "tls.existingSecret" }}
{{- end }}
{{- range $role := list "nodes" "sentinels" "proxies" }}
{{- range $label, $_ := (get $.Values $role).podLabels }}
{{- if regexMatch "^app\\.kubernetes\\.io/(name|instance|component)$" $label }}
{{- fail (printf "%s.podLabels cannot set %s, because the chart selects its pods by that label" $role $label) }}
{{- end }}
{{- end }}
{{- range $directive, $_ := (get $.Values $role).config }}
{{- if hasKey $replacements $directive }}
{{- fail (printf "%s.config.%s is set by the chart: use the value %s" $role $directive (get $replacements $directive)) }}
{{- else if has $directive $managed }}
{{- fail (printf "%s.config.%s is managed by the chart and cannot be changed" $role $directive) }}
{{- else if eq $directive "tls-auth-clients" }}
{{- fail (printf "%s.config.tls-auth-clients cannot be changed, because the kubelet's probes have no client certificate" $role) }}
{{- else if and (eq $directive "availability-zone") $.Values.zones.enabled }}
{{- fail (printf "%s.config.availability-zone conflicts with zones.enabled" $role) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The remaining checks compare the values with the installed database. */}}
{{- with lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-nodes" $name) | dig "data" "node.conf" "" }}
{{- $database := regexFind "(?m)^database .*$" . | trimPrefix "database " | default "vedette" }}
{{- if ne $database (include "vedette.database" $) }}
{{- fail (printf "a database cannot be renamed: keep database=%s" $database) }}
{{- end }}
{{- end }}
{{- with lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-sentinels-0" $name) | dig "metadata" "annotations" dict }}
{{- $shards := get . "vedette.io/shards" }}
{{- if and $shards (ne (int $shards) (int $.Values.shards)) }}
{{- fail (printf "shards applies only to a new database: keep shards=%s, and run: kubectl exec -n %s %s-sentinels-0 -- vedette reshard --shards %d --config /etc/vedette/sentinel.conf" $shards $.Release.Namespace $name (int $.Values.shards)) }}
{{- end }}
{{- $initialRules := get . "vedette.io/together" }}
{{- if and $shards (ne $initialRules (join "," $rules)) }}
{{- fail (printf "together applies only to a new database: keep together=[%s], and run: kubectl exec -n %s %s-sentinels-0 -- vedette reshard --together RULE --config /etc/vedette/sentinel.conf" $initialRules $.Release.Namespace $name) }}
{{- end }}
{{- end }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-sentinels" $name) }}
{{- $running := int .spec.replicas }}
{{- if and (ne $running $sentinels) (not (dig "metadata" "annotations" "vedette.io/sentinels-can-change" "" .)) }}
{{- fail (printf "the installed release has a fixed set of sentinels: upgrade with sentinels.count=%d first, and change the count afterwards" $running) }}
{{- end }}
{{- if lt $sentinels $running }}
{{- fail (printf "the rolling update would lose the majority while the removed sentinels still vote: first run kubectl scale and vedette leave, as docs/KUBERNETES.md describes, or keep sentinels.count=%d" $running) }}
{{- end }}
{{- end }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-nodes" $name) }}
{{- $installed := .metadata.annotations | default dict }}
{{- if and (hasKey $installed "vedette.io/tls") (ne (get $installed "vedette.io/tls") (toString $.Values.tls.enabled)) }}
{{- fail "tls.enabled cannot change in a rolling update, because old and new pods could not replicate: run helm uninstall, which keeps persistent volumes and secrets, and install again" }}
{{- end }}
{{- $removed := sub .spec.replicas $nodes }}
{{- if and (gt $removed 0) (or (gt $removed 1) (eq $replicas 0)) }}
{{- fail (printf "lowering nodes.count from %d to %d could remove the last copy of a shard: remove one node at a time, and only if replicas is at least 1" (int .spec.replicas) $nodes) }}
{{- end }}
{{- end }}
{{- /* A StatefulSet starts a rollout by terminating its last pod, whatever the state of the others. */}}
{{- range $set := ternary list (list (printf "%s-nodes" $name) (printf "%s-sentinels" $name)) .Values.rollout.allowUnreadyPods }}
{{- $count := lookup "apps/v1" "StatefulSet" $.Release.Namespace $set | dig "spec" "replicas" 0 | int }}
{{- $unready := list }}
{{- range $ordinal := until $count }}
{{- $pod := printf "%s-%d" $set $ordinal }}
{{- $unready = append $unready $pod }}
{{- range lookup "v1" "Pod" $.Release.Namespace $pod | dig "status" "conditions" list }}
{{- if and (eq .type "Ready") (eq .status "True") }}{{ $unready = without $unready $pod }}{{ end }}
{{- end }}
{{- end }}
{{- $last := printf "%s-%d" $set (sub $count 1) }}
{{- if and $unready (not (has $last $unready)) }}
{{- fail (printf "the upgrade would stop %s while these pods are not ready: %s. Repair them first, or set rollout.allowUnreadyPods=true and delete them after the upgrade" $last (join ", " $unready)) }}
{{- end }}
{{- end }}
