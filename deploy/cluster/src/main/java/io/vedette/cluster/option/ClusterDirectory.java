package io.vedette.cluster.option;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --dir} option: the directory of a local cluster. */
public final class ClusterDirectory {
  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Directory of the local cluster. Default:%n.vedette/default in a checkout,%n"
              + "else ~/.local/state/vedette/default")
  private Path dir;

  public LocalCluster cluster() {
    return cluster(dir);
  }

  /**
   * Returns the cluster in a directory.
   *
   * @param dir null for the default directory
   */
  public static LocalCluster cluster(Path dir) {
    return new LocalCluster(dir != null ? dir : standard(), Launcher.ofCheckout());
  }

  public boolean isNamed() {
    return dir != null;
  }

  private static Path standard() {
    Path home = Launcher.checkout();
    // An upgrade may replace a package's whole directory, so data is not stored there.
    if (Files.isWritable(home) && !Launcher.isPackage(home)) {
      return home.resolve(".vedette/default");
    }
    String state = System.getenv().getOrDefault("XDG_STATE_HOME", "");
    // Prefer $HOME, as shells do. The JVM takes user.home from /etc/passwd.
    String user = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    if (state.isEmpty() && !Path.of(user).isAbsolute()) {
      throw new ClusterException("cannot find a home directory; use --dir or set HOME");
    }
    Path base = state.isEmpty() ? Path.of(user, ".local", "state") : Path.of(state);
    return base.resolve("vedette/default");
  }
}
