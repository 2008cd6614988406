# shellcheck shell=bash disable=SC2154
# Implements `deploy/vedette test [--full] [MAVEN_OPTION...]`. Sourced by deploy/vedette, whose functions it uses.

# With CI=true, up to this many failed test classes run a second time.
max_retried_classes=5

# Prints the Debian packages that the quick or the full suite needs and that are not installed.
missing_test_tools() {
  local tool tools=(redis-server:redis-server redis-cli:redis-tools redis-benchmark:redis-tools redis-check-aof:redis-tools)
  [ "$1" = quick ] || tools+=(redis-sentinel:redis-sentinel ip:iproute2 iptables:iptables strace:strace mkfs.xfs:xfsprogs
    haproxy:haproxy sidekiq:ruby-sidekiq node:nodejs npm:npm)
  for tool in "${tools[@]}"; do
    PATH=$PATH:/usr/sbin:/sbin type -P "${tool%%:*}" >/dev/null || printf '%s\n' "${tool##*:}"
  done
  /usr/bin/python3 -c 'import redis' 2>/dev/null || printf 'python3-redis\n'
  [ "$1" = full ] || return 0
  /usr/bin/python3 -c 'import celery' 2>/dev/null || printf 'python3-celery\n'
  php -r 'new Redis;' >/dev/null 2>&1 || printf 'php-cli\nphp-redis\n'
  for tool in redis queue cache events config bus; do
    [ -f "/usr/share/php/Illuminate/${tool^}/autoload.php" ] || printf 'php-illuminate-%s\n' "$tool"
  done
}

install_test_tools() {
  local missing
  mapfile -t missing < <(missing_test_tools "$1" | sort -u)
  [ ${#missing[@]} -gt 0 ] || return 0
  may_install && install_packages "${missing[@]}"
  mapfile -t missing < <(missing_test_tools "$1" | sort -u)
  [ ${#missing[@]} = 0 ] || say "not installed: ${missing[*]}. Tests that need them are skipped, or fail if CI=true."
}

# NAME PACKAGE PROGRAM: installs a program that Debian does not package from conda-forge.
install_from_conda_forge() {
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/vedette-$1
  [ ! -x "$prefix/bin/$3" ] && ! type -P "$3" >/dev/null || return 0
  if [ "${VEDETTE_INSTALL:-}" = never ]; then
    say "not installed: $1. Tests that need it are skipped."
  elif ! type -P micromamba >/dev/null; then
    say "micromamba is not on the PATH, so $1 cannot be installed. Tests that need it are skipped."
  elif ! micromamba create -q -y -p "$prefix" -c conda-forge "$2" >&2; then
    say "could not install $1. Tests that need it are skipped, or fail if CI=true."
  fi
}

run_tests() {
  local suite=quick argument options=()
  for argument in "$@"; do
    case $argument in
      --full) suite=full ;;
      -h | --help) print_test_usage; return ;;
      *) options+=("$argument") ;;
    esac
  done
  case $suite in
    quick) options+=(-Dit.groups=quick) ;;
    full) options+=(-Pstartup-caches) ;;
  esac
  need_maven
  install_test_tools $suite
  if [ $suite = full ]; then
    install_from_conda_forge seaweedfs seaweedfs weed
    install_from_conda_forge helm kubernetes-helm helm
  fi
  cd "$home" || exit 1
  mkdir -p "$target"
  exec 9>"$build_lock"
  lock_build
  renew_jars
  delete_stale_resources
  # Two modules run at a time. The system tests depend on all other modules, so they run alone.
  if [ "${CI:-}" = true ]; then
    run_with_retry -B -ntp -T 2 verify "${options[@]}"
  else
    maven -B -ntp -T 2 verify "${options[@]}"
  fi
}

print_test_usage() {
  printf '%s\n' \
    'Usage: deploy/vedette test [--full] [MAVEN_OPTION...]' \
    'Run all unit tests and simulations, and the system tests that are tagged "quick".' \
    '  --full   Run all system tests as well.'
}

# Runs Maven, then runs the failed classes once more in new JVMs, so that a rare flaky test does not block a change.
# Tests that pass only on the second attempt are listed at the end.
run_with_retry() {
  local failed units processes
  : >"$target/.tested"
  maven "$@" -Dmaven.test.failure.ignore=true || return
  failed=$(failed_tests)
  [ -n "$failed" ] || return 0
  units=$(test_classes "$failed" surefire) processes=$(test_classes "$failed" failsafe)
  say "failed tests:"; printf '%s\n' "$failed" >&2
  [ "$(printf '%s,%s' "$units" "$processes" | tr ',' '\n' | grep -c .)" -le $max_retried_classes ] || return 1
  say "running the failed classes again"
  maven "$@" -Dtest="${units:-NoTest}" -Dit.test="${processes:-NoTest}" || return
  say "flaky tests (they passed only on the second attempt; fix them):"; printf '%s\n' "$failed" >&2
}

# Prints "KIND CLASS METHOD" for each test that failed in this run. KIND is surefire or failsafe. METHOD is empty if
# the class failed to start.
failed_tests() {
  find "$home"/{,*/,*/*/}target/{surefire,failsafe}-reports -name 'TEST-*.xml' -newer "$target/.tested" 2>/dev/null | sort |
    while IFS= read -r report; do
      awk -v kind="$(basename "$(dirname "$report")" -reports)" '
        /<testcase / { name = $0; sub(/.*<testcase name="/, "", name); sub(/".*/, "", name)
                       class = $0; sub(/.* classname="/, "", class); sub(/".*/, "", class) }
        /<(failure|error)[ >]/ { print kind, class, name }' "$report"
    done
}

test_classes() { # FAILED KIND
  printf '%s\n' "$1" | awk -v kind="$2" '$1 == kind { print $2 }' | sort -u | paste -sd, -
}
