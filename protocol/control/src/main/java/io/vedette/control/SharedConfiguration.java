package io.vedette.control;

import io.vedette.control.wire.PeerQueries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The configuration file of a process, as sent to a host that is about to join. That host uses it
 * as the template for its own process of the same role.
 *
 * @param host the host name or address at which others reach the process
 * @param directory the directory that contains the file
 * @param lines the lines of the file, unchanged
 */
public record SharedConfiguration(String host, Path directory, List<String> lines) {
  /** The subject of the query. */
  public static final String SUBJECT = "configuration";

  /** Serves the file's current content to joining hosts, which must know the cluster secret. */
  public static void registerQuery(PeerQueries queries, String host, Optional<Path> file) {
    queries.registerConfidentialHandler(
        SUBJECT,
        () -> {
          if (file.isEmpty()) {
            return CompletableFuture.failedFuture(
                new IllegalStateException("this process has no configuration file"));
          }
          try {
            Path path = file.get().toAbsolutePath().normalize();
            return CompletableFuture.completedFuture(
                host + "\n" + path.getParent() + "\n" + Files.readString(path));
          } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
          }
        });
  }

  /** Parses the reply to the query. */
  public static SharedConfiguration parse(String answer) {
    List<String> lines = answer.lines().toList();
    return new SharedConfiguration(
        lines.get(0), Path.of(lines.get(1)), lines.subList(2, lines.size()));
  }
}
