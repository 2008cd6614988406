package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;
import static io.vedette.node.proxy.upstream.codec.ReplyBytes.numberOf;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import java.util.Arrays;
import java.util.function.LongBinaryOperator;

/** General-purpose {@link Gather} implementations, such as sums and concatenations. */
final class Gathers {
  private Gathers() {}

  /** Sums the shards' integers: DEL, UNLINK, EXISTS, TOUCH, DBSIZE, SLOWLOG LEN and others. */
  static final class Sum extends Gather {
    private long sum;

    Sum(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      sum += numberOf(bytes, from);
    }

    @Override
    void finish(ReplyBuffer out) {
      out.integer(sum);
    }
  }

  /**
   * Selects one of the shards' integers: the lowest for LASTSAVE, and the highest for PUBSUB
   * NUMPAT, because each pattern is subscribed on every shard.
   */
  static final class Extreme extends Gather {
    private final LongBinaryOperator select;
    private boolean hasValue;
    private long value;

    Extreme(ProxyCore core, PendingCommand place, int parts, LongBinaryOperator select) {
      super(core, place, parts);
      this.select = select;
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      long next = numberOf(bytes, from);
      value = hasValue ? select.applyAsLong(value, next) : next;
      hasValue = true;
    }

    @Override
    void finish(ReplyBuffer out) {
      out.integer(value);
    }
  }

  /** Returns one of the shards' identical replies, such as OK or a script's digest. */
  static final class Any extends Gather {
    private byte[] reply;

    Any(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      reply = Arrays.copyOfRange(bytes, from, to);
    }

    @Override
    void finish(ReplyBuffer out) {
      out.raw(reply);
    }
  }

  /** Concatenates the shards' arrays, in no particular order: KEYS. */
  static final class Concatenation extends Gather {
    private final ReplyBuffer elements = new ReplyBuffer();
    private int count;

    Concatenation(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      count += (int) Math.max(0, numberOf(bytes, from));
      int start = afterLine(bytes, from);
      elements.raw(bytes, start, to - start);
    }

    @Override
    void finish(ReplyBuffer out) {
      out.array(count);
      out.raw(elements.bytes(), 0, elements.size());
    }
  }

  /** Returns one element per key, in argument order: MGET. */
  static final class Interleaving extends Gather {
    private final int[] partOfKey;
    private final byte[][] replies;

    /**
     * @param partOfKey for each key, the index of the subrequest whose reply holds its element
     */
    Interleaving(ProxyCore core, PendingCommand place, int parts, int[] partOfKey) {
      super(core, place, parts);
      this.partOfKey = partOfKey;
      this.replies = new byte[parts][];
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      replies[index] = Arrays.copyOfRange(bytes, afterLine(bytes, from), to);
    }

    @Override
    void finish(ReplyBuffer out) {
      out.array(partOfKey.length);
      int[] at = new int[replies.length];
      ReplyScanner scanner = new ReplyScanner();
      try {
        for (int part : partOfKey) {
          byte[] reply = replies[part];
          int end = scanner.scan(reply, at[part], reply.length);
          if (end < 0) {
            throw new ProtocolException("a shard's reply has too few elements");
          }
          out.raw(reply, at[part], end - at[part]);
          at[part] = end;
        }
      } catch (ProtocolException e) {
        out.clear();
        out.error("ERR " + e.getMessage());
      }
    }
  }

  /** Returns a key from one of the shards, if any has one: RANDOMKEY. */
  static final class Choice extends Gather {
    private final int preferred;
    private byte[] chosen;

    /**
     * @param preferred the subrequest whose reply is used, unless its shard is empty
     */
    Choice(ProxyCore core, PendingCommand place, int parts, int preferred) {
      super(core, place, parts);
      this.preferred = preferred;
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      boolean isNull = bytes[from] == '_' || bytes[from] == '$' && bytes[from + 1] == '-';
      if (!isNull && (chosen == null || index == preferred)) {
        chosen = Arrays.copyOfRange(bytes, from, to);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      if (chosen == null) {
        out.nullBulk();
      } else {
        out.raw(chosen);
      }
    }
  }

  /** The minimum of the shards' replica counts: WAIT. */
  static final class Least extends Gather {
    private final long wanted;
    private final ShardState[] asked;
    private long minimum = Long.MAX_VALUE;

    /**
     * @param wanted the number of replicas that the client asked for
     * @param asked the shard of each subrequest
     */
    Least(ProxyCore core, PendingCommand place, long wanted, ShardState[] asked) {
      super(core, place, asked.length);
      this.wanted = wanted;
      this.asked = asked;
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      // The connection's handshake may since have shown that a new master lacks the writes.
      boolean isLost = client().written().hasLost(asked[index]);
      long count = isLost ? 0 : numberOf(bytes, from);
      minimum = Math.min(minimum, count);
      if (count > 0 && count >= wanted || isLost) {
        client().written().confirmed(asked[index]);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      out.integer(minimum);
    }
  }

  /** The minimum of the shards' local and replica counts: WAITAOF. */
  static final class LeastDurable extends Gather {
    private final long wantedLocally;
    private final long wantedReplicas;
    private final ShardState[] asked;
    private long minLocally = Long.MAX_VALUE;
    private long minReplicas = Long.MAX_VALUE;

    /**
     * @param wantedLocally 1 if the masters must have fsynced, otherwise 0
     * @param wantedReplicas the number of replicas that the client asked for
     * @param asked the shard of each subrequest
     */
    LeastDurable(
        ProxyCore core,
        PendingCommand place,
        long wantedLocally,
        long wantedReplicas,
        ShardState[] asked) {
      super(core, place, asked.length);
      this.wantedLocally = wantedLocally;
      this.wantedReplicas = wantedReplicas;
      this.asked = asked;
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      boolean isLost = client().written().hasLost(asked[index]);
      // A wait whose connection was lost returns a single 0 instead of a pair.
      boolean isPair = bytes[from] == '*' && !isLost;
      int second = isPair ? afterLine(bytes, from) : from;
      long locally = isPair ? numberOf(bytes, second) : 0;
      long replicas = isPair ? numberOf(bytes, afterLine(bytes, second)) : 0;
      minLocally = Math.min(minLocally, locally);
      minReplicas = Math.min(minReplicas, replicas);
      // Require a replica too: a write that only the master has can be lost in a failover, even if
      // it is on disk.
      boolean enough = replicas > 0 && locally >= wantedLocally && replicas >= wantedReplicas;
      if (enough || isLost) {
        client().written().confirmed(asked[index]);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      out.array(2);
      out.integer(minLocally);
      out.integer(minReplicas);
    }
  }
}
