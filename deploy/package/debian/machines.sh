# shellcheck shell=bash
# Test machines for the package: podman containers that run systemd as PID 1, so that services behave as on a
# real host. Sourced by try-hosts, which needs root.

machine_image=localhost/vedette-try-debian
folder=$(mktemp -d)
machines=()

# Builds a Debian image with systemd and ssh, unless it already exists.
make_machine_image() {
  podman image exists "$machine_image" && return
  # shellcheck source=/dev/null
  . /etc/os-release
  debootstrap --variant=minbase --include=systemd-sysv,openssh-server "${VERSION_CODENAME:-stable}" "$folder/root" \
    >"$folder/debootstrap.log" 2>&1 || { tail -5 "$folder/debootstrap.log"; exit 1; }
  # Remove the host keys and the machine ID, so that each machine generates its own.
  rm -f "$folder"/root/etc/ssh/ssh_host_* "$folder"/root/var/cache/apt/archives/*.deb
  : >"$folder/root/etc/machine-id"
  tar -C "$folder/root" -c . | podman import - "$machine_image" >/dev/null || exit 1
  rm -r "$folder/root"
}

# start_machine NAME [OPTION]...
start_machine() {
  machines+=("$1")
  # systemd needs SYS_ADMIN to create namespaces for services. The open-file limit cannot exceed
  # the host's hard limit.
  podman run -d --name "$1" --hostname "$1" --systemd=always --cap-add SYS_ADMIN --ulimit "nofile=$(ulimit -Hn)" \
    --ulimit nproc=16384 "${@:2}" "$machine_image" /sbin/init >/dev/null || exit 1
  local state
  for _ in $(seq 300); do
    state=$(podman exec "$1" systemctl is-system-running 2>&1)
    # Some Debian services fail in a container, so `degraded` also counts as started.
    case $state in running | degraded) return ;; esac
    sleep 0.1
  done
  echo "systemd failed to start in the container: $state" >&2
  exit 1
}

end_machines() {
  [ ${#machines[@]} = 0 ] || podman rm -f -t 5 "${machines[@]}" >/dev/null
  rm -rf "$folder"
}
