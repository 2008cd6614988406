package io.vedette.node.subsystem.replication.master;

import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Parses the input of a replica after its PSYNC: {@code REPLCONF ACK offset [FACK offset] [capa
 * report]}. As in Redis, newlines, GETACK and a repeated SYNC or PSYNC are ignored. Any other
 * command is an error, because its reply would corrupt the replication stream.
 */
final class ReplicaInput {
  /** Bounds the memory of an incomplete command, and leaves room for options of later releases. */
  private static final RespLimits LIMITS = new RespLimits(1024, 64);

  private static final int MAX_KEPT_BYTES = 4096;
  private static final int MAX_SHOWN_BYTES = 32;

  private final long sessionId;
  private final RequestParser parser = new RequestParser();
  private CommandBatch batch = new CommandBatch();
  private CommandBatch spare = new CommandBatch();

  ReplicaInput(long sessionId) {
    this.sessionId = sessionId;
  }

  /** Returns the acknowledgments that these bytes complete, merged into one, or null if none. */
  ReplicaAck parse(byte[] bytes) throws ProtocolException {
    batch.append(bytes, 0, bytes.length);
    try {
      parser.parse(batch, LIMITS);
    } catch (ProtocolException _) {
      throw new ProtocolException("it sent a malformed or oversized command");
    }
    ReplicaAck ack = null;
    for (int i = 0; i < batch.size(); i++) {
      boolean isReplconf = is(i, 0, "replconf") && batch.argumentCount(i) % 2 == 1;
      if (isReplconf && is(i, 1, "ack")) {
        ack = isNumber(i, 2) ? merge(ack, i) : ack;
      } else if (!(isReplconf && is(i, 1, "getack") || is(i, 0, "psync") || is(i, 0, "sync"))) {
        String name = text(i, 0, MAX_SHOWN_BYTES).replaceAll("[^!-~]", "?");
        throw new ProtocolException("it sent the command '" + name + "' on its replication link");
      }
    }
    CommandBatch parsed = batch;
    if (parsed.hasPartial()) {
      parsed.movePartialTo(spare);
      batch = spare;
      spare = parsed;
    }
    parsed.clear(MAX_KEPT_BYTES);
    return ack;
  }

  private ReplicaAck merge(ReplicaAck earlier, int command) {
    long offset = Math.max(number(command, 2), earlier == null ? 0 : earlier.offset());
    long fsyncedOffset = ReplicaProgress.UNKNOWN;
    Optional<PersistenceReport> report = earlier == null ? Optional.empty() : earlier.persistence();
    for (int i = 3; i < batch.argumentCount(command); i += 2) {
      if (is(command, i, "fack") && isNumber(command, i + 1)) {
        fsyncedOffset = number(command, i + 1);
      } else if (is(command, i, "capa")) {
        Optional<PersistenceReport> newer =
            PersistenceReport.parse(text(command, i + 1, LIMITS.maxBulkBytes()));
        report = newer.isPresent() ? newer : report;
      }
    }
    return new ReplicaAck(sessionId, offset, fsyncedOffset, report);
  }

  /** Compares an argument with a word of lower-case letters, ignoring case. */
  private boolean is(int command, int argument, String word) {
    if (argument >= batch.argumentCount(command)
        || batch.length(command, argument) != word.length()) {
      return false;
    }
    int from = batch.offset(command, argument);
    for (int i = 0; i < word.length(); i++) {
      if ((batch.bytes()[from + i] | 0x20) != word.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private boolean isNumber(int command, int argument) {
    return Decimal.isLong(
        batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  private long number(int command, int argument) {
    return Decimal.parse(
        batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  private String text(int command, int argument, int maxBytes) {
    return new String(batch.copy(command, argument, maxBytes), StandardCharsets.US_ASCII);
  }
}
