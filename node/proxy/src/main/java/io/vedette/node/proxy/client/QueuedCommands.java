package io.vedette.node.proxy.client;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the commands between MULTI and EXEC as RESP. Each has its own array until they are joined,
 * because a growing array would need up to three times their size.
 */
final class QueuedCommands {

  private static final byte[] MULTI = CommandText.of("MULTI");
  private static final byte[] EXEC = CommandText.of("EXEC");

  /** The header and padding of an array, and the reference to it. */
  private static final int ARRAY_OVERHEAD_BYTES = 32;

  private List<byte[]> parts = new ArrayList<>();
  private int bytes;

  long memoryBytes() {
    return bytes + overheadBytes();
  }

  long overheadBytes() {
    return (long) ARRAY_OVERHEAD_BYTES * parts.size();
  }

  void add(CommandBatch batch, int command) {
    parts.add(CommandText.of(batch, command));
    bytes += parts.getLast().length;
  }

  /** Returns the commands in one array, which this queue keeps instead of their own. */
  byte[] join() {
    if (parts.size() != 1) {
      ByteBuffer all = ByteBuffer.allocate(bytes);
      parts.forEach(all::put);
      parts = new ArrayList<>(List.of(all.array()));
    }
    return parts.getFirst();
  }

  /** Removes the commands, and returns them between MULTI and EXEC. */
  byte[] takeBlock() {
    ByteBuffer block = ByteBuffer.allocate(MULTI.length + bytes + EXEC.length).put(MULTI);
    parts.forEach(block::put);
    clear();
    return block.put(EXEC).array();
  }

  void clear() {
    parts = new ArrayList<>();
    bytes = 0;
  }
}
