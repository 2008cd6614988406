package io.vedette.protocol.resp;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Commands that a proxy hands to a coordinator, to be executed atomically.
 *
 * @param commands RESP, without MULTI and EXEC
 * @param isMulti whether the reply is an array of all replies, or that of the only command
 * @param undeclaredKeys keys that scripts among the commands are known to need
 * @param watchedKeys keys that must not have changed since WATCH
 * @param watchToken names the connections that watch those keys
 * @param watchConnections the number of those connections, one for each shard
 * @param mayAnswerEarly whether the result may precede the commit on the participants
 */
public record TransactionRequest(
    byte[] commands,
    boolean isMulti,
    List<String> undeclaredKeys,
    List<String> watchedKeys,
    String watchToken,
    int watchConnections,
    boolean mayAnswerEarly) {

  /**
   * The size of the arguments that carry a request; below the smallest {@code proto-max-bulk-len}.
   */
  private static final int CHUNK_BYTES = 512 * 1024;

  /** Returns the {@code VEDETTE TRANSACT} command. It makes no other copy of the commands. */
  public byte[] toCommand(long waitId) {
    ByteBuffer[] parts = encodeParts();
    int bytes = parts[0].remaining() + parts[1].remaining() + parts[2].remaining();
    int chunks = Math.ceilDiv(bytes, CHUNK_BYTES);
    byte[] name =
        CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.TRANSACT, Long.toString(waitId));
    int nameAt = CommandText.headerLength(3);
    int size = CommandText.headerLength(3 + chunks) + name.length - nameAt + bytes;
    for (int left = bytes; left > 0; left -= CHUNK_BYTES) {
      size += CommandText.headerLength(Math.min(left, CHUNK_BYTES)) + 2;
    }
    byte[] out = new byte[size];
    int at = CommandText.header('*', 3 + chunks, out, 0);
    System.arraycopy(name, nameAt, out, at, name.length - nameAt);
    at += name.length - nameAt;
    for (int left = bytes; left > 0; left -= CHUNK_BYTES) {
      at = CommandText.header('$', Math.min(left, CHUNK_BYTES), out, at);
      int end = at + Math.min(left, CHUNK_BYTES);
      for (ByteBuffer part : parts) {
        int length = Math.min(part.remaining(), end - at);
        part.get(out, at, length);
        at += length;
      }
      at = CommandText.end(out, at);
    }
    return out;
  }

  /** Returns the encoded request as the bytes before the commands, the commands, and the rest. */
  private ByteBuffer[] encodeParts() {
    RespArrayBuilder words = new RespArrayBuilder().add("").add(isMulti).addList(undeclaredKeys);
    words.addList(watchedKeys).add(watchToken).add(watchConnections);
    // The unused flag keeps the position of the last one.
    byte[] rest = words.add(false).add(mayAnswerEarly).toBytes();
    int commandsAt = CommandText.headerLength(words.size());
    byte[] head = Arrays.copyOf(rest, commandsAt + CommandText.headerLength(commands.length));
    CommandText.header('$', commands.length, head, commandsAt);
    return new ByteBuffer[] {
      ByteBuffer.wrap(head),
      ByteBuffer.wrap(commands),
      ByteBuffer.wrap(rest).position(commandsAt + CommandText.headerLength(0))
    };
  }

  /** Throws {@link IllegalArgumentException} if the bytes are malformed. */
  public static TransactionRequest decode(byte[] bytes) {
    RespArrayBuilder.Reader words = RespArrayBuilder.Reader.of(bytes);
    return new TransactionRequest(
        words.word(),
        words.flag(),
        words.list(),
        words.list(),
        words.text(),
        words.integer(),
        secondFlag(words));
  }

  private static boolean secondFlag(RespArrayBuilder.Reader words) {
    words.flag();
    return words.flag();
  }
}
