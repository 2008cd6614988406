package io.vedette.sentinel.monitor;

import io.vedette.control.message.Announce;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.ProcessRelease;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.runtime.Release;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which {@link FeatureLevel} all processes support, and refuses those that are too old for
 * the committed one.
 *
 * <p>A voting sentinel, or a node with copies, must run and report its level, because it could not
 * open its files after a raise. Any other process counts only while it is known to be too old.
 */
public final class MemberReleases {
  /** How long an old process still counts after its last heartbeat. It outlasts a restart. */
  public static final int REMEMBERED_MS = 60_000;

  private record Sender(Role role, String name, ProcessRelease release, long heardMs) {
    boolean isNamedLike(Sender other) {
      return role == other.role && name.equals(other.name);
    }

    String describe() {
      return name + " runs release " + release.version();
    }
  }

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final Members members;
  private final SentinelPeers peers;
  private final long startMs;

  /** The processes that do not support the highest level of this release. */
  private final Map<Endpoint, Sender> old = new TreeMap<>();

  /** The refused processes that have been logged. */
  private final Set<Endpoint> reported = new HashSet<>();

  MemberReleases(
      SentinelConfig config, VoteLedger ledger, Members members, SentinelPeers peers, long nowMs) {
    this.config = config;
    this.ledger = ledger;
    this.members = members;
    this.peers = peers;
    this.startMs = nowMs;
  }

  /** Records the release in a heartbeat, and returns whether the sender may take part. */
  public boolean admits(ToSentinel message, long nowMs, Outbox out) {
    switch (message) {
      // The takeover can still fail, and then the old proxy goes on.
      case Announce m when m.notices().isTakingOver() && isCompatible(old.get(m.from())) -> {}
      case Announce m when m.database().equals(config.database()) ->
          onHeartbeat(m.from(), new Sender(m.role(), m.name(), m.notices().release(), nowMs), out);
      case DownVotes m when m.database().equals(config.database()) ->
          onHeartbeat(
              m.from(), new Sender(Role.SENTINEL, m.name(), m.standing().release(), nowMs), out);
      default -> {}
    }
    return old.isEmpty() || !old.containsKey(message.from()) || !isRefused(old.get(message.from()));
  }

  private void onHeartbeat(Endpoint from, Sender sender, Outbox out) {
    old.values()
        .removeIf(it ->
            sender.heardMs - it.heardMs
                >= (it.isNamedLike(sender) ? Members.FRESH_MS : REMEMBERED_MS));
    old.remove(from);
    if (!sender.release.featureLevel().isAtLeast(FeatureLevel.SUPPORTED)) {
      old.put(from, sender);
    }
    reported.retainAll(old.keySet());
    if (isRefused(sender)) {
      if (reported.add(from)) {
        out.emit("+too-old", "#" + describeRefused(sender));
      }
      // The process cannot read the topology, and logs why.
      out.add(
          new Effect.Send(
              sender.role, from, new TopologyUpdate(config.control(), ledger.committed())));
    }
  }

  private boolean isCompatible(Sender process) {
    return process != null && !isRefused(process);
  }

  private boolean isRefused(Sender process) {
    return !process.release.featureLevel().isAtLeast(ledger.committed().featureLevel());
  }

  private String describeRefused(Sender process) {
    return process.describe()
        + ", which does not support the cluster's feature level "
        + ledger.committed().featureLevel()
        + "; it is refused until it runs release "
        + Release.VERSION
        + " or later";
  }

  /** Returns whether the process at this control address is known not to support the level. */
  public boolean isOlderThan(FeatureLevel level, Endpoint control) {
    return old.containsKey(control) && !old.get(control).release.featureLevel().isAtLeast(level);
  }

  /** Returns whether a process of an earlier release runs, or may not have been heard yet. */
  public boolean mayEarlierReleaseRun(long nowMs) {
    return nowMs - startMs < Members.FRESH_MS
        || old.values().stream().anyMatch(it -> nowMs - it.heardMs < Members.FRESH_MS);
  }

  /** Describes the running processes that are too old for the committed level. */
  public List<Problem> refusedProcesses(long nowMs) {
    return old.values().stream()
        .filter(it -> isRefused(it) && nowMs - it.heardMs < Members.FRESH_MS)
        .map(it -> ProblemCode.PROCESS_REFUSED.of(it.name, describeRefused(it)))
        .toList();
  }

  /** Returns the level of a database that is created now. */
  public FeatureLevel initialLevel() {
    return old.values().stream()
        .map(it -> it.release.featureLevel())
        .min(Comparator.comparingInt(FeatureLevel::number))
        .orElse(FeatureLevel.SUPPORTED);
  }

  /** Returns the level that all processes support, judging by this sentinel's own observations. */
  FeatureLevel readyLevel(long nowMs) {
    FeatureLevel committed = ledger.committed().featureLevel();
    return committed.isAtLeast(FeatureLevel.SUPPORTED) || !ownObstacles(nowMs).isEmpty()
        ? committed
        : FeatureLevel.SUPPORTED;
  }

  /**
   * Describes what prevents a raise to the highest level. All voters must agree, because one of
   * them can be cut off from an old process, or have restarted since it last heard that process.
   */
  public List<String> obstacles(long nowMs) {
    List<String> own = ownObstacles(nowMs);
    return !own.isEmpty()
        ? own
        : peers.voters().stream()
            .flatMap(peer -> peer.last().stream())
            .filter(peer -> !peer.standing().readyLevel().isAtLeast(FeatureLevel.SUPPORTED))
            .map(peer -> peer.name() + " has not confirmed that all processes are upgraded")
            .toList();
  }

  private List<String> ownObstacles(long nowMs) {
    List<String> obstacles = new ArrayList<>();
    for (Sender process : old.values()) {
      long silentMs = nowMs - process.heardMs;
      if (silentMs < REMEMBERED_MS) {
        obstacles.add(
            silentMs < Members.FRESH_MS
                ? process.describe()
                : process.name
                    + " ran release "
                    + process.release.version()
                    + " less than a minute ago");
      }
    }
    ledger.committed().copies().stream()
        .map(CopyLocation::node)
        .distinct()
        .filter(node -> members.node(node).filter(it -> it.isFresh(nowMs)).isEmpty())
        .forEach(node -> obstacles.add(node + " is not running"));
    ledger.committed().sentinels().members().stream()
        .filter(voter -> !peers.isRunning(voter.control(), nowMs))
        .forEach(voter -> obstacles.add(voter + " is not running"));
    if (obstacles.isEmpty()
        && (ledger.committed().sentinels().isNone() || nowMs - startMs < Members.FRESH_MS)) {
      obstacles.add(config.name() + " has not heard all processes yet");
    }
    return obstacles;
  }
}
