package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;
import static io.vedette.node.proxy.upstream.codec.ReplyBytes.numberOf;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.Arrays;

/** Merges the shards' replies to SCRIPT and FUNCTION. */
final class ScriptGathers {
  private ScriptGathers() {}

  /** Prefers the reply of a shard on which a function is running: FUNCTION STATS. */
  static final class Running extends Gather {
    private byte[] reply;

    Running(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      // Skip the map header and its first key.
      int running = afterLine(bytes, afterLine(bytes, afterLine(bytes, from)));
      boolean isNull = bytes[running] == '_' || bytes[running + 1] == '-';
      if (reply == null || !isNull) {
        reply = Arrays.copyOfRange(bytes, from, to);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      out.raw(reply);
    }
  }

  /** Merges SCRIPT EXISTS: a script exists only if every shard has it. */
  static final class Everywhere extends Gather {
    private long[] minimum;

    Everywhere(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      int count = (int) numberOf(bytes, from);
      if (minimum == null) {
        minimum = new long[count];
        Arrays.fill(minimum, 1);
      }
      int at = afterLine(bytes, from);
      for (int i = 0; i < count; i++) {
        minimum[i] = Math.min(minimum[i], numberOf(bytes, at));
        at = afterLine(bytes, at);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      out.array(minimum.length);
      for (long known : minimum) {
        out.integer(known);
      }
    }
  }

  /** Returns OK if any shard did: SCRIPT KILL, FUNCTION KILL. */
  static final class OneOk extends Gather {
    private boolean done;

    OneOk(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
    }

    @Override
    boolean isMerged(byte[] bytes, int from) {
      return true;
    }

    private byte[] refusal;

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      done |= bytes[from] == '+';
      // Any other error takes precedence over NOTBUSY.
      if (bytes[from] == '-' && (refusal == null || bytes[from + 1] != 'N')) {
        refusal = Arrays.copyOfRange(bytes, from, to);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      if (done) {
        out.ok();
      } else {
        out.raw(refusal);
      }
    }
  }
}
