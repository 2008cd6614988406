package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One unit of work in a cross-shard transaction: a client's command, or the portion of it for one
 * key or shard.
 *
 * @param command the position of the client's command in the transaction
 * @param index the position of this step's command in {@code batch}
 * @param keys the keys that it names
 * @param shard the shard that can execute it alone; null if the coordinator must
 */
record TransactionStep(
    int command,
    int database,
    CommandSpec spec,
    CommandBatch batch,
    int index,
    List<String> keys,
    String shard) {

  /** Returns whether the reply may contain stored values, and so have any size. */
  boolean mayReturnValues() {
    return switch (spec.name()) {
      case "incr", "incrby", "decr", "decrby", "hincrby", "zincrby" -> false;
      case "xclaim", "xautoclaim" -> true;
      case "set" ->
          IntStream.range(3, batch.argumentCount(index))
              .anyMatch(
                  i ->
                      RespArrayBuilder.text(batch.copy(index, i, Integer.MAX_VALUE))
                          .equalsIgnoreCase("get"));
      default -> spec.keySpecs().stream().anyMatch(keys -> keys.flags().contains("access"));
    };
  }

  /** Whether the step moves one element, which needs only the type of its destination. */
  boolean isElementMove() {
    return switch (spec.name()) {
      case "lmove", "blmove", "rpoplpush", "brpoplpush", "smove" -> true;
      default -> false;
    };
  }

  /** Returns the step as RESP. */
  byte[] encode() {
    RespArrayBuilder words = new RespArrayBuilder();
    for (int i = 0; i < batch.argumentCount(index); i++) {
      words.add(batch.copy(index, i, Integer.MAX_VALUE));
    }
    return words.toBytes();
  }
}
