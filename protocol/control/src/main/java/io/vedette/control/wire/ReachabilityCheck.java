package io.vedette.control.wire;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides when the peers of a newly started process can reach it. A restarted pod has a new
 * address, and DNS caches return the old one for some time. If the process reported readiness
 * before then, a rolling update would stop the next one while this one cannot replace it yet.
 *
 * <p>The process polls its peers. A peer replies on a connection that it opens itself, so any reply
 * proves that each side resolves the other's name. Sentinels reply with the processes that are
 * running. The check passes once a majority of the sentinels and all running processes have
 * replied, so a dead peer does not delay it. It is made only at startup: a later failure of a peer
 * must not take this process out of a load balancer.
 *
 * <p>Does no I/O; times are milliseconds on one monotonic clock.
 */
final class ReachabilityCheck {
  /** The subject of the poll. */
  static final String SUBJECT = "running-peers";

  /**
   * After this time, readiness no longer waits for peers that have not replied, because a firewall
   * may block the control ports between two nodes permanently. It exceeds common DNS cache
   * lifetimes.
   */
  static final int MAX_WAIT_MS = 120_000;

  /** The report of a sentinel that has stopped replying is outdated after this time. */
  static final int REPORT_VALID_MS = 2_000;

  private record Report(List<Endpoint> running, long receivedMs) {}

  private final Endpoint self;
  private final Supplier<List<Endpoint>> voters;
  private final long startedMs;
  private final Map<Endpoint, Report> reports = new HashMap<>();
  private final Set<Endpoint> replied = new HashSet<>();

  ReachabilityCheck(Endpoint self, Supplier<List<Endpoint>> voters, long nowMs) {
    this.self = self;
    this.voters = voters;
    this.startedMs = nowMs;
  }

  /** Encodes the reply to a poll. */
  static String encodeReply(Collection<Endpoint> running) {
    return running.stream().map(Endpoint::toString).collect(Collectors.joining("\n"));
  }

  void onReply(Endpoint peer, String reply, long nowMs) {
    replied.add(peer);
    if (voters.get().contains(peer)) {
      reports.put(peer, new Report(reply.lines().map(Endpoint::parse).toList(), nowMs));
    }
  }

  /** Returns the sentinels, whose reports must stay current, and the peers that owe a reply. */
  Set<Endpoint> peersToPoll(long nowMs) {
    Set<Endpoint> peers = new LinkedHashSet<>(voters.get());
    peers.addAll(unconfirmedPeers(nowMs));
    peers.remove(self);
    return peers;
  }

  /** Returns the running peers that have not replied. */
  Set<Endpoint> unconfirmedPeers(long nowMs) {
    Set<Endpoint> peers = new LinkedHashSet<>();
    currentReports(nowMs).forEach(report -> peers.addAll(report.running()));
    peers.removeAll(replied);
    peers.remove(self);
    return peers;
  }

  /** Returns why the process is not ready; empty if the check has passed. */
  List<String> problems(long nowMs) {
    List<String> problems = new ArrayList<>();
    List<Endpoint> sentinels = voters.get();
    int connected = currentReports(nowMs).size() + (sentinels.contains(self) ? 1 : 0);
    if (connected <= sentinels.size() / 2) {
      problems.add(
          "only " + connected + " of " + sentinels.size() + " sentinels can reach this process");
    }
    if (nowMs - startedMs < MAX_WAIT_MS) {
      unconfirmedPeers(nowMs)
          .forEach(peer -> problems.add("no two-way connection with " + peer + " yet"));
    }
    return problems;
  }

  private List<Report> currentReports(long nowMs) {
    return reports.values().stream()
        .filter(report -> nowMs - report.receivedMs() < REPORT_VALID_MS)
        .toList();
  }
}
