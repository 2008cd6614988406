package io.vedette.control;

import io.vedette.control.wire.PeerQueries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A process's configuration file, as it is told to a host that is about to join: its process of the
 * same kind shall be like this one.
 *
 * @param host under which others reach the process
 * @param directory of the file
 * @param lines as they stand in it
 */
public record SharedConfiguration(String host, Path directory, List<String> lines) {
  /** What members are asked for. */
  public static final String SUBJECT = "configuration";

  /** Tells members' guests, who know the secret, what the file holds when they ask. */
  public static void offer(PeerQueries questions, String host, Optional<Path> file) {
    questions.answerGuests(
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

  /** Reads the answer. */
  public static SharedConfiguration parse(String answer) {
    List<String> lines = answer.lines().toList();
    return new SharedConfiguration(
        lines.get(0), Path.of(lines.get(1)), lines.subList(2, lines.size()));
  }
}
