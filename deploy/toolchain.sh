# shellcheck shell=bash disable=SC2154
# Finds or installs the JDK, and finds Maven. Sourced by deploy/vedette.

tool_cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}
toolchain=$tool_cache/vedette-jdk-$java_release

# ARGUMENT...: refuses a command that needs Linux, before a build would be wasted.
check_system() {
  local system=$OSTYPE
  case $system in linux*) return ;; darwin*) system=macOS ;; esac
  local advice="On $system, use a Linux container or virtual machine."
  case "$system $* " in
    "$system bench "* | "$system record "* | "$system package "*) die "'$1' needs Linux. $advice" ;;
    "$system test"*" --full "* | "$system test"*" --release "*) die "the full and release tiers need Linux. $advice" ;;
    macOS*) ;;
    "$system up "* | "$system down "* | "$system restart "* | "$system test "*) die "'$1' needs Linux or macOS. $advice" ;;
    *) has_jars || say "'server' and tools that connect to a remote cluster may work on $system, but are not tested" ;;
  esac
}

# Prints a JDK's major version. Reading the release file is faster than starting a JVM.
jdk_major() {
  local line
  [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
  while IFS= read -r line; do
    case $line in JAVA_VERSION=*) line=${line#*\"}; printf '%s' "${line%%[!0-9]*}"; return 0 ;; esac
  done <"$1/release"
  return 1
}

# shellcheck disable=SC2034 # launch.sh reads java_home.
find_java() {
  local home on_path major installed=
  # conda-forge's JDK comes last, because its packages are larger.
  [ ! -f "$toolchain/.complete" ] || installed=$toolchain/lib/jvm
  on_path=$(type -P java) && on_path=$(readlink -f "$on_path") && on_path=${on_path%/bin/java}
  for home in "${JAVA_HOME:-}" "${on_path:-}" /usr/lib/jvm/* /usr/java/* /opt/jdk* /opt/java/* \
    "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/*{,/Contents/Home} {,"${HOME:-}"}/Library/Java/JavaVirtualMachines/*/Contents/Home \
    {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home "$installed"; do
    # A runtime without a compiler cannot build.
    [ -x "$home/bin/javac" ] || [ "${VEDETTE_BUILD:-}" = never ] || continue
    [ -n "$home" ] && major=$(jdk_major "$home") && [ "$major" -ge "$java_release" ] && { java_home=$home; return 0; }
  done
  return 1
}

may_install() {
  [ "${VEDETTE_INSTALL:-}" != never ] && [ "$(id -u)" = 0 ] && type -P apt-get >/dev/null
}

apt_updated=no
update_package_lists() {
  [ $apt_updated = yes ] || { apt-get update -qq >&2; apt_updated=yes; }
}

# Installs Debian packages. Their scripts find stubs in place of the programs that enable and start services.
install_packages() {
  local stubs program status=0
  say "installing $* (set VEDETTE_INSTALL=never to prevent this)"
  update_package_lists
  stubs=$(mktemp -d) || return
  for program in deb-systemd-helper deb-systemd-invoke invoke-rc.d update-rc.d; do ln -s /bin/true "$stubs/$program"; done
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
    -o "DPkg::Path=$stubs:/usr/sbin:/usr/bin:/sbin:/bin" "$@" >&2 || status=$?
  rm -r "$stubs"
  return $status
}

# PREFIX PACKAGE...: installs packages of conda-forge without root, and then creates PREFIX/.complete.
install_with_conda() {
  local prefix=$1 conda
  shift
  [ "${VEDETTE_INSTALL:-}" != never ] || return 1
  # In an interactive shell these are often functions, and only the variables name the programs.
  conda=$(type -P micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}" | head -n 1)
  [ -n "$conda" ] && mkdir -p "$tool_cache" || return 1
  say "installing $* from conda-forge into $prefix (set VEDETTE_INSTALL=never to prevent this)"
  (
    ! type -P flock >/dev/null || flock 8
    [ ! -f "$prefix/.complete" ] || exit 0
    rm -rf "$prefix"
    "$conda" create -q -y -p "$prefix" --override-channels -c conda-forge "$@" </dev/null >&2 && : >"$prefix/.complete"
  ) 8>"$prefix.lock"
}

has_apt_package() {
  [ -n "$(apt-cache show "$1" 2>/dev/null)" ]
}

# PACKAGE: prints the command that installs it with this system's package manager.
print_install_command() {
  local sudo='sudo ' manager
  [ "$EUID" != 0 ] || sudo=
  manager=$(type -P apt-get dnf yum zypper pacman apk brew | head -n 1)
  case ${manager##*/} in
    apt-get) echo "${sudo}apt-get update && ${sudo}apt-get install $1" ;;
    pacman) echo "${sudo}pacman -S $1" ;;
    apk) echo "${sudo}apk add $1" ;;
    brew) echo "brew install $1" ;;
    '') echo "(install the package $1)" ;;
    *) echo "$sudo${manager##*/} install $1" ;;
  esac
}

# Prints a command that unpacks Eclipse Temurin where find_java looks.
print_jdk_download() {
  local system=linux cpu=x64 fetch='curl -fL'
  case $OSTYPE in darwin*) system=mac ;; *musl*) system=alpine-linux ;; esac
  case $HOSTTYPE in aarch64 | arm64) cpu=aarch64 ;; esac
  if ! type -P curl >/dev/null; then
    if type -P wget >/dev/null; then fetch='wget -O-'; else printf '%s\n    ' "$(print_install_command curl)"; fi
  fi
  echo "mkdir -p ~/.jdks && $fetch https://api.adoptium.net/v3/binary/latest/$java_release/ga/$system/$cpu/jdk/hotspot/normal/eclipse | tar -xz -C ~/.jdks"
}

need_java() {
  find_java && return
  install_with_conda "$toolchain" "openjdk=$java_release" && find_java && return
  local package=openjdk-$java_release-jdk-headless commands
  may_install && update_package_lists && has_apt_package "$package" && install_packages "$package" && find_java && return
  if has_apt_package "$package"; then commands=$(print_install_command "$package"); else commands=$(print_jdk_download); fi
  die "JDK $java_release or newer was not found. If it is installed, set JAVA_HOME to its directory. Otherwise run:
    $commands"
}

# The package managers still offer older releases, so this installs nothing. The build checks the version.
need_maven() {
  type -P mvn >/dev/null || die "Maven 3.10 or newer (mvn) was not found. To install it, see https://maven.apache.org/install.html"
}
