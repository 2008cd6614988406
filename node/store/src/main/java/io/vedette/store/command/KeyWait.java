package io.vedette.store.command;

import io.vedette.store.keyspace.value.ValueType;
import java.util.List;

/**
 * Describes what a blocked command waits for: that one of its keys holds a value of a given type.
 * The command is then executed again. It either replies or blocks again, keeping its place in the
 * queue.
 *
 * @param type the type of value that the command can use
 * @param firstKey the argument index of the first key
 * @param keys the number of consecutive arguments that are keys
 * @param timeoutMs the timeout, after which the reply is a null array; 0 for none
 * @param unblockOnNoKey whether to execute the command also when a key is deleted or changes its
 *     type
 * @param isPolled whether to execute it periodically too, because time alone can make it succeed
 * @param words the command to execute instead of the original, with the keys in the same positions;
 *     null for the original
 */
public record KeyWait(
    ValueType type,
    int firstKey,
    int keys,
    long timeoutMs,
    boolean unblockOnNoKey,
    boolean isPolled,
    List<byte[]> words) {

  /** Creates a wait that ends when one of the keys holds a value of the type. */
  public KeyWait(ValueType type, int firstKey, int keys, long timeoutMs) {
    this(type, firstKey, keys, timeoutMs, false, false, null);
  }
}
