package io.vedette.node.subsystem.replication.common;

import io.vedette.protocol.resp.CommandText;
import java.util.Locale;
import java.util.Optional;

/**
 * Describes how a copy persists its data. A replica sends it to its master as a {@code capa} option
 * behind an acknowledgement, where Redis and older releases ignore it.
 *
 * @param savedOffset the offset that the last snapshot covers; -1 if there is none, and in mode AOF
 * @param isFailing whether the last write to the disk failed
 */
public record PersistenceReport(Mode mode, long savedOffset, boolean isFailing) {
  /** The files that a copy relies on after a crash. */
  public enum Mode {
    OFF,
    SNAPSHOT,
    AOF
  }

  private static final String PREFIX = "vedette-disk:";

  /** Encodes {@code REPLCONF ACK} with this report; a negative fsynced offset is left out. */
  public byte[] acknowledgement(long appliedOffset, long fsyncedOffset) {
    String applied = Long.toString(appliedOffset);
    return fsyncedOffset < 0
        ? CommandText.of("REPLCONF", "ACK", applied, "capa", text())
        : CommandText.of(
            "REPLCONF", "ACK", applied, "FACK", Long.toString(fsyncedOffset), "capa", text());
  }

  private String text() {
    String status = isFailing ? "failing" : "ok";
    return PREFIX + mode.name().toLowerCase(Locale.ROOT) + ":" + savedOffset + ":" + status;
  }

  /** Parses an option's value and ignores further fields; empty if it is not a valid report. */
  public static Optional<PersistenceReport> parse(String text) {
    if (!text.startsWith(PREFIX)) {
      return Optional.empty();
    }
    String[] fields = text.substring(PREFIX.length()).split(":");
    if (fields.length < 3) {
      return Optional.empty();
    }
    try {
      Mode mode = Mode.valueOf(fields[0].toUpperCase(Locale.ROOT));
      return Optional.of(
          new PersistenceReport(mode, Long.parseLong(fields[1]), !fields[2].equals("ok")));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
