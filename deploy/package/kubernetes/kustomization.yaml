# A cluster with one shard, replicated on three hosts. The Helm chart in share/helm offers more options.
#
#   kubectl create secret generic vedette --from-literal=control-secret="$(openssl rand -hex 32)" \
#     --from-literal=password="$(openssl rand -hex 24)"
#   kubectl apply -k share/kubernetes
#
# Clients connect to the service `vedette` on port 6379. Sentinel clients use vedette-sentinels:26379.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - services.yaml
  - nodes.yaml
  - sentinels.yaml
images:
  # Point this at the image built from share/image/Containerfile.
  - name: vedette
    newTag: 0.11.0
