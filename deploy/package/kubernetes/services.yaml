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
# A service mesh needs every port in this list. Shard N uses port 7000 + N, so add ports before you add shards.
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
    - {name: redis, port: 6379, appProtocol: tcp}
    - {name: replica, port: 6390, appProtocol: tcp}
    - {name: copies, port: 7000, appProtocol: tcp}
    - {name: control, port: 7100, appProtocol: tcp}
    - {name: http, port: 8080, appProtocol: tcp}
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
    - {name: sentinel, port: 26379, appProtocol: tcp}
    - {name: control, port: 7200, appProtocol: tcp}
    - {name: http, port: 8080, appProtocol: tcp}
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
