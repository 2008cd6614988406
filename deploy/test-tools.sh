# shellcheck shell=bash disable=SC2154
# Installs the programs that the tests need. Sourced by test.sh.

tool_cache=${XDG_CACHE_HOME:-$HOME/.cache}
without_tool='Tests that need it are skipped, or fail if CI=true.'

# TIER
install_test_tools() {
  install_from_debian "$1"
  [ "$1" != quick ] || return 0
  install_from_conda_forge seaweedfs seaweedfs weed
  unpack_from_debian prometheus promtool
  [ "$1" != release ] || install_from_conda_forge helm kubernetes-helm helm
}

# TIER: prints the Debian packages that the tier needs and that are not installed.
missing_packages() {
  local tool tools=(redis-server:redis-server redis-cli:redis-tools redis-benchmark:redis-tools redis-check-aof:redis-tools)
  [ "$1" = quick ] || tools+=(redis-sentinel:redis-sentinel ip:iproute2 strace:strace mkfs.xfs:xfsprogs spin:spin gcc:gcc
    haproxy:haproxy sidekiq:ruby-sidekiq node:nodejs npm:npm)
  [ "$1" = quick ] || type -P google-chrome >/dev/null || tools+=(chromium:chromium)
  [ "$1" != release ] || tools+=(iptables:iptables podman:podman runc:runc podman-compose:podman-compose
    debootstrap:debootstrap systemd-analyze:systemd /usr/lib/podman/netavark:netavark
    /usr/lib/podman/aardvark-dns:aardvark-dns)
  for tool in "${tools[@]}"; do
    PATH=$PATH:/usr/sbin:/sbin type -P "${tool%%:*}" >/dev/null || printf '%s\n' "${tool##*:}"
  done
  /usr/bin/python3 -c 'import redis' 2>/dev/null || printf 'python3-redis\n'
  [ "$1" != quick ] || return 0
  /usr/bin/python3 -c 'import celery' 2>/dev/null || printf 'python3-celery\n'
  php -r 'new Redis;' >/dev/null 2>&1 || printf 'php-cli\nphp-redis\n'
  for tool in redis queue cache events config bus; do
    [ -f "/usr/share/php/Illuminate/${tool^}/autoload.php" ] || printf 'php-illuminate-%s\n' "$tool"
  done
}

# TIER
install_from_debian() {
  local missing
  mapfile -t missing < <(missing_packages "$1" | sort -u)
  [ ${#missing[@]} -gt 0 ] || return 0
  may_install && install_packages "${missing[@]}"
  mapfile -t missing < <(missing_packages "$1" | sort -u)
  [ ${#missing[@]} = 0 ] || say "not installed: ${missing[*]}. Tests that need them are skipped, or fail if CI=true."
}

# NAME PACKAGE PROGRAM: installs a program that Debian does not package.
install_from_conda_forge() {
  local prefix=$tool_cache/vedette-$1
  [ ! -x "$prefix/bin/$3" ] && ! type -P "$3" >/dev/null || return 0
  if [ "${VEDETTE_INSTALL:-}" = never ]; then
    say "not installed: $1. $without_tool"
  elif ! type -P micromamba >/dev/null; then
    say "micromamba is not on the PATH, so $1 cannot be installed. $without_tool"
  elif ! micromamba create -q -y -p "$prefix" -c conda-forge "$2" >&2; then
    say "could not install $1. $without_tool"
  fi
}

# PACKAGE PROGRAM: takes one program from a Debian package whose installation would start a server.
unpack_from_debian() {
  local prefix=$tool_cache/vedette-$1
  [ ! -x "$prefix/bin/$2" ] && ! type -P "$2" >/dev/null || return 0
  may_install && update_package_lists && mkdir -p "$prefix/bin" &&
    (cd "$prefix" && apt-get download -qq "$1" 2>/dev/null &&
      dpkg-deb --fsys-tarfile ./*.deb | tar -x -C bin --strip-components=3 "./usr/bin/$2" && rm ./*.deb) ||
    say "not installed: $2 (package $1). $without_tool"
}
