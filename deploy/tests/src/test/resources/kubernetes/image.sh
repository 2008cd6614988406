#!/usr/bin/env bash
# image.sh TARBALL DIRECTORY: writes the release's image to DIRECTORY/image.tar, and its chart to DIRECTORY/chart.
# It runs the RUN step of the release's Containerfile with this machine as the base system, so it needs no registry.
set -euo pipefail
umask 022
mkdir -p "$2/build/opt" && cd "$2/build"
tar -xzf "$1" -C opt
cp -r opt/*/share/helm/vedette ../chart
cp opt/*/share/image/Containerfile .
version=$(sed -n 's/^version: //p' ../chart/Chart.yaml)

# Copying the licenses of all the machine's packages would take long.
# shellcheck disable=SC2016 # The inner shell expands $build.
sed -n '/^RUN /,/^$/p' Containerfile |
  sed -E -e '/^ *#/d; s/^RUN //; s#/usr/share/doc/\*/copyright##' -e 's# /(image|opt/vedette-)# "$build"/\1#g' |
  build=$PWD sh
tar --numeric-owner -cf layer.tar -C image .
digest=$(sha256sum layer.tar)

instruction() { sed -n "s/^$1 //p" Containerfile; }

# ENTRYPOINT. The pods have no cgroups, so the image sets their memory size. The other two settings save CPU time.
print_config() {
  cat <<END
{
  "os": "linux",
  "architecture": "$(dpkg --print-architecture)",
  "rootfs": {"type": "layers", "diff_ids": ["sha256:${digest%% *}"]},
  "config": {
    "Entrypoint": $1,
    "User": "$(instruction USER)",
    "WorkingDir": "$(instruction WORKDIR)",
    "Env": ["$(instruction ENV | sed 's/ /", "/g')",
      "VEDETTE_JVM_OPTS=-Dvedette.max-ram=1g -XX:TieredStopAtLevel=1", "VEDETTE_WARM_UP=never"]
  }
}
END
}

# The same files also serve as the image of the container that holds a pod's namespaces.
print_config "$(instruction ENTRYPOINT)" >vedette.json
print_config '["/usr/bin/sleep", "infinity"]' >sandbox.json
cat >manifest.json <<END
[{"RepoTags": ["vedette:$version"], "Config": "vedette.json", "Layers": ["layer.tar"]},
 {"RepoTags": ["sandbox:latest"], "Config": "sandbox.json", "Layers": ["layer.tar"]}]
END
tar -cf ../image.tar ./*.json layer.tar --transform 's#^\./##'
cd .. && rm -rf build
