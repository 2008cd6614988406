# shellcheck shell=bash disable=SC2154
# Starts the JVM for a command. The launchers of the checkout and of the package source this file after they set:
#
#   home        the parent of the launcher's directory
#   launcher    the launcher's path
#   caches      the directory of the JVM startup caches
#   java_home   the Java runtime
#   natives     where native libraries may be unpacked; unset if they are unpacked already
#   jars        all jars. The order must be stable, because a startup cache is valid for only one order
#
# A checkout also sets library_archive, the class archive for the roles that have no startup cache.

# The JVM decodes file names with the locale's encoding, so non-ASCII names need a UTF-8 locale.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
  *[Uu][Tt][Ff]-8* | *[Uu][Tt][Ff]8*) ;;
  # Older releases of macOS lack C.UTF-8.
  *) if [[ $OSTYPE = darwin* ]]; then export LC_ALL=en_US.UTF-8; else export LC_ALL=C.UTF-8; fi ;;
esac

say() { printf 'vedette: %s\n' "$*" >&2; }
die() { say "$*"; exit 1; }

# Builds the startup caches: runs each kind of process once and archives the classes that it loaded.
record_starts() {
  local log=$caches.log reason
  say "building JVM startup caches (one to two minutes)"
  rm -rf "$caches.new" && mkdir -p "$caches.new" || return
  if VEDETTE_BUILD=never VEDETTE_AOT_OUT=$caches.new/deploy.aot "$launcher" train "$caches.new" >"$log" 2>&1 9>&- &&
    archive_both >>"$log" 2>&1 9>&-; then
    rm "$caches.new"/{server,node,proxy}.aot
    rm -rf "$caches"
    mv "$caches.new" "$caches"
  else
    reason=$(sed -n 's/^vedette: //p' "$log" | head -n 1)
    say "could not build the startup caches (see $log${reason:+: $reason}); processes will start more slowly"
    return 1
  fi
}

# Each archive takes one CPU, so both are built in parallel.
archive_both() {
  local status=0
  archive_classes server server &
  archive_classes node server node proxy || status=1
  wait $! && return $status
}

# ROLE RECORDED...: builds the class archive for ROLE from the class lists of the RECORDED roles.
archive_classes() (
  cd "$caches.new" || exit
  role=$1
  shift
  # Class IDs differ between the lists.
  sed 's/ id: [0-9]*$//' "${@/%/.aot}" | awk '!/ source: / && !seen[$0]++' >"$role.classes"
  VEDETTE_JVM_OPTS="${VEDETTE_JVM_OPTS:-} -Xshare:dump -XX:SharedClassListFile=$role.classes -XX:SharedArchiveFile=$role.jsa" \
    VEDETTE_BUILD=never VEDETTE_AOT=never "$launcher" "$role" && rm "$role.classes"
)

# Sets bytes to the size at the end of a JVM option, such as -Xmx512m.
parse_size() {
  local bits=0
  case $1 in *[kK]) bits=10 ;; *[mM]) bits=20 ;; *[gG]) bits=30 ;; *[tT]) bits=40 ;; esac
  bytes=$((10#0${1//[!0-9]/} << bits))
}

# Sets memory_limit to the bytes that this process may use, or to 0 if there is no limit. Fails if the user sizes the heap.
# The arguments replace /proc and /sys/fs/cgroup in tests.
# shellcheck disable=SC2120
find_memory_limit() {
  local proc=${1:-/proc} mount=${2:-/sys/fs/cgroup} word controllers path group file=memory.max bytes='' total_kb=0
  memory_limit=0
  for word in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${VEDETTE_JVM_OPTS:-}; do
    case $word in
      -Dvedette.max-ram=* | -XX:MaxRAM=*) parse_size "$word" && memory_limit=$bytes ;;
      -Xmx* | -XX:MaxHeapSize=* | -XX:MaxRAMPercentage=*) memory_limit=0 && return 1 ;;
    esac
  done
  [ "$memory_limit" = 0 ] && [ "${VEDETTE_CGROUP:-}" != shared ] && [ -r "$proc/self/cgroup" ] || return 0
  while IFS=: read -r _ controllers path; do
    case ,$controllers, in
      ,,) group=$path ;;
      *,memory,*) group=$path mount=$mount/memory file=memory.limit_in_bytes && break ;;
    esac
  done <"$proc/self/cgroup"
  # A container without a cgroup namespace has its own cgroup mounted as the root. The limits of parent cgroups are
  # ignored, because other processes share them.
  [ ! -d "$mount${group:-}" ] || mount=$mount${group:-}
  { read -r bytes <"$mount/$file" && read -r _ total_kb _ <"$proc/meminfo"; } 2>/dev/null
  if [[ $bytes =~ ^[0-9]+$ ]] && [ $((bytes >> 10)) -lt "$total_kb" ]; then memory_limit=$bytes; fi
}

# Replaces the heap sizes that an image or a host sets for every JVM, because they would silently cap maxmemory. As
# properties, they set the budget only while the process has no maxmemory.
convert_inherited_heap_size() {
  local name word bytes
  for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS VEDETTE_JVM_OPTS _JAVA_OPTIONS; do
    for word in ${!name:-}; do
      case $name:$word in
        J*:-Xmx* | J*:-XX:MaxHeapSize=*) parse_size "$word" && jvm+=("-Dvedette.memory.inherited=$bytes") ;;
        *:-XX:MaxRAMPercentage=*) jvm+=("-Dvedette.memory.inherited-percent=${word#*=}") ;;
        *) continue ;;
      esac
      printf -v "$name" %s "${!name/"$word"/}"
    done
  done
}

# Tests whether _JAVA_OPTIONS or a file of JVM options sizes the heap.
has_indirect_heap_size() {
  local word words=${_JAVA_OPTIONS:-} file
  for word in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${VEDETTE_JVM_OPTS:-}; do
    case $word in @*) file=${word#@} ;; -XX:VMOptionsFile=*) file=${word#*=} ;; *) continue ;; esac
    [ ! -f "$file" ] || words+=" $(sed 's/#.*//' "$file")"
  done
  [[ $words =~ -Xmx|-XX:MaxHeapSize=|-XX:MaxRAMPercentage= ]]
}

# Sets the maximum heap size of a server or node. The process keeps to a budget below it (HeapBudget).
size_heap() {
  local memory_limit heap min_heap=$((64 << 20))
  convert_inherited_heap_size
  find_memory_limit || return 0
  if [ "$memory_limit" = 0 ]; then
    ! has_indirect_heap_size || return 0
    jvm+=(-XX:MaxRAMPercentage=100 -Dvedette.memory.host=true)
    # In so large a heap, ZGC puts arrays of 256 kB to 4 MB on pages of 32 MB, and adds further ones to compact them. A few
    # of those overrun a small budget. These flags make it cut pages of 4 MB from free memory, and compact in place.
    jvm+=(-XX:+ZStressFastMediumPageAllocation -XX:+ZStressRelocateInPlace)
  else
    # The collector's tables take up to a sixteenth. Code, class metadata, stacks and socket buffers take 112 MiB.
    heap=$((memory_limit - memory_limit / 16 - (112 << 20)))
    jvm+=("-Xmx$((heap > min_heap ? heap : min_heap))" "-Dvedette.memory.limit=$memory_limit")
  fi
  # The JVM's warning about vm.max_map_count assumes that the heap reaches its maximum. MappingLimit checks the budget.
  jvm+=(-Xlog:gc=error)
}

# Gives a proxy with a memory limit 3/8 of it as heap. The rest is for its buffers and the JVM.
size_proxy() {
  local memory_limit
  find_memory_limit && [ "$memory_limit" != 0 ] || return 0
  jvm+=("-Dvedette.memory.limit=$memory_limit")
  case ${VEDETTE_JVM_OPTS:-} in
    *-XX:MaxRAM=*) jvm+=(-XX:MaxRAMPercentage=37.5) ;;
    *) jvm+=("-Xmx$((memory_limit * 3 / 8))") ;;
  esac
}

# Tests whether a cache is newer than Vedette's jars. The JVM would accept an outdated cache and mix classes of two builds.
is_current() {
  local jar
  for jar in "${jars[@]}"; do
    case $jar in */vedette-*.jar) [ "$jar" -nt "$1" ] && return 1 ;; esac
  done
  return 0
}

# Adds the JVM options that use or record a role's startup cache. Roles that run ZGC use a CDS archive, because an AOT
# cache does not store lambdas under ZGC. Nodes and proxies share one archive, and therefore its memory.
use_cache() {
  local cache=$caches/$1.aot record=AOTCacheOutput use=AOTCache
  case $1 in
    server | node | proxy) cache=$caches/${1/proxy/node}.jsa record=DumpLoadedClassList use=SharedArchiveFile ;;
    # The demo has a sentinel's collector and class path.
    demo) cache=$caches/sentinel.aot ;;
  esac
  if [ -n "${VEDETTE_AOT_OUT:-}" ]; then
    jvm+=("-XX:$record=$VEDETTE_AOT_OUT")
    unset VEDETTE_AOT_OUT
    return
  fi
  [ "${VEDETTE_AOT:-}" != never ] || return 0
  if [ -f "$cache" ] && is_current "$cache"; then
    jvm+=("-XX:$use=$cache")
  elif [ -f "${library_archive:-}" ]; then
    # ZGC has no compressed pointers, so the roles with another collector can share the archive only without them.
    jvm+=("-XX:SharedArchiveFile=$library_archive" -XX:-UseCompressedOops)
  else
    return 0
  fi
  # Two defaults slow the start: relocating the cache, and recompiling every method that the training run compiled.
  jvm+=(-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:-AOTReplayTraining
    "-Xlog:aot*=off" "-Xlog:cds*=off" "-Xlog:class+path*=off")
  # The JVM crashes on a corrupt cache unless it verifies the checksums. It also runs the cache's machine code
  # (adapters) without checking that this CPU has the instructions of the one that recorded it.
  jvm+=(-XX:+VerifySharedSpaces -XX:-AOTAdapterCaching)
}

# Sets class_path for a role.
join_jars() {
  local jar
  class_path=
  for jar in "${jars[@]}"; do
    # The JVM keeps the index of each jar on the heap. That of the S3 client exceeds 256 kB, so ZGC would commit a page of
    # 32 MB for it, in processes that never use S3.
    case $1:${jar##*/} in server:s3-* | node:s3-* | proxy:s3-*) continue ;; esac
    class_path+=${class_path:+:}$jar
  done
}

# COMMAND: selects the compilers and the heap size of a tool.
tune_tool() {
  # Only the C2 compiler uses the CPU's SHA-256 instructions.
  case $1 in
    # A restore keeps this many connections to S3 busy.
    backup | restore) jvm+=(-Dhttp.maxConnections=32) ;;
    *) jvm+=(-XX:TieredStopAtLevel=1) ;;
  esac
  # These hold whole values (512 MiB) and transactions (1 GiB), twice while their buffer grows.
  case $1 in
    check-aof | check-rdb | backup | restore | lost-writes | import | cli) jvm+=(-Xmx3g -XX:MaxNewSize=64m) ;;
    *) jvm+=(-Xmx512m) ;;
  esac
}

# ROLE CLASS [ARGUMENT...]: replaces the shell with a JVM. The fixed options are in the argument files in jvm/.
run() {
  local role=$1 main=$2 lib=${BASH_SOURCE[0]%/*} class_path
  shift 2
  join_jars "$role"
  jvm=("@$lib/jvm/common.args")
  # Netty unpacks its native libraries to a file, and /tmp may be full or mounted noexec.
  [ -z "${natives:-}" ] || jvm+=("-Dio.netty.native.workdir=$natives")
  if [ "$role" != deploy ]; then
    jvm+=("@$lib/jvm/jit.args" "-XX:CompileCommandFile=$lib/jit-commands")
    # Memory that buffers and compilers have used and freed would otherwise stay with the process.
    export MALLOC_ARENA_MAX=2
    # On other systems, the JVM warns that it cannot trim.
    [[ $OSTYPE != linux* ]] || jvm+=(-XX:TrimNativeHeapInterval=5000)
  fi
  case $role in server | node | proxy) jvm+=("@$lib/jvm/data-plane.args") ;; esac
  jvm+=("@$lib/jvm/$role.args")
  case $role in
    server | node) size_heap ;;
    proxy) size_proxy ;;
    deploy) tune_tool "${1:-}" ;;
  esac
  use_cache "$role"
  # The class path is separated by colons and has no escape for them.
  case $home in *:*) die "cannot run from '$home': Java does not support ':' in the class path; move Vedette to another directory" ;; esac
  shopt -s execfail
  # shellcheck disable=SC2086
  set -- "$java_home/bin/java" "${jvm[@]}" ${VEDETTE_JVM_OPTS:-} "-Dvedette.home=$home" -cp "$class_path" "$main" "$@"
  # A daemon and cli need the exact command line (ProcessCommandLine).
  if [ ! -r /proc/self/cmdline ]; then
    VEDETTE_COMMAND_LINE=$(printf '%s\0' "$@" | base64)
    export VEDETTE_COMMAND_LINE
  fi
  # shellcheck disable=SC2093 # With execfail, the shell continues if exec fails.
  exec "$@"
  die "cannot execute $java_home/bin/java: it needs Linux with glibc (not musl, as in Alpine) and the CPU architecture that it was built for"
}

# Sends PING to a local port without starting a JVM, for health checks.
ping() {
  local port=${1:-6379} answer=
  { exec 3<>"/dev/tcp/127.0.0.1/$port" && printf 'PING\r\n' >&3 && read -rt 3 answer <&3; } 2>/dev/null
  answer=${answer%$'\r'}
  case $answer in
    # A server that asks for a password is alive.
    +PONG | -NOAUTH*) printf '%s\n' "${answer:1}" ;;
    *) die "port $port: ${answer:-no reply}" ;;
  esac
}

# Replaces the proxy with the given PID. The arguments and watchdog timeout are copied from that process, because
# systemd passes them only to the service's main command.
take_over() {
  local word arguments=()
  while IFS= read -rd '' word; do
    case $word in WATCHDOG_USEC=*) export "${word?}" ;; esac
  done <"/proc/$1/environ"
  while IFS= read -rd '' word; do
    arguments+=("$word")
    [ "$word" != io.vedette.node.NodeMain ] || arguments=()
  done <"/proc/$1/cmdline"
  [ "${arguments[0]:-}" = proxy ] || die "process $1 is not a Vedette proxy"
  # The old proxy has this option already if it replaced another one.
  [ "${arguments[*]: -2}" = '--take-over yes' ] || arguments+=(--take-over yes)
  launch "${arguments[@]}"
}

# Runs a server or, as redis-server does with --sentinel, a sentinel.
run_server() {
  local arguments=() is_sentinel=
  while [ $# -gt 0 ]; do
    [ "$1" != --sentinel ] || is_sentinel=yes
    # After the file and with values, as in --sentinel announce-ip HOST, the option is also a directive.
    if [[ $1 != --sentinel || (${#arguments[@]} -gt 0 && ${2:---} != --*) ]]; then arguments+=("$1"); fi
    shift
  done
  [ -z "$is_sentinel" ] || launch sentinel ${arguments[@]+"${arguments[@]}"}
  run server io.vedette.node.NodeMain server ${arguments[@]+"${arguments[@]}"}
}

# Executes the command. Except for ping, this replaces the shell with a JVM.
launch() {
  case ${1:-} in
    help)
      case ${2:-} in server | node | proxy | sentinel) launch "$2" --help ;; esac
      run deploy io.vedette.deploy.DeployMain "$@"
      ;;
    ping) ping "${@:2}" ;;
    take-over) take_over "${2:?take-over needs the PID of a proxy}" ;;
    server) run_server "${@:2}" ;;
    node | proxy) run "$1" io.vedette.node.NodeMain "$@" ;;
    demo) run demo io.vedette.deploy.DeployMain "$@" ;;
    sentinel) shift; run sentinel io.vedette.sentinel.SentinelMain "$@" ;;
    *) run deploy io.vedette.deploy.DeployMain "$@" ;;
  esac
}
