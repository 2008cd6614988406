# shellcheck shell=bash disable=SC2154
# Implements `deploy/vedette test`. Sourced by deploy/vedette, whose functions it uses.

# shellcheck source=test-tools.sh
. "$home/deploy/test-tools.sh"

test_logs=$target/test-logs
test_packages=$target/test-packages

print_test_usage() {
  printf '%s\n' \
    'Usage: deploy/vedette test [--full | --release] [--part K/N | CLASS[#METHOD]...] [-DNAME=VALUE...]' \
    '       deploy/vedette test --explore MINUTES [CLASS...]' \
    '       deploy/vedette test --mutants [NAME...] [-DNAME=VALUE...]' \
    'Run the quick tier: the unit tests, a tenth of the fixed seeds, and a few system tests.' \
    '  --full      Run all fixed seeds, and the system tests on the unpacked tarball. CI runs this tier.' \
    '  --release   Also test the containers, the Debian package and the Helm chart, and run the longest tests.' \
    '  --part      Run only part K of N equally long parts of the tier, for several machines.' \
    '  CLASS       Run only these tests, with all their seeds. * matches any text.' \
    '  -D          Set a system property for the tests, such as -Dvedette.seed=7.' \
    '  --explore   Run the simulations and randomized unit tests, or only the named classes, with new seeds' \
    '              for that many minutes. Print each failing seed with the command that replays it.' \
    '  --mutants   Plant each bug of deploy/tests/mutants.txt, and count the new seeds that find it.'
}

run_tests() {
  local tier=quick part=1/1 argument patterns=() properties=() status=0
  case ${1:-} in
    --explore) shift; explore "$@"; return ;;
    --explore=*) explore "${1#*=}" "${@:2}"; return ;;
    --mutants) shift; search_mutants "$@"; return ;;
  esac
  while [ $# -gt 0 ]; do
    argument=$1
    shift
    case $argument in
      --part) part=${1:-}; shift $(($# > 0)) ;;
      --part=*) part=${argument#*=} ;;
      --mutants) die "--mutants must be the first option: deploy/vedette test --mutants [NAME...]" ;;
      --full) [ $tier = release ] || tier=full ;;
      --release) tier=release ;;
      --explore | --explore=*) die "--explore must be the first option: deploy/vedette test --explore MINUTES [CLASS...]" ;;
      -h | --help) print_test_usage; return ;;
      -Dtest=* | -Dit.test=*) die "name the tests without '${argument%%=*}=', for example: deploy/vedette test ServerIT '*SimTest'" ;;
      -D?*) properties+=("$argument") ;;
      -*) die "unknown option '$argument'; see deploy/vedette test --help" ;;
      *) patterns+=("$argument") ;;
    esac
  done
  [[ $part =~ ^[1-9][0-9]?/[1-9][0-9]?$ && ${part%/*} -le ${part#*/} ]] ||
    die "--part needs K/N with 1 <= K <= N <= 99, for example --part 2/3 (got '$part')"
  [[ $part = 1/1 || ${#patterns[@]} = 0 ]] || die "--part divides a whole tier, so it takes no names of tests"
  properties+=("-Dtest.part=${part%/*}" "-Dtest.parts=${part#*/}")
  build_tests $tier
  # The processes that tests start exit before the C2 compiler pays off.
  export VEDETTE_JVM_OPTS="-XX:TieredStopAtLevel=1 ${VEDETTE_JVM_OPTS:-}"
  # They also skip the verification of bytecode and caches. The packaging does not, because it verifies what it archives.
  local quick_start="-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:-VerifySharedSpaces $VEDETTE_JVM_OPTS"
  local suite=("${properties[@]}" io.vedette.testkit.suite.SuiteMain "$test_logs" "$tier" ${patterns[@]+"${patterns[@]}"})
  if [ $tier = quick ]; then
    VEDETTE_JVM_OPTS=$quick_start run_testkit "${suite[@]}" || status=$?
  else
    # Packaging often leaves a core idle, so the simulations start meanwhile.
    { build_test_packages $tier >&2 && echo built; } | VEDETTE_JVM_OPTS=$quick_start \
      run_testkit "-Dtest.packages=$test_packages" -Dtest.packages.pending=true "${suite[@]}" || status=$?
  fi
  [ $status -le 1 ] || return $status
  say "finished in $((SECONDS / 60)) min $((SECONDS % 60)) s; each class's output is in ${test_logs#"$home"/}"
  return $status
}

# MINUTES [CLASS...]
explore() {
  local argument
  case ${1:-} in -h | --help) print_test_usage; return ;; esac
  # shellcheck disable=SC2016 # The single quotes are inside double quotes.
  [[ ${1:-} =~ ^[1-9][0-9]{0,5}$ ]] ||
    die "--explore needs a whole number of minutes from 1 to 999999, for example --explore 30${1:+ (got '$1')}"
  for argument in "${@:2}"; do
    [[ $argument != -* ]] || die "--explore takes no other option (got '$argument'), only names of test classes"
  done
  build_tests quick
  # Unlike those of a test run, these JVMs live long enough for the C2 compiler to pay off.
  run_testkit -XX:TieredStopAtLevel=4 io.vedette.testkit.explore.ExploreMain "$@"
}

# [NAME...] [-DNAME=VALUE...]
search_mutants() {
  local argument names=() properties=()
  for argument in "$@"; do
    case $argument in
      -h | --help) print_test_usage; return ;;
      -D?*) properties+=("$argument") ;;
      -*) die "--mutants takes only names of mutants and -D options (got '$argument')" ;;
      *) names+=("$argument") ;;
    esac
  done
  build_tests quick
  rm -rf "$target/mutants"
  say "each failure will be in ${target#"$home"/}/mutants/NAME/failure.txt"
  run_testkit ${properties[@]+"${properties[@]}"} io.vedette.testkit.explore.MutantsMain "$target/mutants" ${names[@]+"${names[@]}"}
}

# TIER: installs the tools, and builds the jars and the tests. Keeps the build lock, so that the jars do not change.
build_tests() {
  need_maven
  install_test_tools "$1"
  cd "$home" && mkdir -p "$target" || exit 1
  exec 9>"$build_lock"
  lock_build
  say "building the jars and the tests"
  build_jars -DskipTests -Dbundle.skip package dependency:build-classpath -Dmdep.outputFile=target/test.classpath || die "the build failed"
}

# TIER: builds and unpacks the tarball, unless that has been done with the same files. The system tests run it, so the
# startup caches are built only once.
build_test_packages() {
  local options=() inputs
  [ "$1" != release ] || ! type -P dpkg-deb >/dev/null || options=(--deb)
  inputs="${options[*]} $java_home $(find README.md docs deploy/{vedette,package,monitoring,target/{lib,*.jar}} -type f -print0 |
    sort -z | xargs -0 cksum | cksum)"
  [ "$(cat "$test_packages/inputs" 2>/dev/null)" != "$inputs" ] || return 0
  rm -rf "$test_packages"
  env -u VEDETTE_AOT VEDETTE_BUILD=never "$launcher" package "${options[@]}" "$test_packages" 9>&- ||
    die "could not build the packages for the tests"
  mkdir "$test_packages/installed"
  tar -xzf "$test_packages"/*.tar.gz --strip-components=1 -C "$test_packages/installed" || die "could not unpack the tarball for the tests"
  printf '%s' "$inputs" >"$test_packages/inputs"
}

# Prints one class path with the libraries, classes and tests of all modules.
test_class_path() {
  local file lists=()
  for file in {.,*,*/*}/pom.xml; do lists+=("${file%/*}/target/test.classpath"); done
  {
    # The libraries come first, because searching a jar for a class needs no system call.
    awk -v RS=: -v own="$home/" '(index($0, own) != 1 || !/\/target\//) && !seen[$0]++' "${lists[@]}"
    for file in "${lists[@]#./}"; do
      printf '%s\n' "$home/${file%/*}/"{classes,test-classes}
    done
  } | paste -sd: -
}

# [OPTION...] CLASS [ARGUMENT...]: runs a main class of the testkit, whose worker JVMs inherit its options.
run_testkit() {
  # Some tests match operating system messages, which depend on the locale. No test may contact a metadata service.
  LC_ALL=C.UTF-8 LANGUAGE=en VEDETTE_WARM_UP=never env -u VEDETTE_S3_ROLE "$java_home/bin/java" \
    @deploy/testkit/target/classes/jvm.args -ea -cp "$(test_class_path)" "$@" 9>&-
}
