#!/usr/bin/env bash
# DIRECTORY COMMAND...: runs the command on a Linux that lacks what macOS lacks: /proc, /dev/shm, native transports and
# GNU-only programs. Needs root and JAVA_HOME. The kernel, the JDK, bash and the remaining programs are still Linux's.
set -eu
[ $$ = 1 ] || exec unshare --mount --net --pid --fork --kill-child bash "$0" "$@"
root=$1
shift
ip link set lo up
mkdir -p "$root"/{bin,dev,proc,tmp}
mount -t proc proc "$root/proc"
mount -t tmpfs none "$root/dev"
cp -a /dev/{null,zero,random,urandom} "$root/dev"
ln -s "$root/proc/self/fd" "$root/dev/fd"
mount --bind "$root/dev" /dev
mount -t tmpfs none /sys

# Linux's ps reads /proc, so it gets its own. macOS shows an exiting process as ?E.
cat >"$root/bin/ps" <<END
#!/bin/sh
exec $(type -P unshare) --mount sh -c '$(type -P mount) -n --bind "\$0" /proc && $(type -P ps) "\$@"' '$root/proc' "\$@" |
  sed -E 's/^( *[0-9]+ +)Z[^ ]*l[^ ]*/\1?E/'
END
printf '#!/bin/sh\n[ "$*" = "-n kern.bootsessionuuid" ] && echo %s\n' "$(</proc/sys/kernel/random/boot_id)" >"$root/bin/sysctl"
chmod +x "$root"/bin/*
for program in awk base64 bash cat chmod cp dirname env find grep head id ln ls mkdir mv paste readlink rm sed sh sleep sort \
  tail touch tr uname; do
  ln -s "$(type -P $program)" "$root/bin"
done
echo 'enable -n mapfile readarray' >"$root/bashrc"

mount -t tmpfs none /proc
# Only the JDK for Linux needs this directory and the library path.
mkdir -p /proc/self/fd
export LD_LIBRARY_PATH=$JAVA_HOME/lib PATH=$root/bin OSTYPE=darwin24 BASH_ENV=$root/bashrc LC_ALL=C.UTF-8
export VEDETTE_JVM_OPTS="${VEDETTE_JVM_OPTS:-} -Dos.name=MacOSX -Djava.io.tmpdir=$root/tmp"
# This shell stays as process 1, which reaps orphans as launchd does.
"$@"
exit
