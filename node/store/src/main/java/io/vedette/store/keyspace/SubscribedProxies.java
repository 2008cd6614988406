package io.vedette.store.keyspace;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Decimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Lists the proxy event loops that had Pub/Sub subscriptions when a master was fenced, so that its
 * successor can wait for them. The list travels in the replication stream as {@code REPLCONF capa},
 * which Redis and earlier releases ignore.
 */
public final class SubscribedProxies {
  private static final String PREFIX = "vedette-subscribers:";
  private static final byte[] HEAD = PREFIX.getBytes(StandardCharsets.US_ASCII);
  private static final String SEPARATOR = ",";
  private static final int VALUE = 2;

  private long fenceEpoch;
  private List<String> loopIds = List.of();

  /** Returns the entry for the replication stream. */
  public static byte[] encode(long fenceEpoch, List<String> loopIds) {
    String value = PREFIX + fenceEpoch + SEPARATOR + String.join(SEPARATOR, loopIds);
    return CommandText.of("REPLCONF", "capa", value);
  }

  /** Applies a {@code REPLCONF} if it contains such a list. */
  public void apply(CommandBatch batch, int command) {
    if (batch.argumentCount(command) != VALUE + 1 || batch.length(command, VALUE) <= HEAD.length) {
      return;
    }
    int from = batch.offset(command, VALUE);
    if (Arrays.equals(HEAD, 0, HEAD.length, batch.bytes(), from, from + HEAD.length)) {
      byte[] value = batch.copy(command, VALUE, Integer.MAX_VALUE);
      List<String> fields = List.of(new String(value, StandardCharsets.US_ASCII).split(SEPARATOR));
      fenceEpoch = Decimal.parse(value, HEAD.length, fields.getFirst().length() - HEAD.length);
      loopIds = fields.subList(1, fields.size());
    }
  }

  /**
   * Returns the event loop IDs if their fence is newer than this epoch; otherwise an empty list.
   */
  public List<String> after(long epoch) {
    return fenceEpoch > epoch ? loopIds : List.of();
  }
}
