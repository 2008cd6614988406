# Each pod hosts one shard copy and a proxy that routes to the master. `maxmemory` is 512 MB; see Memory in
# CONFIGURATION.md for the additional memory that the process needs.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vedette-nodes
  labels: {app.kubernetes.io/name: vedette}
spec:
  serviceName: vedette-nodes
  replicas: 3
  # Start the pods in parallel, because they need each other to become ready.
  podManagementPolicy: Parallel
  # Let DNS caches forget a pod's old address before the next pod is replaced.
  minReadySeconds: 30
  selector:
    matchLabels: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: node}
  template:
    metadata:
      labels: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: node}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: node}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 6379
        runAsGroup: 6379
        fsGroup: 6379
        seccompProfile: {type: RuntimeDefault}
      # On shutdown, a node waits until its shards can spare it, hands over its masters and saves its data.
      # The sum of shutdown-majority-timeout and shutdown-deadline.
      terminationGracePeriodSeconds: 3720
      containers:
        - name: node
          image: vedette
          imagePullPolicy: IfNotPresent
          args:
            - node
            - --config
            - /etc/vedette/node.conf
            - --name
            - $(POD)
            - --announce-host
            - $(POD).vedette-nodes.$(NAMESPACE).svc
            - --bind
            - "*"
            - --include
            - /dev/shm/vedette-password.conf
            - --proxy-protected-mode
            - "yes"
            - --confirm-writes
            - in-sync
            - --maxmemory
            - 512mb
            - --shutdown-majority-timeout
            - "3600"
            - --shutdown-deadline
            - "120"
            - --proxy-port
            - "6379"
            - --proxy-replica-port
            - "6390"
            - --http-port
            - "8080"
            - --sentinels
            - vedette-sentinels-0.vedette-sentinels.$(NAMESPACE).svc:7200
            - vedette-sentinels-1.vedette-sentinels.$(NAMESPACE).svc:7200
            - vedette-sentinels-2.vedette-sentinels.$(NAMESPACE).svc:7200
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # Announced addresses include the namespace, so that Sentinel clients in other namespaces can use them.
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: VEDETTE_CONTROL_SECRET
              valueFrom: {secretKeyRef: {name: vedette, key: control-secret}}
            - name: VEDETTE_PASSWORD
              valueFrom: {secretKeyRef: {name: vedette, key: password}}
          ports:
            - {name: redis, containerPort: 6379}
            - {name: copies, containerPort: 7000}
            - {name: http, containerPort: 8080}
            - {name: control, containerPort: 7100}
          startupProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 300
            terminationGracePeriodSeconds: 120
          livenessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 6
            terminationGracePeriodSeconds: 120
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 4
          lifecycle:
            preStop:
              # Give the Service time to stop routing new connections to this pod.
              exec: {command: [sleep, "3"]}
          resources:
            requests: {cpu: 250m, memory: 1Gi}
            limits: {memory: 1Gi}
          # The process reads its memory limit only at its start. Remove this field before Kubernetes 1.27.
          resizePolicy:
            - {resourceName: memory, restartPolicy: RestartContainer}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/vedette}
            - {name: tmp, mountPath: /tmp}
      volumes:
        # The root file system is read-only, and `vedette import` needs temporary files.
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
