package io.vedette.control.wire;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the peers of a newly started process until its {@link ReachabilityCheck} passes. Confined
 * to the event loop, except for {@link #problems}.
 */
final class ReachabilityPoller {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private final ReachabilityCheck check;
  private final PeerQueries queries;
  private volatile List<String> problems;

  ReachabilityPoller(Endpoint self, Supplier<List<Endpoint>> sentinels, PeerQueries queries) {
    this.check = new ReachabilityCheck(self, sentinels, MonotonicClock.nowMs());
    this.queries = queries;
    this.problems = check.problems(MonotonicClock.nowMs());
  }

  /** Returns why the process is not ready; stays empty once the check has passed. */
  List<String> problems() {
    return problems;
  }

  void tick() {
    if (problems.isEmpty()) {
      return;
    }
    long nowMs = MonotonicClock.nowMs();
    problems = check.problems(nowMs);
    if (problems.isEmpty()) {
      logUnconfirmed(check.unconfirmedPeers(nowMs));
    } else {
      check
          .peersToPoll(nowMs)
          .forEach(peer -> queries.poll(peer, ReachabilityCheck.SUBJECT, this::onReply));
    }
  }

  private void onReply(Endpoint peer, String reply) {
    check.onReply(peer, reply, MonotonicClock.nowMs());
  }

  private static void logUnconfirmed(Set<Endpoint> peers) {
    if (!peers.isEmpty()) {
      LOG.warn(
          "No two-way connection with {} after {} s; /ready no longer waits for it. Check DNS, and"
              + " that all processes can reach each other's control-port",
          peers,
          TimeUnit.MILLISECONDS.toSeconds(ReachabilityCheck.MAX_WAIT_MS));
    }
  }
}
