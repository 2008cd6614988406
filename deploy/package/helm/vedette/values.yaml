# docs/KUBERNETES.md describes what `helm upgrade` does when a value changes.

# The name of the new database, which Sentinel clients use as the master's name. It cannot change later.
database: vedette
# Shards of the new database. To change the number later, run `vedette reshard`; `helm upgrade` refuses another value.
shards: 1
# Placement rules of the new database, such as ["bull:*", "rq:"]. To change them later, run `vedette reshard --together`.
together: []
# Replicas per shard, fewer than nodes.count.
replicas: 2
# The proxies' read-only port, which Sentinel clients use as a replica. 0: none.
# auto: 6390 in a new release, and no change in an upgrade. `helm template` (Argo CD) always looks like a new release.
replicaPort: auto

# Creates the database as a standby of another cluster; see docs/STANDBY.md. Put the credentials into sentinels.envSecret.
standby:
  # The primary's backup-destination, such as s3://my-bucket/orders. Empty: create a primary.
  of: ""
  # How far the standby stays behind, such as 1h.
  delay: ""

image:
  # Build the image from share/image/Containerfile and push it to your registry.
  repository: vedette
  # Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets with registry credentials.
  pullSecrets: []

auth:
  # Require a password from clients of the proxies, shard copies and sentinels.
  enabled: true
  # A Secret that holds the password. Empty: generate one at installation, which `helm template` cannot do.
  existingSecret: ""
  existingSecretKey: password

# The secret that authenticates and encrypts the control plane: at least 32 characters.
controlSecret:
  # Empty: generate one at installation.
  existingSecret: ""
  existingSecretKey: control-secret

tls:
  # Accept only TLS connections, and use TLS between the pods.
  enabled: false
  # A Secret with tls.crt, tls.key and ca.crt, as cert-manager creates it.
  existingSecret: ""

# The Service for ordinary clients. It leads to any ready proxy.
service:
  type: ClusterIP
  port: 6379
  annotations: {}

zones:
  # Spread the pods over the zones, and set availability-zone from each pod's topology.kubernetes.io/zone label.
  # Kubernetes 1.35 and later copy that label from the pod's Kubernetes node.
  enabled: false

# How long a new pod must be ready before a rollout replaces the next one. Covers the DNS caches of clients.
minReadySeconds: 30

rollout:
  # How long a terminating node or sentinel keeps running while its shards or the sentinels need it for a majority.
  # It is added to terminationGracePeriodSeconds. 0: stop at once.
  majorityTimeoutSeconds: 3600
  # Accept an upgrade while pods are not ready, for example to repair them.
  allowUnreadyPods: false

# The identity of the pods, for example for backups to S3. Vedette needs no permissions in Kubernetes.
serviceAccount:
  create: true
  # Empty: the name of the release, or the namespace's default account if `create` is false.
  name: ""
  annotations: {}

# Each node hosts shard copies and a proxy.
nodes:
  count: 3
  # The headless Service lists the ports of this many shards, or of `shards` if that is more.
  # With a service mesh, raise it before `vedette reshard` creates more shards.
  shardPorts: 16
  # Directives, as in redis.conf. A list repeats the directive.
  config:
    # For all copies on a node. See "Memory" in docs/CONFIGURATION.md for the memory limit that it needs.
    maxmemory: 512mb
  persistence:
    # true: an append-only file on a persistent volume, and `confirm-writes in-sync` in a new release.
    # false: a cache in memory, with asynchronous replication.
    enabled: true
    size: 10Gi
    # Empty: the default storage class.
    storageClass: ""
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
  # Time to hand over the masters and save the data.
  terminationGracePeriodSeconds: 120
  disruptionBudget:
    enabled: true
    maxUnavailable: 1
  # Whether the pods must run in different failure domains: required, preferred or none.
  antiAffinity: required
  topologyKey: kubernetes.io/hostname
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podAnnotations: {}
  podLabels: {}
  # As in a container's `env`, such as [{name: VEDETTE_JVM_OPTS, value: -Xlog:gc}].
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# Proxies in pods of their own, whose clients stay connected while nodes restart.
proxies:
  # 0: the Service leads to the proxies in the nodes' pods.
  count: 0
  config: {}
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 512Mi}
  terminationGracePeriodSeconds: 30
  disruptionBudget:
    enabled: true
    maxUnavailable: 1
  # `required` needs one spare host, because an update starts a new pod before it stops an old one.
  antiAffinity: preferred
  topologyKey: kubernetes.io/hostname
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podAnnotations: {}
  podLabels: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# A majority of the sentinels decides each failover.
sentinels:
  # 1, 3, 5 or 7.
  count: 3
  # Only for `helm template`: `count` and `replicas` as they were at the installation, once one of them has changed.
  installedWith: {}
  config: {}
  # The name of a Secret whose keys become environment variables, such as AWS_ACCESS_KEY_ID for backups to S3.
  envSecret: ""
  # The region of the S3 bucket. Empty: AWS_REGION, which EKS sets to the region of the cluster.
  s3Region: ""
  # Sentinels always have persistent volumes: one that forgets its votes can help to elect two leaders.
  persistence:
    size: 1Gi
    storageClass: ""
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    # Leaves room for `kubectl exec ... vedette status`.
    limits: {memory: 512Mi}
  terminationGracePeriodSeconds: 30
  disruptionBudget:
    enabled: true
    maxUnavailable: 1
  antiAffinity: required
  topologyKey: kubernetes.io/hostname
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podAnnotations: {}
  podLabels: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# Set runAsUser, runAsGroup and fsGroup to null where the platform assigns them.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 6379
  runAsGroup: 6379
  fsGroup: 6379
  seccompProfile: {type: RuntimeDefault}

# Needs the custom resources of the Prometheus Operator.
monitoring:
  # Labels by which your Prometheus selects the PodMonitor and the PrometheusRule.
  labels: {}
  podMonitor:
    enabled: false
    interval: 15s
    # A Secret with the username and password of an ACL user. Empty: metrics and the dashboard need no login.
    basicAuthSecret: ""
  prometheusRule:
    # Installs share/monitoring/alerts.yml, restricted to this release.
    enabled: false
