package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.transaction.Operation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Operations of a commit that are not commands. They are encoded as effects with names that are in
 * no command table.
 */
public final class CommitAnnotations {
  private static final String TIME = "@time";
  private static final String EVENT = "@event";
  private static final byte[] NOTIFY = RespArrayBuilder.bytes("@notify");

  private CommitAnnotations() {}

  /** Returns the operation that sets the Unix time for all later operations of the commit. */
  public static Operation time(long timeMs) {
    return new Operation(true, 0, new RespArrayBuilder().add(TIME).add(timeMs).toBytes());
  }

  /** Returns the operation that publishes a keyspace event on the key's own shard. */
  static Operation event(String event, int database, byte[] key, List<byte[]> subkeys) {
    RespArrayBuilder words = new RespArrayBuilder().add(EVENT).add(event).add(key);
    subkeys.forEach(words::add);
    return new Operation(true, database, words.toBytes());
  }

  /** Marks an effect whose keyspace events the participant publishes as it applies the effect. */
  static byte[] withOwnEvents(byte[] effect) {
    byte[] mark = new RespArrayBuilder().add(NOTIFY).toBytes();
    return ByteBuffer.allocate(effect.length + mark.length).put(effect).put(mark).array();
  }

  /** Whether an effect was marked by {@link #withOwnEvents}. */
  public static boolean hasOwnEvents(CommandBatch effect) {
    return effect.size() == 2 && Arrays.equals(effect.copy(1, 0, Integer.MAX_VALUE), NOTIFY);
  }

  /** Whether an operation only publishes a key miss, which a read may do. */
  public static boolean isKeyMiss(Operation operation) {
    RespArrayBuilder.Reader words = RespArrayBuilder.Reader.of(operation.commands());
    return words.text().equals(EVENT) && words.text().equals("keymiss");
  }

  /** Performs an operation if it is an annotation, and returns whether it is one. */
  public static boolean tryPerform(
      Operation operation, CommandBatch parsed, ShardCopyContext copy) {

    if (!operation.isEffect() || parsed.size() == 0 || parsed.bytes()[parsed.offset(0, 0)] != '@') {
      return false;
    }
    RespArrayBuilder.Reader words = RespArrayBuilder.Reader.of(operation.commands());
    switch (words.text()) {
      case TIME -> copy.keyspace().advanceTo(words.number());
      case EVENT -> {
        String event = words.text();
        byte[] key = words.word();
        List<byte[]> subkeys = new ArrayList<>();
        while (words.hasNextElement()) {
          subkeys.add(words.word());
        }
        copy.events().publish(event, operation.database(), key, subkeys);
      }
      default -> {
        // Ignore an unknown annotation, which comes from a later release.
      }
    }
    return true;
  }
}
