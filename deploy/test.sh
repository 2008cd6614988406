# shellcheck shell=bash disable=SC2154
# Implements `deploy/vedette test`. Sourced by deploy/vedette, whose functions it uses.

# With CI=true, up to this many failed test classes run a second time.
max_retried_classes=5

# Prints the Debian packages that the quick or the full suite needs and that are not installed.
missing_test_tools() {
  local tool tools=(redis-server:redis-server redis-cli:redis-tools redis-benchmark:redis-tools redis-check-aof:redis-tools)
  [ "$1" = quick ] || tools+=(redis-sentinel:redis-sentinel ip:iproute2 iptables:iptables strace:strace mkfs.xfs:xfsprogs
    spin:spin gcc:gcc haproxy:haproxy sidekiq:ruby-sidekiq node:nodejs npm:npm podman:podman runc:runc
    podman-compose:podman-compose debootstrap:debootstrap /usr/lib/podman/netavark:netavark
    /usr/lib/podman/aardvark-dns:aardvark-dns)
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

# PACKAGE PROGRAM: takes one program from a Debian package whose installation would start a server.
unpack_from_debian() {
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/vedette-$1
  [ ! -x "$prefix/bin/$2" ] && ! type -P "$2" >/dev/null || return 0
  may_install && update_package_lists && mkdir -p "$prefix/bin" &&
    (cd "$prefix" && apt-get download -qq "$1" 2>/dev/null &&
      dpkg-deb --fsys-tarfile ./*.deb | tar -x -C bin --strip-components=3 "./usr/bin/$2" && rm ./*.deb) ||
    say "not installed: $2 (package $1). Tests that need it are skipped, or fail if CI=true."
}

run_tests() {
  local suite=quick argument options=() status=0 flaky=
  case ${1:-} in
    --explore) shift; explore "$@"; return ;;
    --explore=*) explore "${1#*=}" "${@:2}"; return ;;
  esac
  for argument in "$@"; do
    case $argument in
      --full) suite=full ;;
      --explore | --explore=*) die "--explore must be the first option: deploy/vedette test --explore MINUTES [CLASS...]" ;;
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
    unpack_from_debian prometheus promtool
  fi
  prepare_test_build
  : >"$target/.tested"
  # Two modules run at a time. The system tests depend on all other modules, so they run alone.
  if [ "${CI:-}" = true ]; then
    run_with_retry -B -ntp -T 2 verify "${options[@]}" || status=$?
  else
    maven -B -ntp -T 2 verify "${options[@]}" || status=$?
  fi
  print_test_summary $status
  return $status
}

print_test_usage() {
  printf '%s\n' \
    'Usage: deploy/vedette test [--full] [MAVEN_OPTION...]' \
    '       deploy/vedette test --explore MINUTES [CLASS...]' \
    'Run all unit tests and simulations, and the system tests that are tagged "quick". All seeds are fixed.' \
    '  --full      Run all system tests as well.' \
    '  --explore   Run the simulations and randomized unit tests, or only the named classes, with new seeds' \
    '              for that many minutes. Print each failing seed with the command that replays it.'
}

prepare_test_build() {
  cd "$home" || exit 1
  mkdir -p "$target"
  exec 9>"$build_lock"
  lock_build
  renew_jars
  delete_stale_resources
}

# MINUTES [CLASS...]: compiles the tests once, and then runs them without Maven.
explore() {
  local file classes=() libraries
  case ${1:-} in -h | --help) print_test_usage; return ;; esac
  [[ ${1:-} =~ ^[1-9][0-9]{0,5}$ ]] ||
    die "--explore needs a whole number of minutes from 1 to 999999, for example --explore 30${1:+ (got '$1')}"
  for file in "${@:2}"; do
    [[ $file != -* ]] || die "--explore takes no other option (got '$file'), only names of test classes"
  done
  need_maven
  install_test_tools quick
  prepare_test_build
  say "compiling the tests"
  maven -q -B -ntp -T 2 test-compile dependency:build-classpath -Dmdep.outputFile=target/test.classpath >&2 ||
    die "the build failed"
  for file in {*,*/*}/target/test.classpath; do
    classes+=("$home/${file%/*}/test-classes" "$home/${file%/*}/classes")
  done
  libraries=$(awk -v RS=: -v own="$home/" 'index($0, own) != 1 || !/\/target\// { if (!seen[$0]++) print }' \
    {*,*/*}/target/test.classpath | paste -sd: -)
  # Unlike those of a test run, these JVMs live long enough for the C2 compiler to pay off.
  LC_ALL=C.UTF-8 LANGUAGE=en env -u VEDETTE_S3_ROLE "$java_home/bin/java" @deploy/testkit/target/classes/jvm.args \
    -XX:TieredStopAtLevel=4 -ea -cp "$(IFS=:; printf '%s' "${classes[*]}"):$libraries" \
    io.vedette.testkit.explore.ExploreMain "$@" 9>&-
}

# Runs Maven, then runs the failed classes once more in new JVMs, so that a rare flaky test does not block a change.
# Sets flaky to the tests that pass only on the second attempt.
run_with_retry() {
  local failed units processes status=0
  maven "$@" -Dmaven.test.failure.ignore=true || return
  failed=$(test_results | grep '^failed ')
  [ -n "$failed" ] || return 0
  units=$(test_classes "$failed" surefire) processes=$(test_classes "$failed" failsafe)
  [ "$(printf '%s,%s' "$units" "$processes" | tr ',' '\n' | grep -c .)" -le $max_retried_classes ] || return 1
  say "running the failed classes again: $units $processes"
  maven "$@" -Dtest="${units:-NoTest}" -Dit.test="${processes:-NoTest}" || status=$?
  flaky=$(grep -vxFf <(test_results | grep '^failed ') <<<"$failed")
  return $status
}

# Prints "RESULT KIND CLASS METHOD" for each test of this run. RESULT is passed, failed or skipped. KIND is surefire or
# failsafe. METHOD is empty if the class failed to start. The reason for a skip follows in parentheses. A second attempt
# replaces the report of its class.
test_results() {
  find "$home"/{,*/,*/*/}target/{surefire,failsafe}-reports -name 'TEST-*.xml' -newer "$target/.tested" -print0 2>/dev/null |
    sort -z | xargs -0 -r awk '
      function attribute(key,  value) {
        value = $0; sub(".* " key "=\"", "", value); sub(/".*/, "", value)
        gsub(/&quot;/, "\"", value); gsub(/&lt;/, "<", value); gsub(/&gt;/, ">", value); gsub(/&amp;/, "\\&", value)
        return value
      }
      function finish() { if (result) print result, test; result = "" }
      /^  <testcase / { finish(); result = "passed"
                        test = (FILENAME ~ /failsafe-reports/ ? "failsafe" : "surefire") " " attribute("classname") " " attribute("name") }
      /^    <(failure|error)[ >\/]/ { result = "failed" }
      /^    <skipped[ >\/]/ { result = "skipped"; reason = / message="/ ? attribute("message") : $0
                             sub(/.*(Assumption failed:|AbortedException:|==>) */, "", reason); test = test " (" reason ")" }
      END { finish() }'
}

test_classes() { # RESULTS KIND
  printf '%s\n' "$1" | awk -v kind="$2" '$2 == kind { print $3 }' | sort -u | paste -sd, -
}

# LABEL: prints the lines of test_results on standard input as "LABEL: Class#method".
print_test_names() {
  sed -E -n "s/^[a-z]+ [a-z]+ ([^ ]*\.)?([^ .]+) (.*)/$1: \2#\3/; s/#\$//; /./p"
}

# STATUS: prints the counts, the names of the tests that did not simply pass, and the verdict.
print_test_summary() {
  local results failed
  results=$(test_results)
  failed=$(grep -c '^failed ' <<<"$results")
  printf '\n%s passed, %s failed, %s skipped\n' "$(grep -c '^passed ' <<<"$results")" "$failed" "$(grep -c '^skipped ' <<<"$results")"
  grep '^failed ' <<<"$results" | print_test_names failed
  grep '^skipped ' <<<"$results" | print_test_names skipped
  print_test_names 'flaky (passed on the second attempt; fix it)' <<<"$flaky"
  if [ "$1" = 0 ]; then
    return
  elif [ "$failed" = 0 ]; then
    printf '%s\n' "The build failed, but not because of a failed test. See Maven's errors above."
  else
    printf '%s\n' "See the failed tests' files in target/surefire-reports or target/failsafe-reports of their module."
    [ "${CI:-}" = true ] || printf '%s\n' "Maven stops after a module with a failed test, so later modules were not tested."
  fi
}
