# Client endpoint: routes to the proxy of any node.
apiVersion: v1
kind: Service
metadata:
  name: vedette
  labels: {app.kubernetes.io/name: vedette}
spec:
  selector: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: node}
  ports:
    - {name: redis, port: 6379}
---
# Headless service that gives each node a DNS name. Pods must resolve each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: vedette-nodes
  labels: {app.kubernetes.io/name: vedette}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: node}
  ports:
    - {name: copies, port: 7000}
    - {name: control, port: 7100}
---
apiVersion: v1
kind: Service
metadata:
  name: vedette-sentinels
  labels: {app.kubernetes.io/name: vedette}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: sentinel}
  ports:
    - {name: sentinel, port: 26379}
    - {name: control, port: 7200}
---
# Evict one pod at a time: the cluster stays available with two shard copies and two sentinels.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vedette-nodes
  labels: {app.kubernetes.io/name: vedette}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: node}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vedette-sentinels
  labels: {app.kubernetes.io/name: vedette}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: vedette, app.kubernetes.io/component: sentinel}
