# shellcheck shell=bash disable=SC2154
# Installs the programs that the tests need. Sourced by test.sh.
# A package that would add a service, a timer or a cron job is unpacked into the user's cache instead.

node_release=26
php_packages=(php-cli php-redis php-illuminate-{redis,queue,cache,events,config,bus})
without_tool='Tests that need it are skipped, or fail if CI=true.'

# TIER
install_test_tools() {
  install_from_debian "$1"
  unpack_from_debian redis 'redis-server redis-cli redis-benchmark redis-check-aof redis-check-rdb' redis-server redis-tools
  unpack_from_debian shellcheck shellcheck shellcheck
  [ "$1" != quick ] || return 0
  unpack_from_debian haproxy haproxy haproxy
  has_php_service || unpack_from_debian php php "${php_packages[@]}"
  install_from_conda_forge seaweedfs seaweedfs weed
  install_node
  unpack_predis
  unpack_from_debian prometheus promtool prometheus
  install_reference_redis
  [ "$1" = release ] || return 0
  install_from_conda_forge helm kubernetes-helm helm
  install_kubernetes
}

# TIER: prints the Debian packages that the tier needs and that are not installed.
missing_packages() {
  local tool tools=(redis-cli:redis-tools redis-benchmark:redis-tools redis-check-aof:redis-tools)
  [ "$1" = quick ] || tools+=(ip:iproute2 strace:strace mkfs.xfs:xfsprogs spin:spin gcc:gcc
    sidekiq:ruby-sidekiq)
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
  ruby -e 'require "redis"' 2>/dev/null || printf 'ruby-redis\n'
  ! has_php_service || has_laravel || printf '%s\n' "${php_packages[@]}"
}

# PHP's timer and cron job belong to php-common, so further PHP packages add none.
has_php_service() { [ -x /usr/sbin/phpquery ]; }

has_laravel() {
  local part
  for part in Redis Queue Cache Events Config Bus; do
    [ -f "/usr/share/php/Illuminate/$part/autoload.php" ] || return
  done
  php -r 'new Redis;' >/dev/null 2>&1
}

# TIER
install_from_debian() {
  local missing
  missing=$(missing_packages "$1" | sort -u)
  [ -n "$missing" ] || return 0
  # shellcheck disable=SC2086
  may_install && install_packages $missing
  missing=$(missing_packages "$1" | sort -u | paste -sd' ' -)
  [ -z "$missing" ] || say "not installed: $missing. Tests that need them are skipped, or fail if CI=true."
}

# NAME PACKAGE PROGRAM: installs a program that Debian does not package.
install_from_conda_forge() {
  local prefix=$tool_cache/vedette-$1
  [ ! -x "$prefix/bin/$3" ] && ! type -P "$3" >/dev/null || return 0
  install_with_conda "$prefix" "$2" || say "not installed: $1, which needs micromamba, mamba or conda. $without_tool"
}

# Debian's Node.js is older than the JavaScript applications require.
install_node() {
  local prefix=$tool_cache/vedette-node-$node_release
  ! node -e "process.exit(parseInt(process.versions.node) >= $node_release ? 0 : 1)" 2>/dev/null || return 0
  if [ -f "$prefix/.complete" ] || install_with_conda "$prefix" "nodejs=$node_release"; then
    PATH=$prefix/bin:$PATH
  else
    say "not installed: Node.js $node_release, which needs micromamba, mamba or conda. $without_tool"
  fi
}

# The differential tests need this exact version. It stays off the PATH, where Debian's Redis stands for older servers.
install_reference_redis() {
  local prefix=$tool_cache/vedette-redis-8.8.0
  [ -f "$prefix/.complete" ] || install_with_conda "$prefix" redis-server=8.8.0 ||
    say "not installed: Redis 8.8, which needs micromamba, mamba or conda. $without_tool"
}

# The programs of KubernetesIT. They stay off the PATH, and the container runtime is only unpacked, so no service starts.
install_kubernetes() {
  local prefix=$tool_cache/vedette-kubernetes
  [ -f "$prefix/.complete" ] || install_with_conda "$prefix" kubernetes-{server,node,client}=1.34.3 etcd coredns ||
    say "not installed: Kubernetes, which needs micromamba, mamba or conda. $without_tool"
  prefix=$tool_cache/vedette-containerd
  [ -d "$prefix" ] || try_unpacking containerd nft containerd runc containernetworking-plugins nftables
  [ -d "$prefix" ] || say "not installed: containerd. $without_tool"
}

# NAME PROGRAMS PACKAGE...: puts the programs on the PATH without installing their packages, unless the first one exists.
unpack_from_debian() {
  local prefix=$tool_cache/vedette-$1 first=${2%% *}
  ! PATH=$PATH:/usr/sbin type -P "$first" >/dev/null || return 0
  can_start "$prefix/bin/$first" || try_unpacking "$@"
  if can_start "$prefix/bin/$first"; then PATH=$PATH:$prefix/bin; else say "not installed: $first (package $3). $without_tool"; fi
}

# Predis is plain PHP, so its files work with the system's PHP and with the unpacked one.
unpack_predis() {
  local prefix=$tool_cache/vedette-predis
  [ ! -d "$prefix" ] && [ ! -d /usr/share/php/Predis ] || return 0
  try_unpacking predis '' php-predis
  [ -d "$prefix" ] || say "not installed: php-predis. $without_tool"
}

# NAME PROGRAMS PACKAGE...
try_unpacking() {
  [ "${VEDETTE_INSTALL:-}" != never ] && type -P apt-get >/dev/null || return 0
  say "unpacking $1 into $tool_cache/vedette-$1 (set VEDETTE_INSTALL=never to prevent this)"
  ! may_install || update_package_lists
  unpack_packages "$tool_cache/vedette-$1" "${@:2}"
}

# A cached program fails if the system has lost a library since it was unpacked.
can_start() { { "$1" --version || "$1" -v; } >/dev/null 2>&1; }

# PREFIX PROGRAMS PACKAGE...: unpacks the packages, and the missing dependencies of their programs, into PREFIX/root.
unpack_packages() (
  local prefix=$1 programs=$2 staging file program dependencies=
  shift 2
  mkdir -p "$tool_cache" && staging=$(mktemp -d "$prefix.XXXXXX") && cd "$staging" || exit
  trap 'rm -rf "$staging"' EXIT
  [ -z "$programs" ] ||
    dependencies=$(apt-get install --simulate --no-install-recommends "$@" | awk '$1 == "Inst" { print $2 }')
  # As root, a successful download prints a warning about the owner of this directory.
  # shellcheck disable=SC2086
  apt-get download -qq "$@" $dependencies >apt.log 2>&1 || { cat apt.log >&2; exit 1; }
  mkdir -p new/bin
  for file in ./*.deb; do dpkg-deb -x "$file" new/root || exit; done
  for program in $programs; do
    (cd new && print_wrapper "$program" >"bin/$program" && chmod +x "bin/$program") || exit
  done
  rm -rf "$prefix" && mv new "$prefix"
)

# PROGRAM: prints a script that runs the program in ./root with the libraries that were unpacked beside it.
# shellcheck disable=SC2016
print_wrapper() {
  local file libraries=
  shopt -s nullglob
  for file in root/{usr/,}lib/{*-linux-*,}; do libraries+=:\$prefix/$file; done
  printf '#!/bin/sh\nprefix=${0%%/bin/*}\nexport LD_LIBRARY_PATH="%s"\nexec' "${libraries#:}"
  if [ "$1" = php ]; then
    # The packages' scripts would have linked the program and configured its extensions.
    printf ' "$prefix/%s" -n -d "include_path=$prefix/root/usr/share/php"' root/usr/bin/php[0-9]*
    for file in root/usr/lib/php/*/*.so; do
      [[ $file = */opcache.so ]] || printf ' -d "extension=$prefix/%s"' "$file"
    done
  else
    printf ' "$prefix/%s"' root/usr/*bin/"$1"
  fi
  printf ' "$@"\n'
}
