package io.vedette.node.subsystem.reads;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.reads.KeyBuckets;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.listener.ChangeListener;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Implements {@link ProxyCommands#AGE}. It records the times of changes only from the first request
 * on, so a database without cross-shard reads pays nothing. Confined to the shard's thread.
 */
public final class ChangeAges implements ChangeListener {
  private static final int BUCKETS_ARGUMENT = 2;

  private final ShardCopyContext copy;

  /**
   * The time of the last change by bucket; null before the first request. The times wrap around
   * after 71 minutes, which can only make a change look newer.
   */
  private int[] changedAtMicros;

  private int anyChangedAtMicros;

  private ChangeAges(ShardCopyContext copy) {
    this.copy = copy;
  }

  public static void register(ShardCopyContext copy) {
    copy.commands().register("vedette|age", new ChangeAges(copy)::reportAge);
  }

  private void reportAge(Execution x) {
    x.requireProxy();
    if (changedAtMicros == null) {
      changedAtMicros = new int[1 << KeyBuckets.BITS];
      onExchange();
      copy.keyspace().listeners().addChangeListener(this);
      x.reply().integer(-1);
      return;
    }
    ByteBuffer buckets =
        ByteBuffer.wrap(x.bytes(), x.offset(BUCKETS_ARGUMENT), x.length(BUCKETS_ARGUMENT));
    int nowMicros = nowMicros();
    long ageMicros =
        buckets.hasRemaining()
            ? Integer.MAX_VALUE
            : Integer.toUnsignedLong(nowMicros - anyChangedAtMicros);
    while (buckets.remaining() >= Character.BYTES) {
      int changedAt = changedAtMicros[buckets.getChar()];
      ageMicros = Math.min(ageMicros, Integer.toUnsignedLong(nowMicros - changedAt));
    }
    x.reply().integer(ageMicros);
  }

  @Override
  public void onChange(int database, byte[] bytes, int offset, int length) {
    anyChangedAtMicros = nowMicros();
    changedAtMicros[KeyBuckets.of(bytes, offset, length)] = anyChangedAtMicros;
  }

  @Override
  public void onExchange() {
    anyChangedAtMicros = nowMicros();
    Arrays.fill(changedAtMicros, anyChangedAtMicros);
  }

  private int nowMicros() {
    return (int) (copy.clock().monotonicNs() / 1_000);
  }
}
