package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * An installed package, and the way in which a user runs it: without privileges, a JDK, Maven or
 * JVM options.
 *
 * @param launcher the command that takes the arguments of {@code vedette}
 * @param userHome the user's home and working directory, as the test sees it
 */
public record Installation(List<String> launcher, Path userHome) {
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  /** The user and the home directory that the Containerfile sets. */
  private static final String IMAGE_USER = "6379:6379";

  private static final String IMAGE_HOME = "/var/lib/vedette";

  /**
   * Runs an unpacked launcher as {@code nobody}, or as the current user if that is not root.
   *
   * @param directory a new directory for the user's files
   */
  public static Installation of(Path launcher, Path directory) {
    bash(
        "mkdir -p '%1$s'/{user,bin} && cd '%1$s' && ln -s /usr/bin/* bin/ && rm -f bin/{java*,mvn*}"
            + " && if [ $(id -u) = 0 ]; then chown nobody user; fi",
        directory);
    Path home = directory.resolve("user");
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
    command.addAll(environment(directory.resolve("bin").toString(), home.toString()));
    command.add(launcher.toString());
    return new Installation(command, home);
  }

  /**
   * Builds the image's file system with the Containerfile's own commands and this machine as the
   * base, and runs the entry point in it with {@code chroot}. Skips the test without the privileges
   * for that.
   *
   * @param directory a new directory for the file system
   */
  public static Installation ofImage(Path tarball, Path directory) throws IOException {
    RealTools.skipUnless(
        IS_ROOT && RealTools.run(List.of("unshare", "--mount", "true")).status() == 0,
        "the image needs a mount namespace");
    bash("mkdir -p '%1$s/opt' && tar -xzf '%2$s' -C '%1$s/opt'", directory, tarball);
    Path root = directory.resolve("image");
    Path containerfile = Path.of(bash("echo '%s'/opt/*/share/image/Containerfile", directory));
    bash(
        "%s",
        instruction(containerfile, "RUN")
            .replace(" /image;", " " + root + ";")
            .replace(" /opt/vedette-*", " " + directory + "/opt/vedette-*"));
    // A container engine provides /dev. With a read-only root, /tmp is not writable.
    bash("cd '%s' && mkdir dev && chmod 555 tmp", root);
    String enter =
        "mount --rbind /dev \"$0/dev\" && mount --rbind /proc \"$0/proc\""
            + " && exec chroot --userspec="
            + IMAGE_USER
            + " \"$0\" \"$@\"";
    List<String> command =
        new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", enter, root.toString()));
    command.addAll(environment("/usr/local/bin:/usr/bin:/bin", IMAGE_HOME));
    command.add(
        instruction(root.resolve("opt/vedette/share/image/Containerfile"), "ENTRYPOINT")
            .replaceAll("[\\[\\]\"]", ""));
    return new Installation(command, Path.of(root + IMAGE_HOME));
  }

  /** Returns the arguments of a Containerfile's first instruction with this name. */
  private static String instruction(Path containerfile, String name) throws IOException {
    return Files.readAllLines(containerfile).stream()
        .filter(line -> !line.strip().startsWith("#"))
        .collect(Collectors.joining("\n"))
        .replace("\\\n", "")
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> line.substring(name.length() + 1))
        .findFirst()
        .orElseThrow();
  }

  /** Only the port range is inherited, so that other tests keep their ports. */
  private static List<String> environment(String path, String home) {
    List<String> command =
        new ArrayList<>(List.of("env", "-i", "-C", home, "PATH=" + path, "HOME=" + home));
    String ports = System.getenv("VEDETTE_PORTS");
    if (ports != null) {
      command.add("VEDETTE_PORTS=" + ports);
    }
    return command;
  }

  /** Returns this installation with options for every JVM. */
  public Installation withJvmOptions(String options) {
    List<String> command = new ArrayList<>(launcher);
    command.add(command.size() - 1, "VEDETTE_JVM_OPTS=" + options);
    return new Installation(command, userHome);
  }

  /** Runs {@code vedette ARGUMENTS...} until it exits. */
  public RealTools.Output run(String... arguments) {
    return RealTools.run(command(arguments));
  }

  /** Starts {@code vedette ARGUMENTS...} with its output in a file. */
  public Process start(Path log, String... arguments) throws IOException {
    return new ProcessBuilder(command(arguments))
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  private List<String> command(String... arguments) {
    List<String> command = new ArrayList<>(launcher);
    command.addAll(List.of(arguments));
    return command;
  }

  /** Runs a shell command that must succeed. The timeout allows for building a base image. */
  public static String bash(String format, Object... values) {
    List<String> command = List.of("bash", "-c", String.format(Locale.ROOT, format, values));
    ExternalProgram.Output output = ExternalProgram.run(command, WAIT_TIMEOUT.multipliedBy(5));
    assertThat(output.status()).as(output.text()).isZero();
    return output.text().strip();
  }
}
