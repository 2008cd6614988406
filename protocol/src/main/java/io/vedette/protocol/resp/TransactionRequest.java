package io.vedette.protocol.resp;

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

  public byte[] encode() {
    RespArrayBuilder words =
        new RespArrayBuilder().add(commands).add(isMulti).addList(undeclaredKeys);
    words.addList(watchedKeys).add(watchToken).add(watchConnections);
    // A master at feature level 1 reads one more flag, which it does not use.
    return words.add(false).add(mayAnswerEarly).toBytes();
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
