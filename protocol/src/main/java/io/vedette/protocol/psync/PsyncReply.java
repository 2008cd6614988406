package io.vedette.protocol.psync;

/** A master's reply to {@code PSYNC}. */
public sealed interface PsyncReply {
  int REPLICATION_ID_LENGTH = 40;

  /** A snapshot follows that ends at {@code offsetBytes} of the history {@code replicationId}. */
  record FullResync(String replicationId, long offsetBytes) implements PsyncReply {}

  /**
   * A partial resync from the requested offset.
   *
   * @param replicationId the new replication id; null if the master predates PSYNC2
   */
  record Continue(String replicationId) implements PsyncReply {}

  /** The master is temporarily unavailable, and the replica should retry. */
  record NotNow(String reason) implements PsyncReply {}

  /** The master does not support PSYNC, so the replica must use {@code SYNC}. */
  record NotSupported(String reason) implements PsyncReply {}

  /** A reply that violates the protocol. */
  record Malformed(String reason) implements PsyncReply {}

  static PsyncReply parse(String line) {
    String[] words = line.split(" ");
    return switch (words[0]) {
      case "+FULLRESYNC" -> fullResync(line, words);
      case "+CONTINUE" -> continuation(line, words);
      case "-NOMASTERLINK", "-LOADING", "-STALEEPOCH" -> new NotNow(line);
      default -> line.startsWith("-") ? new NotSupported(line) : malformed(line);
    };
  }

  private static PsyncReply fullResync(String line, String[] words) {
    if (words.length < 3 || words[1].length() != REPLICATION_ID_LENGTH) {
      return malformed(line);
    }
    try {
      long offset = Long.parseLong(words[2]);
      return offset < 0 ? malformed(line) : new FullResync(words[1], offset);
    } catch (NumberFormatException _) {
      return malformed(line);
    }
  }

  private static PsyncReply continuation(String line, String[] words) {
    if (words.length == 1) {
      return new Continue(null);
    }
    return words[1].length() == REPLICATION_ID_LENGTH ? new Continue(words[1]) : malformed(line);
  }

  private static PsyncReply malformed(String line) {
    return new Malformed("Unexpected reply to PSYNC from master: " + line);
  }

  static String fullResyncLine(String replicationId, long offsetBytes) {
    return "+FULLRESYNC " + replicationId + " " + offsetBytes + "\r\n";
  }

  /** Encodes {@code +CONTINUE}. The id is null for replicas without PSYNC2. */
  static String continueLine(String replicationIdOrNull) {
    return replicationIdOrNull == null
        ? "+CONTINUE\r\n"
        : "+CONTINUE " + replicationIdOrNull + "\r\n";
  }
}
