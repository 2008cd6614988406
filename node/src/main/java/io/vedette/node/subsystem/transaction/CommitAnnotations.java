package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.transaction.Operation;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Operations of a commit that are not commands. They are encoded as effects with names that are in
 * no command table, which a participant of an earlier release skips.
 */
final class CommitAnnotations {
  private static final String TIME = "@time";
  private static final String EVENT = "@event";
  private static final byte[] NOTIFY = RespArrayBuilder.bytes("@notify");

  private CommitAnnotations() {}

  /** Returns the operation that sets the Unix time for all later operations of the commit. */
  static Operation time(long timeMs) {
    return new Operation(true, 0, new RespArrayBuilder().add(TIME).add(timeMs).toBytes());
  }

  /** Returns the operation that publishes a keyspace event on the key's own shard. */
  static Operation event(String event, int database, byte[] key) {
    return new Operation(
        true, database, new RespArrayBuilder().add(EVENT).add(event).add(key).toBytes());
  }

  /** Marks an effect whose keyspace events the participant publishes as it applies the effect. */
  static byte[] withOwnEvents(byte[] effect) {
    byte[] mark = new RespArrayBuilder().add(NOTIFY).toBytes();
    return ByteBuffer.allocate(effect.length + mark.length).put(effect).put(mark).array();
  }

  /** Whether an effect was marked by {@link #withOwnEvents}. */
  static boolean hasOwnEvents(CommandBatch effect) {
    return effect.size() == 2 && Arrays.equals(effect.copy(1, 0, Integer.MAX_VALUE), NOTIFY);
  }

  /**
   * Performs an operation if it is an annotation, and returns whether it is one.
   *
   * @param latestMs an upper limit for the time
   */
  static boolean tryPerform(
      Operation operation, CommandBatch parsed, ShardCopyContext copy, long latestMs) {
    if (!operation.isEffect() || parsed.size() == 0 || parsed.bytes()[parsed.offset(0, 0)] != '@') {
      return false;
    }
    RespArrayBuilder.Reader words = RespArrayBuilder.Reader.of(operation.commands());
    switch (words.text()) {
      case TIME -> copy.keyspace().advanceTo(Math.min(words.number(), latestMs));
      case EVENT -> copy.events().publish(words.text(), operation.database(), words.word());
      default -> {
        // Ignore an unknown annotation, which comes from a later release.
      }
    }
    return true;
  }
}
