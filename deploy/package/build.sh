# shellcheck shell=bash disable=SC2154
# Implements `deploy/vedette package`: builds a relocatable tarball with the jars, a minimal Java runtime and startup
# caches. Sourced by deploy/vedette, whose variables it uses.

# What `jdeps --print-module-deps` finds in the jars, without what only Akka's unused parts ask for (java.desktop,
# java.compiler); jdk.jcmd is for people who look into a running process.
runtime_modules=java.base,java.logging,java.naming,java.xml,jdk.jfr,jdk.management,jdk.net,jdk.unsupported,jdk.jcmd

build_package() {
  local deb=no out version arch name directory
  [ "${1:-}" = --deb ] && { deb=yes; shift; }
  out=${1:-$target}
  [[ $# -le 1 && $out != -* ]] || die "usage: deploy/vedette package [--deb] [DIRECTORY]   (default: deploy/target)"
  # The package must be readable by all users.
  umask 022
  mkdir -p "$out" && out=$(cd "$out" && pwd) || exit
  [ $deb = no ] || type -P dpkg-deb >/dev/null || die "--deb needs dpkg-deb; install the package dpkg"
  # A commit during the packaging must not change the jars' timestamps, which would invalidate the startup caches.
  SOURCE_DATE_EPOCH=$(source_time)
  find_jars
  version=${jars[*]: -1}
  version=${version##*/vedette-deploy-}
  version=${version%.jar}
  arch=$(uname -m)
  name=vedette-$version-linux-$arch
  directory=$out/package/$name
  rm -rf "$out/package"
  mkdir -p "$directory/bin" "$directory/lib" "$directory/share" || exit
  copy_jars "$directory/lib" "$arch"
  cp "$home/deploy/package/vedette" "$directory/bin/"
  cp -r "$home"/deploy/package/{launch.sh,jit-commands,jvm} "$directory/lib/"
  cp -r "$home/deploy/package"/{config,systemd,haproxy,image,kubernetes} "$home/deploy/monitoring" "$directory/share/"
  # The chart links to the alert rules.
  mkdir "$directory/share/helm" && cp -rL "$home/deploy/package/helm/vedette" "$directory/share/helm/"
  cp -r "$home/README.md" "$home/docs" "$home/deploy/package/legal" "$directory/"
  collect_licences "$directory"
  link_runtime "$directory/runtime"
  unpack_natives "$directory"
  strip_symbols "$directory/runtime"
  # A cache is valid only for jars with the same timestamps, so they are set first. tar preserves them.
  set_times "$directory"
  if [ "${VEDETTE_AOT:-}" != never ]; then
    "$directory/bin/vedette" record || die "could not build the package's startup caches; set VEDETTE_AOT=never to package without them"
    rm -f "$directory/caches.log"
    set_times "$directory"
  fi
  pack "$out/package" "$name" "$out/$name.tar.gz"
  made "$out/$name.tar.gz"
  [ $deb = no ] || build_deb "$out/$name.tar.gz" "$version" "$out"
  rm -rf "$out/package"
}

made() { say "created $1 ($(($(stat -c %s "$1") / 1000000)) MB)"; }

# Netty has a jar of native code for each platform: only this platform's is copied.
copy_jars() {
  local jar
  for jar in "${jars[@]}"; do
    case ${jar##*/} in
      *-linux-"${2/aarch64/aarch_64}".jar) ;;
      *-linux-*.jar | *-osx-*.jar | *-windows-*.jar) continue ;;
    esac
    cp "$jar" "$1/"
  done
}

# Copies the license texts of the bundled jars.
collect_licences() {
  local jar name terms
  for jar in "$1"/lib/*.jar; do
    name=${jar##*/}
    is_licensed "$name" "$1/legal/copyright" || die "deploy/package/legal/copyright has no entry for $name"
    # Only few jars have such texts, and each look into one starts a JVM.
    LC_ALL=C grep -qE 'LICENSE|NOTICE' "$jar" || continue
    terms=$1/legal/${name%%-[0-9]*}
    mkdir "$terms"
    (cd "$terms" && "$java_home/bin/jar" --extract --file "$jar" LICENSE NOTICE \
      META-INF/{LICENSE,NOTICE}{,.txt} META-INF/license) || die "cannot unpack $jar"
  done
}

# JAR COPYRIGHT: whether one of its paragraphs is for the jar.
is_licensed() {
  local words pattern
  case $1 in vedette-*) return 0 ;; esac
  # A line that begins with a space continues the previous one.
  while read -ra words; do
    [ "${words[0]:-}" = Files: ] || continue
    for pattern in "${words[@]:1}"; do
      # shellcheck disable=SC2053
      [ "$pattern" != '*' ] && [[ lib/$1 = $pattern ]] && return
    done
  done < <(sed -z 's/\n / /g' "$2")
  return 1
}

# Removes debug symbols.
strip_symbols() {
  type -P strip >/dev/null || { say "strip (package binutils) was not found; the package will be larger"; return; }
  find "$1" -type f \( -name '*.so' -o -path '*/bin/*' -o -name jexec -o -name jspawnhelper \) \
    -exec strip --strip-unneeded {} + || die "cannot strip the Java runtime"
}

link_runtime() {
  "$java_home/bin/jlink" --add-modules "$runtime_modules" --no-header-files --no-man-pages --output "$1" >&2 && return
  say "jlink cannot build a minimal runtime from $java_home, so the package gets a copy of the JDK and is larger. To install Temurin, run:
    $(print_jdk_download)"
  copy_runtime "$1" || die "could not copy the Java runtime from $java_home"
}

# For a JDK without the files for jlink, such as conda-forge's. Leaves out what only compilers and desktop programs need.
copy_runtime() (
  rm -rf "$1" && mkdir -p "$1/bin" && cd "$java_home" || exit
  cp -rL conf legal lib release "$1/" && cp -L bin/{java,jcmd,jfr,jinfo,jmap,jps,jstack,jstat,keytool} "$1/bin/" && cd "$1/lib" || exit
  rm -rf src.zip ct.sym fonts server/*.jsa lib{awt*,fontmanager,freetype,javajpeg,jawt,jsound,lcms,mlib_image,splashscreen}.so
)

# Netty takes native code from there, and else writes it to /tmp at each start, where it may not be able to.
unpack_natives() {
  local jar
  for jar in "$1"/lib/netty-*-linux-*.jar; do
    (cd "$1/lib" && "$java_home/bin/jar" --extract --file "$jar" META-INF/native) || die "cannot unpack $jar"
  done
  mv "$1"/lib/META-INF/native/*.so "$1/runtime/lib/" && rm -r "$1/lib/META-INF"
}

# Prints the time of the last commit, which all files get, so that the same sources make the same package.
source_time() {
  [ -z "${SOURCE_DATE_EPOCH:-}" ] || { printf '%s' "$SOURCE_DATE_EPOCH"; return; }
  git -C "$home" log -1 --format=%ct 2>/dev/null || stat -c %Y "$home/pom.xml"
}

set_times() {
  find "$@" -exec touch -h -d "@$(source_time)" {} +
}

# TARBALL VERSION DIRECTORY
build_deb() {
  # A snapshot (1.0-SNAPSHOT) is older than its release: that is what ~ says.
  local arch version=${2/-/\~} root=$3/package/deb docs file glibc libraries=
  arch=$(dpkg --print-architecture)
  docs=$root/usr/share/doc/vedette
  file=$3/vedette_${version}_$arch.deb
  mkdir -p "$root"/{DEBIAN,usr/bin,usr/lib/vedette,usr/lib/systemd,usr/share/{lintian/overrides,man/man1}} "$docs" || exit
  tar -xzf "$1" --strip-components=1 -C "$root/usr/lib/vedette" || die "could not unpack $1"
  mv "$root"/usr/lib/vedette/{README.md,docs} "$docs/"
  mv "$root/usr/lib/vedette/share/systemd" "$root/usr/lib/systemd/system"
  ln -s ../lib/vedette/bin/vedette "$root/usr/bin/vedette"
  cp "$home/deploy/package/debian"/{postinst,prerm,postrm} "$root/DEBIAN/"
  cp "$home/deploy/package/debian/lintian-overrides" "$root/usr/share/lintian/overrides/vedette"
  gzip -9n <"$home/deploy/package/debian/vedette.1" >"$root/usr/share/man/man1/vedette.1.gz"
  mv "$root/usr/lib/vedette/legal/copyright" "$docs/"
  printf 'vedette (%s) unstable; urgency=medium\n\n  * Built from the source tree.\n\n -- %s  %s\n' "$version" \
    "$(sed -n 's/^Maintainer: //p' "$home/deploy/package/debian/control")" "$(date -Rud "@$(source_time)")" |
    gzip -9n >"$docs/changelog.gz"
  glibc=$(grep -rahoE 'GLIBC_2\.[0-9]+' "$root/usr/lib/vedette/runtime" | sort -uV | tail -n 1)
  # Temurin links these libraries statically.
  ! grep -qF libz.so.1 "$root/usr/lib/vedette/runtime/lib/libjli.so" || libraries=', libstdc++6, zlib1g'
  sed -e "s/@VERSION@/$version/" -e "s/@ARCHITECTURE@/$arch/" -e "s/@GLIBC@)/${glibc#GLIBC_})$libraries/" \
    -e "s/@INSTALLED_KILOBYTES@/$(du -sk "$root/usr" | cut -f1)/" "$home/deploy/package/debian/control" >"$root/DEBIAN/control"
  set_times "$root"
  # Level 9 takes six times as long on the startup caches, and saves only 4%.
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$root" "$file" >/dev/null || die "dpkg-deb failed"
  made "$file"
}

# DIRECTORY NAME FILE
pack() {
  tar -C "$1" --sort=name --owner=0 --group=0 --numeric-owner --mode=u+rw,go+r,go-w,a+X -cf - "$2" |
    gzip -n >"$3.new" && mv "$3.new" "$3" && return
  die "could not pack $3"
}
