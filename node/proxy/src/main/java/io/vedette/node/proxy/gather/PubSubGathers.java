package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;
import static io.vedette.node.proxy.upstream.codec.ReplyBytes.numberOf;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.channel.ChannelName;
import java.util.LinkedHashSet;
import java.util.Set;

/** Merges the shards' replies to PUBSUB. */
final class PubSubGathers {
  private PubSubGathers() {}

  /** The union of the shards' channel names: CHANNELS, SHARDCHANNELS. */
  static final class Union extends Gather {
    private final Set<ChannelName> names = new LinkedHashSet<>();

    Union(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      int at = afterLine(bytes, from);
      while (at < to) {
        int length = (int) numberOf(bytes, at);
        int start = afterLine(bytes, at);
        names.add(ChannelName.of(bytes, start, length));
        at = start + length + 2;
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      out.array(names.size());
      names.forEach(name -> out.bulk(name.bytes()));
    }
  }

  /** Takes each channel's count from the shard that owns it: NUMSUB, SHARDNUMSUB. */
  static final class CountsByOwner extends Gather {
    private final int[] shardResolver;
    private final byte[][] names;
    private final long[] counts;

    /**
     * @param shardResolver the shard index of each channel
     * @param names the channel names
     */
    CountsByOwner(
        ProxyCore core, PendingCommand place, int parts, int[] shardResolver, byte[][] names) {
      super(core, place, parts);
      this.shardResolver = shardResolver;
      this.names = names;
      this.counts = new long[shardResolver.length];
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      int at = afterLine(bytes, from);
      for (int i = 0; i < shardResolver.length; i++) {
        int count = afterLine(bytes, at) + (int) numberOf(bytes, at) + 2;
        if (shardResolver[i] == index) {
          counts[i] = numberOf(bytes, count);
        }
        at = afterLine(bytes, count);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      out.array(2 * shardResolver.length);
      for (int i = 0; i < shardResolver.length; i++) {
        out.bulk(names[i]);
        out.integer(counts[i]);
      }
    }
  }
}
