#!/usr/bin/env bash
# node.sh NUMBER: runs containerd and a kubelet, in namespaces that control-plane.sh has created. They use no cgroups.
set -euo pipefail
name=host-$1
address=10.200.0.1$1

hostname "$name"
ip link set lo up
ip link set eth0 up
ip address add "$address/24" dev eth0
ip route add default via 10.200.0.1
for peer in 1 2 3; do
  [ $peer = "$1" ] || ip route add 10.200.$peer.0/24 via 10.200.0.1$peer
done

mkdir -p {data,logs}/"$name"
mount --bind "data/$name" /var/lib
mount --bind "logs/$name" /var/log
mount -t tmpfs tmpfs /run
mount --make-rshared /

mkdir /run/networks
cat >/run/networks/pods.conflist <<END
{
  "cniVersion": "1.0.0",
  "name": "pods",
  "plugins": [{"type": "bridge", "isDefaultGateway": true, "ipam": {"type": "host-local", "subnet": "10.200.$1.0/24"}}]
}
END
cat >/run/containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]

[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "docker.io/library/sandbox:latest"
cni = {conf_dir = "/run/networks", bin_dir = "/mnt/containerd/root/usr/lib/cni"}
disable_apparmor = true
disable_cgroup = true
restrict_oom_score_adj = true
END
cat >/run/kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
clusterDomain: cluster.local
clusterDNS: [10.200.0.1]
resolvConf: ""
volumePluginDir: /var/lib/plugins
# Only the test can reach this network.
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
# The limits of a user namespace.
featureGates: {KubeletInUserNamespace: true}
cgroupsPerQOS: false
enforceNodeAllocatable: []
makeIPTablesUtilChains: false
maxOpenFiles: $(ulimit -Hn)
oomScoreAdj: $(</proc/self/oom_score_adj)
# The machine's swap, cgroups and free space must not affect the test.
failSwapOn: false
failCgroupV1: false
localStorageCapacityIsolation: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi}
END

containerd --config /run/containerd.toml >/var/log/containerd.log 2>&1 &
until ctr version >/dev/null 2>&1; do sleep 1; done
for image in /mnt/images/*/image.tar; do ctr --namespace k8s.io images import "$image"; done
# The kubelet deletes the logs of a deleted pod, so hard links keep them.
while sleep 5; do cp -rln /var/log/pods/. /var/log/all-pods 2>/dev/null || true; done &
kubelet --config /run/kubelet.yaml --kubeconfig "$KUBECONFIG" --node-ip "$address"
