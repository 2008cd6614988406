package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.client.SlowReport;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;

/**
 * Keeps the reports of slow commands until the next batch or heartbeat goes to their shard's
 * master. A batch of their own would delay the clients' next commands by a round trip.
 */
public final class SlowReportOutbox {
  private static final int MAX_REPORTS = 128;

  private record Unsent(SlowReport report, long endedMs) {}

  private final ArrayDeque<Unsent> unsent = new ArrayDeque<>(0);

  SlowReportOutbox() {}

  public void add(SlowReport report, long nowMs) {
    if (unsent.size() == MAX_REPORTS) {
      // The command that has delayed the others ended first, and took longest.
      unsent.remove(
          Collections.min(unsent, Comparator.comparingLong(it -> it.report.tookMicros())));
    }
    unsent.add(new Unsent(report, nowMs));
  }

  boolean isEmpty() {
    return unsent.isEmpty();
  }

  /** Writes and forgets the reports, and returns their number. */
  int drainTo(UpstreamSocket socket, long nowMs) {
    int count = unsent.size();
    if (count > 0) {
      ReplyBuffer out = new ReplyBuffer();
      unsent.forEach(each -> each.report.write(out, nowMs - each.endedMs));
      unsent.clear();
      socket.write(out.bytes(), 0, out.size());
    }
    return count;
  }
}
