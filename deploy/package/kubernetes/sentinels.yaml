# The sentinels monitor the shard copies and perform failovers. Two of the three must agree.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vedette-sentinels
  labels: {app.kubernetes.io/name: vedette}
spec:
  serviceName: vedette-sentinels
  replicas: 3
  # Start the pods in parallel, because they need each other to become ready.
  podManagementPolicy: Parallel
  # Let DNS caches forget a pod's old address before the next pod is replaced.
  minReadySeconds: 30
  selector:
    matchLabels: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: sentinel}
  template:
    metadata:
      labels: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: sentinel}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: sentinel}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 6379
        runAsGroup: 6379
        fsGroup: 6379
        seccompProfile: {type: RuntimeDefault}
      # On shutdown, a sentinel waits until the others are a majority.
      # The sum of shutdown-majority-timeout and shutdown-deadline.
      terminationGracePeriodSeconds: 3630
      containers:
        - name: sentinel
          image: vedette
          imagePullPolicy: IfNotPresent
          args:
            - sentinel
            - --config
            - /etc/vedette/sentinel.conf
            - --name
            - $(POD)
            - --announce-ip
            - $(POD).vedette-sentinels.$(NAMESPACE).svc
            - --bind
            - "*"
            - --quorum
            - "2"
            - --nodes
            - "3"
            - --replicas
            - "2"
            - --shutdown-majority-timeout
            - "3600"
            - --shutdown-deadline
            - "30"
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
          ports:
            - {name: sentinel, containerPort: 26379}
            - {name: http, containerPort: 8080}
            - {name: control, containerPort: 7200}
          startupProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 300
            terminationGracePeriodSeconds: 30
          livenessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 6
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 4
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 256Mi}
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
          requests: {storage: 1Gi}
