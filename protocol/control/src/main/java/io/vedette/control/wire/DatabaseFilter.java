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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the control connections of another database that has the same name and secret. A process
 * that belongs to no database yet accepts every peer, and every peer accepts it. Also remembers the
 * handshakes that failed because of the secret or the database's name. Thread-safe.
 */
final class DatabaseFilter {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  /** A refused peer reconnects several times within this period. */
  private static final int RECENT_MS = 5_000;

  /** Limits the records of unauthenticated callers. */
  private static final int MAX_CALLERS = 16;

  private final Map<Problem, Long> dialedAtMs = new ConcurrentHashMap<>();
  private final Map<Problem, Long> calledAtMs = new ConcurrentHashMap<>();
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
    if (!recent(refusedAtMs, nowMs).contains(peer)) {
      Problem problem = problem(peer);
      LOG.warn("Refusing a control connection, because {}: {}", problem.cause(), problem.remedy());
    }
    refusedAtMs.put(peer, nowMs);
    return false;
  }

  void onRefusedBy(Endpoint peer, String reason, long nowMs) {
    recent(dialedAtMs, nowMs);
    dialedAtMs.put(mismatch(peer.toString(), "to", reason), nowMs);
  }

  void onCallerRefused(String host, String reason, long nowMs) {
    if (recent(calledAtMs, nowMs).size() < MAX_CALLERS) {
      calledAtMs.put(mismatch(host, "from", reason), nowMs);
    }
  }

  /** A caller is known only by its host, and is usually the peer that refuses this process too. */
  List<Problem> problems(long nowMs) {
    Set<Problem> dialed = recent(dialedAtMs, nowMs);
    return Stream.concat(
            recent(refusedAtMs, nowMs).stream().map(DatabaseFilter::problem),
            (dialed.isEmpty() ? recent(calledAtMs, nowMs) : dialed).stream())
        .toList();
  }

  private static <T> Set<T> recent(Map<T, Long> seenAtMs, long nowMs) {
    seenAtMs.values().removeIf(atMs -> nowMs - atMs > RECENT_MS);
    return seenAtMs.keySet();
  }

  private static Problem mismatch(String peer, String direction, String reason) {
    return ProblemCode.PROCESS_REFUSED.of(
        peer,
        "control connections " + direction + " " + peer + " are refused: " + reason,
        "give the process the same control-secret-file and 'database' as the others, and restart it");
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
