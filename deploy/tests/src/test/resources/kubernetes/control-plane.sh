#!/usr/bin/env bash
# Runs the control plane, CoreDNS, the clients' kube-proxy and three nodes. isolate.sh starts it in the state directory.
# Addresses: 10.200.0.1 is the control plane, 10.200.0.1N is node N, 10.200.N.0/24 are its pods, and 10.201.0.0/24 are Services.
set -euo pipefail
runtime=/mnt/containerd/root/usr
export PATH=/mnt/kubernetes/bin:$runtime/bin:$runtime/sbin:/usr/sbin:/usr/bin:/sbin:/bin
export LD_LIBRARY_PATH=$runtime/lib/$HOSTTYPE-linux-gnu HOME=$PWD KUBECONFIG=$PWD/kubeconfig
address=10.200.0.1

start() { "$@" >"logs/$1.log" 2>&1 & }

create_network() {
  mount -t tmpfs tmpfs /run
  ip link set lo up
  ip link add switch up type bridge
  ip address add $address/24 dev switch
  ip route add 10.201.0.0/24 dev switch
}

# All components and the test share one administrator's token.
create_credentials() {
  local token
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >tokens.csv
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes -addext subjectAltName=IP:$address \
    -keyout api.key -out api.crt 2>/dev/null
  cat >kubeconfig <<END
apiVersion: v1
kind: Config
current-context: test
clusters: [{name: test, cluster: {server: "https://$address:6443", certificate-authority: api.crt}}]
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test, namespace: db}}]
END
}

start_api_server() {
  start etcd --data-dir data/etcd --unsafe-no-fsync
  start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address $address \
    --service-cluster-ip-range 10.201.0.0/24 --kubelet-preferred-address-types InternalIP \
    --tls-cert-file api.crt --tls-private-key-file api.key --token-auth-file tokens.csv --authorization-mode RBAC \
    --service-account-issuer test --service-account-key-file api.key --service-account-signing-key-file api.key
}

start_controllers() {
  local common=(--kubeconfig kubeconfig --secure-port 0 --leader-elect=false)
  start kube-scheduler "${common[@]}"
  start kube-controller-manager "${common[@]}" --root-ca-file api.crt --service-account-private-key-file api.key \
    --flex-volume-plugin-dir data/plugins --node-monitor-grace-period 5m
  # The last four options stop it from changing settings that a user namespace cannot change.
  start kube-proxy --kubeconfig kubeconfig --hostname-override host-1 --proxy-mode nftables \
    --oom-score-adj "$(</proc/self/oom_score_adj)" --conntrack-max-per-core 0 \
    --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0
}

# Caches answers for 30 s, as many clusters do, so a replaced pod's name resolves to its old address for a while.
start_dns() {
  cat >Corefile <<END
. {
  bind $address
  cache 30
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $KUBECONFIG
    ttl 30
  }
  template ANY ANY svc {
    rcode NXDOMAIN
  }
}
END
  start coredns
}

# NUMBER
start_node() {
  ip netns add "host-$1"
  ip link add "host-$1" master switch up type veth peer name eth0 netns "host-$1"
  ip route add "10.200.$1.0/24" via "10.200.0.1$1"
  nsenter --net="/run/netns/host-$1" unshare --mount --uts --pid --fork --mount-proc bash node.sh "$1" >"logs/host-$1.log" 2>&1 &
}

# Prints the test's namespace, and local volumes for each node.
print_objects() {
  local node volume
  cat <<END
apiVersion: v1
kind: Namespace
metadata: {name: db, labels: {pod-security.kubernetes.io/enforce: restricted}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  for node in host-{1..3}; do
    for volume in {1..4}; do
      mkdir -p "data/$node/volumes/$volume"
      cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: $node-$volume}
spec:
  storageClassName: local
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/volumes/$volume}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$node]}]}]}
END
    done
  done
}

mkdir logs data
create_network
create_credentials
start_api_server
for node in 1 2 3; do start_node $node; done
until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 2; done
start_controllers
start_dns
print_objects | kubectl create -f - >/dev/null
kubectl wait --for create --timeout 10m serviceaccount/default >/dev/null
for node in host-{1..3}; do kubectl wait --for create --timeout 10m "node/$node" >/dev/null; done
kubectl wait --for condition=Ready --timeout 10m nodes --all >/dev/null
touch ready
wait
