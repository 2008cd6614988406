package io.vedette.tests.process;

import static io.vedette.tests.process.ContainerHost.quote;
import static io.vedette.tests.process.Installation.bash;

import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.Checkout;
import io.vedette.testkit.TestPackages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Provides the launcher and jars of 0.10, the release from which a rolling upgrade must work. It is
 * built once from this clone's history, in the user's cache directory, unless {@code
 * -Dearlier.release} names a checkout that is already built.
 */
public final class EarlierRelease {
  public static final String VERSION = "0.10.0";

  private static final String COMMIT = "98de612acac6c1cc9220e8c8e4843ee42e9dbc6e";

  /** Another clone may have built the release while this one waited for the lock. */
  private static final String BUILD =
      """
      set -e -o pipefail
      [ ! -f "$0/deploy/target/.built" ] || exit 0
      git -C "$1" archive "$2" | tar -x -C "$0"
      env -u VEDETTE_BUILD VEDETTE_AOT=never "$0/deploy/vedette" --help
      """;

  private EarlierRelease() {}

  public static Launcher launcher() {
    String built = System.getProperty("earlier.release");
    return Launcher.of(built == null ? build() : Path.of(built).toAbsolutePath());
  }

  /** Packages the release without startup caches, and returns the tarball in the directory. */
  public static Path tarball(Path directory) {
    bash(
        "VEDETTE_BUILD=never VEDETTE_AOT=never %s package %s",
        quote(launcher().home().resolve("deploy/vedette")), quote(directory));
    return new TestPackages(directory).tarball();
  }

  private static Path build() {
    Path home = RealTools.cacheDirectory("releases").resolve(COMMIT);
    if (!Files.exists(home.resolve("deploy/target/.built"))) {
      Path checkout = Checkout.root();
      List<String> findCommit = List.of("git", "-C", checkout.toString(), "cat-file", "-e", COMMIT);
      RealTools.skipUnless(
          RealTools.run(findCommit).status() == 0,
          "this clone lacks commit " + COMMIT + " of the earlier release: git fetch --unshallow");
      bash(
          "mkdir -p %1$s && flock %1$s.lock bash -c %2$s %1$s %3$s %4$s",
          quote(home), quote(BUILD), quote(checkout), COMMIT);
    }
    return home;
  }
}
