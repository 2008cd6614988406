package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.Installation.bash;

import io.vedette.tests.process.ContainerHost;
import io.vedette.tests.process.RealTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Builds a minimal system with systemd, so that tests need no image registry. It is both the base
 * of Vedette's image and the machine on which the Debian package is installed.
 */
final class DebianBase {
  static final String IMAGE = "localhost/base";

  /** Works in memory, because dpkg syncs every file. Each machine generates its own machine ID. */
  private static final String BOOTSTRAP =
      """
      set -e
      [ ! -f "$0" ] || exit 0
      . /etc/os-release
      mount -t tmpfs -o mode=755 tmpfs "$0.root"
      cd "$0.root"
      debootstrap --variant=minbase --include=systemd-sysv "${VERSION_CODENAME:-stable}" .
      rm -f var/cache/apt/archives/*.deb var/lib/apt/lists/*_*
      : >etc/machine-id
      tar --one-file-system -cf "$0.new" .
      mv "$0.new" "$0"
      """;

  private DebianBase() {}

  /** Returns a tar archive of the root file system. All clones reuse it. */
  static Path build() throws IOException {
    int inputs = (BOOTSTRAP + Files.readString(Path.of("/etc/os-release"))).hashCode();
    Path archive =
        RealTools.cacheDirectory("debian-base").resolve(Integer.toHexString(inputs) + ".tar");
    bash(
        "mkdir -p %1$s.root && exec flock %1$s.lock"
            + " unshare --mount --pid --kill-child bash -c %2$s %1$s",
        ContainerHost.quote(archive), ContainerHost.quote(BOOTSTRAP));
    return archive;
  }
}
