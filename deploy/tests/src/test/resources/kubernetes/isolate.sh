#!/usr/bin/env bash
# isolate.sh STATE KUBERNETES CONTAINERD IMAGES: runs control-plane.sh as the root of a new user namespace, in which a kubelet
# cannot change this machine's kernel settings. The network has no route to the outside.
# Run it as root, as the first process of new mount and PID namespaces. It stops when its standard input is closed or the startup fails.
set -euo pipefail
first_id=2000000000

# The new root is an unprivileged user, which may not be allowed to reach these directories by their real paths.
cp "${0%/*}"/{control-plane,node}.sh "$1"
chown -R $first_id:$first_id "$1"
mount -t tmpfs -o mode=755 tmpfs /mnt
for name in state kubernetes containerd images; do
  mount --bind --mkdir "$1" /mnt/$name
  shift
done

unshare --user --net sleep infinity &
owner=$!
while [ /proc/$owner/ns/net -ef /proc/self/ns/net ]; do sleep 0.1; done
for map in uid_map gid_map; do echo "0 $first_id 65536" >/proc/$owner/$map; done
# The test's clients enter the network through this file.
touch /mnt/network && mount --bind /proc/$owner/ns/net /mnt/network

cd /mnt/state
nsenter --target $owner --user --net env -i unshare --mount --ipc --uts --pid --fork --mount-proc bash control-plane.sh &
cat <&0 &
wait -n
