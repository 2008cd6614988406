package io.vedette.control.wire;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the control connections of another database that has the same name and secret. A process
 * that belongs to no database yet accepts every peer, and every peer accepts it. Thread-safe.
 */
final class DatabaseFilter {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  /** A refused peer reconnects several times within this period. */
  private static final int RECENT_MS = 5_000;

  private final Map<Endpoint, Long> refusedAtMs = new ConcurrentHashMap<>();
  private volatile long id = Topology.NO_ID;

  long id() {
    return id;
  }

  void setId(long databaseId) {
    id = databaseId;
  }

  /** Returns whether the peer may belong to this database, and records a refusal. */
  boolean tryAdmit(Endpoint peer, long peerDatabaseId, long nowMs) {
    if (!DatabaseCheck.areDifferent(id, peerDatabaseId)) {
      return true;
    }
    if (!refused(nowMs).contains(peer)) {
      Problem problem = problem(peer);
      LOG.warn("Refusing a control connection, because {}: {}", problem.cause(), problem.remedy());
    }
    refusedAtMs.put(peer, nowMs);
    return false;
  }

  List<Problem> problems(long nowMs) {
    return refused(nowMs).stream().map(DatabaseFilter::problem).toList();
  }

  private Set<Endpoint> refused(long nowMs) {
    refusedAtMs.values().removeIf(atMs -> nowMs - atMs > RECENT_MS);
    return refusedAtMs.keySet();
  }

  private static Problem problem(Endpoint peer) {
    return ProblemCode.PROCESS_REFUSED.of(
        peer.toString(),
        "the process with the control address "
            + peer
            + " belongs to another database of the same name",
        "give each database its own addresses and control secret; if a process has the wrong"
            + " database's directory, stop it and move that directory away; if it is a proxy,"
            + " restart it");
  }
}
