package io.vedette.node.subsystem.aof;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The position of a cluster member whose AOF was intact when it stopped. A start that finds less in
 * that AOF knows that an operator has truncated it. The record may be outdated, so it says nothing
 * about a snapshot beyond this position. The methods block.
 *
 * @param writtenOffset the end of the last write that was durable in the AOF
 * @param offset the end of the stream, which pings or a master's later writes can have extended
 */
public record AofAtShutdown(long epoch, long writtenOffset, long offset) {
  /** Returns the record beside an AOF's directory; empty if it is missing or torn. */
  public static Optional<AofAtShutdown> read(Path aofDirectory) {
    try {
      return Optional.of(Files.readString(file(aofDirectory)))
          .filter(line -> line.matches("\\d{1,18} \\d{1,18} \\d{1,18}\n"))
          .map(line -> Stream.of(line.strip().split(" ")).mapToLong(Long::parseLong).toArray())
          .map(fields -> new AofAtShutdown(fields[0], fields[1], fields[2]));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  void write(Path aofDirectory) {
    try {
      Files.writeString(file(aofDirectory), epoch + " " + writtenOffset + " " + offset + "\n");
    } catch (IOException _) {
      // Without the record, the next start loads the newer of its files.
    }
  }

  /** Deletes the record once the start has chosen its files. */
  static void delete(Path aofDirectory) {
    try {
      Files.deleteIfExists(file(aofDirectory));
    } catch (IOException _) {
      // An outdated record applies only to a snapshot from before it.
    }
  }

  private static Path file(Path aofDirectory) {
    return aofDirectory.resolveSibling("aof-at-shutdown");
  }
}
