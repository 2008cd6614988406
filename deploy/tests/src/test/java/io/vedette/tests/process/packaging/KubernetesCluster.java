package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.ContainerHost.quote;
import static io.vedette.tests.process.Installation.bash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.cluster.Directories;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.awaitility.core.ConditionFactory;

/**
 * Runs Kubernetes with three nodes in its own namespaces, and runs shell commands in its network.
 * The scripts in the resource directory {@code kubernetes} describe the parts. The cluster stops
 * with this JVM, and leaves its logs in its directory.
 */
final class KubernetesCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Servers.WAIT_TIMEOUT.multipliedBy(5);

  private final Path directory;
  private final Process namespaces;

  /**
   * Starts a cluster without waiting for it.
   *
   * @param images the parent of the directories that {@link #buildImage} has filled
   */
  KubernetesCluster(Path directory, Path images) throws IOException {
    this.directory = directory;
    String command =
        String.format(
            Locale.ROOT,
            "exec unshare --mount-proc --pid --kill-child bash %s %s %s %s %s",
            quote(script("isolate.sh")),
            quote(directory),
            quote(RealTools.cacheDirectory("kubernetes")),
            quote(RealTools.cacheDirectory("containerd")),
            quote(images));
    namespaces =
        new ProcessBuilder("bash", "-c", "umask 022; " + command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("startup.log").toFile())
            .start();
  }

  /** Skips the running test unless this machine can run a cluster. */
  static void requireTools() {
    RealTools.skipUnless(System.getProperty("user.name").equals("root"), "Kubernetes needs root");
    for (String tool : List.of("kubernetes", "containerd")) {
      RealTools.skipUnless(
          Files.isDirectory(RealTools.cacheDirectory(tool).resolve("bin")),
          tool + " is not installed; add --release to install all tools");
    }
    RealTools.fromCache("helm", "helm");
    RealTools.require("ip", "iproute2");
    RealTools.require("openssl", "openssl");
    RealTools.require(RealTools.PYTHON, "python3");
    RealTools.Output trial =
        RealTools.run(List.of("unshare", "--mount-proc", "-pf", "unshare", "-Un", "true"));
    RealTools.skipUnless(trial.status() == 0, "this machine refuses namespaces: " + trial.text());
  }

  /** Builds the image of a release in the directory, and returns the release's chart. */
  static Path buildImage(Path tarball, Path directory) {
    bash("bash %s %s %s", quote(script("image.sh")), quote(tarball), quote(directory));
    return directory.resolve("chart");
  }

  static Path script(String name) {
    return Checkout.resolve("deploy/tests/src/test/resources/kubernetes").resolve(name);
  }

  void awaitNodes() {
    poll().until(() -> Files.exists(file("ready")) || !namespaces.isAlive());
    assertThat(namespaces.isAlive()).as("running; see %s", file("startup.log")).isTrue();
  }

  /** Returns a file in the working directory of the commands. */
  Path file(String name) {
    return directory.resolve(name);
  }

  /** Returns a command line that runs a script with only this cluster's credentials. */
  List<String> command(String script) {
    return List.of(
        "nsenter",
        "--net=" + Path.of("/proc", Long.toString(namespaces.pid()), "root", "mnt/network"),
        "env",
        "--ignore-environment",
        "--chdir=" + directory,
        "HOME=" + file("data/client"),
        "KUBECONFIG=" + file("kubeconfig"),
        String.format(
            Locale.ROOT,
            "PATH=%s/bin:%s:/usr/bin:/bin",
            RealTools.cacheDirectory("kubernetes"),
            RealTools.fromCache("helm", "helm").getParent()),
        "bash",
        "-c",
        script);
  }

  /** Runs a command that may fail. */
  RealTools.Output attempt(String format, Object... values) {
    ExternalProgram.Output output =
        ExternalProgram.run(command(String.format(Locale.ROOT, format, values)), TIMEOUT);
    return new RealTools.Output(output.status(), output.text().strip());
  }

  /** Runs a command that must succeed, and returns its output. */
  String run(String format, Object... values) {
    return attempt(format, values).ofSuccess();
  }

  /** Returns a field of an object, such as {@code .spec.nodeName} of {@code pod/NAME}. */
  String field(String object, String path) {
    return run("kubectl get %s -o 'jsonpath={%s}'", object, path);
  }

  /** Sends SIGKILL to a pod's server, which is not possible from inside its container. */
  void kill(String pod) {
    List<ProcessHandle> servers =
        namespaces.descendants().filter(process -> hasName(process, pod)).toList();
    assertThat(servers).hasSize(1);
    servers.getFirst().destroyForcibly();
  }

  /** {@link ProcessHandle#info} truncates a command line with a long class path. */
  private static boolean hasName(ProcessHandle process, String name) {
    try {
      String arguments = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
      return arguments.contains("\0--name\0" + name + "\0");
    } catch (IOException exited) {
      return false;
    }
  }

  /** Polls rarely, because each attempt starts kubectl. */
  static ConditionFactory poll() {
    return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(2));
  }

  @Override
  public void close() throws IOException {
    try {
      attempt("exec >logs/objects.log; kubectl get pods,pvc -o wide; kubectl get events");
    } finally {
      namespaces.getOutputStream().close();
      namespaces.onExit().join();
      Directories.delete(file("data"));
    }
  }
}
