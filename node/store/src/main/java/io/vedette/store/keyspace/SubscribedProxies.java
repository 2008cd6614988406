package io.vedette.store.keyspace;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Decimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Names the proxies that had Pub/Sub subscriptions when a master was fenced, so that its successor
 * can wait for them. The list travels in the replication stream as {@code REPLCONF capa}, which
 * Redis and earlier releases ignore.
 */
public final class SubscribedProxies {
  private static final String PREFIX = "vedette-subscribers:";
  private static final byte[] HEAD = PREFIX.getBytes(StandardCharsets.US_ASCII);
  private static final String SEPARATOR = "\n";
  private static final int VALUE = 2;

  private long fenceEpoch;
  private List<String> names = List.of();

  /**
   * Returns the entry for the replication stream.
   *
   * @param names the proxy of each subscribed connection
   */
  public static byte[] encode(long fenceEpoch, List<String> names) {
    String value = PREFIX + fenceEpoch + SEPARATOR + String.join(SEPARATOR, names);
    return CommandText.ofUtf8("REPLCONF", "capa", value);
  }

  /** Applies a {@code REPLCONF} if it contains such a list. */
  public void apply(CommandBatch batch, int command) {
    if (batch.argumentCount(command) != VALUE + 1 || batch.length(command, VALUE) <= HEAD.length) {
      return;
    }
    int from = batch.offset(command, VALUE);
    if (Arrays.equals(HEAD, 0, HEAD.length, batch.bytes(), from, from + HEAD.length)) {
      byte[] value = batch.copy(command, VALUE, Integer.MAX_VALUE);
      List<String> fields = List.of(new String(value, StandardCharsets.UTF_8).split(SEPARATOR));
      fenceEpoch = Decimal.parse(value, HEAD.length, fields.getFirst().length() - HEAD.length);
      names = fields.subList(1, fields.size());
    }
  }

  /** Returns the names for a fence that is newer than the epoch, or an empty list. */
  public List<String> after(long epoch) {
    return fenceEpoch > epoch ? names : List.of();
  }
}
