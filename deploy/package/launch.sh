# shellcheck shell=bash
# How a command becomes its JVM. The launchers of a checkout and of a package source this file, after they have set
#
#   home        the folder above the launcher's own
#   launcher    the launcher's path
#   caches      the folder of start-up caches
#   java_home   the Java runtime
#   natives     where native code may be unpacked; unset: it is already
#   jars        an array of all jars, ours first, always in the same order: a start-up cache holds only for one

# A JVM reads the names of files in the locale's encoding, and some machines have none that knows all letters.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
  *[Uu][Tt][Ff]-8* | *[Uu][Tt][Ff]8*) ;;
  *) export LC_ALL=C.UTF-8 ;;
esac

say() { printf 'vedette: %s\n' "$*" >&2; }
die() { say "$*"; exit 1; }

# Lets each kind of process run once and keep what it loaded; without that it only starts slower.
record_starts() {
  local log=$caches.log reason
  say "recording how the processes start, so that they start fast (once; about a minute)"
  rm -rf "$caches.new" && mkdir -p "$caches.new" || return
  if VEDETTE_BUILD=never VEDETTE_AOT_OUT=$caches.new/deploy.aot "$launcher" train "$caches.new" >"$log" 2>&1 9>&- &&
    archive_both >>"$log" 2>&1 9>&-; then
    rm "$caches.new"/{server,node,proxy}.aot
    rm -rf "$caches"
    mv "$caches.new" "$caches"
  else
    reason=$(sed -n 's/^vedette: //p' "$log" | head -n 1)
    say "could not record ($log${reason:+: $reason}); processes start a little slower"
    return 1
  fi
}

# Side by side: each takes one processor.
archive_both() {
  local status=0
  archive_classes server server &
  archive_classes node server node proxy || status=1
  wait $! && return $status
}

# ROLE RECORDED...: makes a role's archive of the classes that the recorded roles have listed.
archive_classes() (
  cd "$caches.new" || exit
  role=$1
  shift
  # Classes have other numbers in each list.
  sed 's/ id: [0-9]*$//' "${@/%/.aot}" | awk '!/ source: / && !seen[$0]++' >"$role.classes"
  export VEDETTE_JVM_OPTS="${VEDETTE_JVM_OPTS:-} -Xshare:dump -XX:SharedClassListFile=$role.classes -XX:SharedArchiveFile=$role.jsa"
  VEDETTE_BUILD=never VEDETTE_AOT=never "$launcher" "$role" && rm "$role.classes"
)

# Sets maxmemory to the bytes that the process will find in its configuration, where the last word counts; 0: none.
find_maxmemory() {
  local word value= text= argument
  [ "${1:-}" = --config ] && shift
  case ${1:-} in
    '' | -*) ;;
    *) [ -r "$1" ] && value=$(last_maxmemory "$1" <"$1") ;;
  esac
  if [ "${1:-}" = - ] || { [ $# -gt 0 ] && [ "${!#}" = - ]; }; then
    # It can be read once only: the process gets the copy.
    text=$(cat)
    exec <<<"$text"
  fi
  for argument in "$@"; do
    case $argument in
      --*) text+=$'\n'"${argument#--} " ;;
      *) text+="'$argument' " ;;
    esac
  done
  case ${text,,} in
    *maxmemory* | *include*) word=$(last_maxmemory <<<"$text") value=${word:-$value} ;;
  esac
  word=${value,,}
  maxmemory=${word%%[!0-9]*}
  case ${word#"$maxmemory"} in
    k) maxmemory=${maxmemory}000 ;;
    m) maxmemory=${maxmemory}000000 ;;
    g) maxmemory=${maxmemory}000000000 ;;
    kb) maxmemory=$((maxmemory << 10)) ;;
    mb) maxmemory=$((maxmemory << 20)) ;;
    gb) maxmemory=$((maxmemory << 30)) ;;
  esac
  maxmemory=${maxmemory:-0}
}

# Prints the value of the last such line on standard input, or in the files that it includes. The argument names, one
# a line, the files that are being read: the process refuses one that includes itself.
last_maxmemory() {
  local files=${1:-} name value file last=
  while read -r name value; do
    case $value in
      \"*) value=${value#\"} value=${value%%\"*} ;;
      \'*) value=${value#\'} value=${value%%\'*} ;;
      *) value=${value%%[[:space:]]*} ;;
    esac
    case ${name,,} in
      maxmemory) last=$value ;;
      include)
        while IFS= read -r file; do
          case $'\n'$files$'\n' in *$'\n'"$file"$'\n'*) continue ;; esac
          [ -f "$file" ] && [ -r "$file" ] && value=$(last_maxmemory "$files"$'\n'"$file" <"$file") && last=${value:-$last}
        done < <(compgen -G "$value" | LC_ALL=C sort)
        ;;
    esac
  done < <(grep -aiE '^[[:space:]]*(maxmemory|include)[[:space:]]')
  printf '%s' "$last"
}

# Adds to jvm what keeps the whole process within 1.3 times maxmemory and 200 MB: HeapRoom, which knows
# what a heap has room for, goes by the same rule.
size_heap() {
  find_maxmemory "$@"
  [ "$maxmemory" -gt 0 ] || return
  jvm+=(-XX:ZUncommitDelay=1)
  jvm+=("-Xmx$(((maxmemory / 8 * 9 >> 20) + 80))m" "-XX:MaxDirectMemorySize=$(((maxmemory >> 22) + 32))m")
}

# Whether a cache was recorded with our jars as they are. The JVM takes an older one, too, and then runs
# classes of both builds.
is_current() {
  local jar
  for jar in "${jars[@]}"; do
    case $jar in */vedette-*.jar) [ "$jar" -nt "$1" ] && return 1 ;; esac
  done
  return 0
}

# Adds to jvm what has a role start from its cache, or record for one. Under ZGC an AOT cache keeps no lambdas, as a plain
# archive of classes does, which is made of a list of them. Nodes and proxies share one, and so its memory.
use_cache() {
  local cache=$caches/$1.aot record=AOTCacheOutput use=AOTCache
  case $1 in
    server | node | proxy) cache=$caches/${1/proxy/node}.jsa record=DumpLoadedClassList use=SharedArchiveFile ;;
  esac
  if [ -n "${VEDETTE_AOT_OUT:-}" ]; then
    jvm+=("-XX:$record=$VEDETTE_AOT_OUT")
    unset VEDETTE_AOT_OUT
  elif [ "${VEDETTE_AOT:-}" != never ] && [ -f "$cache" ] && is_current "$cache"; then
    # By itself the JVM moves a cache to another address each time, which takes it longer than all the rest; and it
    # compiles at once whatever it compiled when it recorded.
    jvm+=("-XX:$use=$cache" -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:-AOTReplayTraining
      "-Xlog:aot*=off" "-Xlog:cds*=off" "-Xlog:class+path*=off")
  fi
}

# Sets class_path.
join_jars() {
  local IFS=:
  class_path="${jars[*]}"
}

run() {
  local role=$1 main=$2 class_path
  shift 2
  join_jars
  jvm=(-XX:+UseCompactObjectHeaders --sun-misc-unsafe-memory-access=allow
    --add-opens java.base/jdk.internal.misc=ALL-UNNAMED --add-exports java.base/jdk.internal.vm=ALL-UNNAMED
    --enable-native-access=ALL-UNNAMED -XX:-UsePerfData
    # Netty's samples of where buffers were taken are stack traces: for tests, not for every request.
    -Dio.netty.leakDetection.level=disabled -Dio.netty.jfr.enabled=false
    # A loop that waits for clients is idle, and no disk keeps it waiting: so vmstat and top shall say.
    -Dio.netty.iouring.enterNoIoWaitEnabled=true
    # A host that comes back may have another address under its name.
    -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=0)
  # Netty loads native code from a file that it writes: /tmp may be full, or run nothing.
  [ -z "${natives:-}" ] || jvm+=("-Dio.netty.native.workdir=$natives")
  if [ "$role" != deploy ]; then
    # Higher thresholds than usual keep the compilers from what only a start needs, which took them as long as the start
    # itself; under load they are passed within a second.
    jvm+=(-XX:Tier3InvocationThreshold=1500 -XX:Tier3MinInvocationThreshold=750 -XX:Tier3CompileThreshold=15000
      -XX:Tier4InvocationThreshold=20000 -XX:Tier4MinInvocationThreshold=2400 -XX:Tier4CompileThreshold=300000
      -XX:Tier4BackEdgeThreshold=400000)
    # Memory that buffers and compilers have used and freed would otherwise stay with the process.
    export MALLOC_ARENA_MAX=2
    jvm+=(-XX:TrimNativeHeapInterval=5000)
  fi
  case $role in
    server | node | proxy)
      # Scripts recurse on the loops' own stacks, and long ones are compiled like short ones.
      jvm+=(-Xss8m -XX:-DontCompileHugeMethods)
      # The heap grows when data comes, and shrinks when they go: HeapGoal has it collected. What has lived through
      # two collections is data, and shall not be looked at by a dozen more.
      jvm+=(-XX:+UseZGC -Xms8m -XX:ZUncommitDelay=3 -XX:+UnlockDiagnosticVMOptions -XX:ZTenuringThreshold=1)
      # Without a need the heap is not collected until a tenth of it is full. A proxy has no data to look at then.
      if [ "$role" = proxy ]; then
        jvm+=(-XX:ZCollectionIntervalMinor=5)
      else
        jvm+=(-XX:ZCollectionIntervalMinor=30)
        size_heap "${@:2}"
      fi
      ;;
    # Sentinels compute little, but unseal hundreds of reports a second where there are many shards: only the slow
    # compiler knows the processor's instructions for that.
    sentinel) jvm+=(-XX:+UseSerialGC -Xms40m -Xmn8m -Xmx128m) ;;
    deploy)
      jvm+=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1)
      # These hold whole values (512 MiB) and transactions (1 GiB), twice while their buffer grows.
      case ${1:-} in
        check-aof | check-rdb | backup | lost-writes | import) jvm+=(-Xmx3g -XX:MaxNewSize=64m) ;;
        *) jvm+=(-Xmx512m) ;;
      esac
      ;;
  esac
  use_cache "$role"
  # A list of jars has colons between them, and no way to write one that belongs to a name.
  case $home in *:*) die "cannot run from '$home': Java wants a folder without ':' in its name" ;; esac
  shopt -s execfail
  # shellcheck disable=SC2086
  exec "$java_home/bin/java" "${jvm[@]}" ${VEDETTE_JVM_OPTS:-} "-Dvedette.home=$home" -cp "$class_path" "$main" "$@"
  die "$java_home/bin/java does not run here: it is for a Linux with glibc (not musl, as in Alpine) on its own kind of processor"
}

# Whether what listens on a port of this machine answers, for health checks: no JVM is started for the question.
ping() {
  local port=${1:-6379} answer=
  { exec 3<>"/dev/tcp/127.0.0.1/$port" && printf 'PING\r\n' >&3 && read -rt 3 answer <&3; } 2>/dev/null
  answer=${answer%$'\r'}
  case $answer in
    # Who asks for a password serves.
    +PONG | -NOAUTH*) printf '%s\n' "${answer:1}" ;;
    *) die "port $port: ${answer:-no answer}" ;;
  esac
}

# Becomes a proxy in the place of the one with that number, with its arguments and its watchdog: those of the service,
# which systemd tells only a process that it starts itself.
take_over() {
  local word arguments=()
  while IFS= read -rd '' word; do
    case $word in WATCHDOG_USEC=*) export "${word?}" ;; esac
  done <"/proc/$1/environ"
  while IFS= read -rd '' word; do
    arguments+=("$word")
    [ "$word" != io.vedette.node.NodeMain ] || arguments=()
  done <"/proc/$1/cmdline"
  [ "${arguments[0]:-}" = proxy ] || die "process $1 is no proxy"
  # It may have taken another one's place itself.
  [ "${arguments[*]: -2}" = '--take-over yes' ] || arguments+=(--take-over yes)
  launch "${arguments[@]}"
}

# Becomes the process that the command line asks for.
launch() {
  case ${1:-} in
    ping) ping "${@:2}" ;;
    take-over) take_over "${2:?of which process?}" ;;
    server | node | proxy) run "$1" io.vedette.node.NodeMain "$@" ;;
    sentinel) shift; run sentinel io.vedette.sentinel.SentinelMain "$@" ;;
    *) run deploy io.vedette.deploy.DeployMain "$@" ;;
  esac
}
