package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.ContainerHost.quote;

import io.vedette.tests.process.RealTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Appends numbers to the list {@code writes} through the Kubernetes Service {@code vedette}. */
final class ServiceWriter implements AutoCloseable {
  private static final int MIN_WRITES = 20;

  private final Path output;
  private final Process process;

  /** A number that the database has acknowledged, and the time of the reply. */
  record Write(String number, long millis) {}

  /**
   * Starts the client.
   *
   * @param arguments the password and, for TLS, a CA file
   */
  ServiceWriter(KubernetesCluster kubernetes, String arguments) throws IOException {
    String script =
        String.format(
            Locale.ROOT,
            "exec %s %s %s %s",
            RealTools.PYTHON,
            quote(KubernetesCluster.script("writer.py")),
            kubernetes.field("service/vedette", ".spec.clusterIP"),
            arguments);
    output = kubernetes.file("acknowledged.log");
    process =
        new ProcessBuilder(kubernetes.command(script))
            .redirectOutput(output.toFile())
            .redirectError(kubernetes.file("write-errors.log").toFile())
            .start();
  }

  /** Waits for further writes, and returns all acknowledged writes since the start. */
  List<Write> awaitWrites() throws IOException {
    int expected = acknowledged().size() + MIN_WRITES;
    return KubernetesCluster.poll().until(this::acknowledged, writes -> writes.size() >= expected);
  }

  private List<Write> acknowledged() throws IOException {
    String text = Files.readString(output);
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .map(line -> line.split(" "))
        .map(words -> new Write(words[0], Long.parseLong(words[1])))
        .toList();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
