package io.vedette.node.subsystem.verify;

import io.vedette.control.message.Incident;
import io.vedette.control.message.VerifyReport;
import io.vedette.node.engine.CopyHost;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationSubsystem;
import io.vedette.protocol.health.Verification;
import io.vedette.protocol.health.Verification.Outcome;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads a check on a master. It appends a mark to the stream, collects the copies' reports, and
 * appends the result. After a difference, a second mark names the keys. Confined to the shard's
 * thread.
 */
final class ShardCheck {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private static final long MAX_ACK_AGE_MS = 5_000;

  /** A check that can never be completed must not keep the copies busy all day. */
  private static final int MAX_ATTEMPTS_PER_INTERVAL = 24;

  private enum Step implements ProtocolState<Step> {
    IDLE,
    REQUESTED,
    COMPARING,
    /** The copies differ, and the second mark waits for a snapshot to end. */
    AWAITING_NAMING,
    NAMING;

    @Override
    public boolean canTransitionTo(Step next) {
      return next == IDLE || next.ordinal() == ordinal() + 1;
    }
  }

  private final ShardCopyContext copy;
  private final CopyMembership member;
  private final CopyHost host;
  private final Replication replication;
  private final KeyspaceSnapshots snapshots;
  private final Supplier<LastVerification> last;
  private final Consumer<String> entries;

  private Topology topology = Topology.none();
  private Step step = Step.IDLE;
  private long postponedAtMs;
  private long maxDelayMs;
  private long namingDeadlineMs;
  private Comparison first;

  /** The comparison at the latest mark; null unless the step is COMPARING or NAMING. */
  private Comparison open;

  private Verification result;

  /** The last check's final entry, until the master may append it; otherwise null. */
  private String unsentEnd;

  /**
   * @param entries applies the stream's entries to the master itself
   */
  ShardCheck(
      ShardCopyContext copy,
      CopyMembership member,
      CopyHost host,
      ReplicationSubsystem stream,
      Supplier<LastVerification> last,
      Consumer<String> entries) {
    this.copy = copy;
    this.member = member;
    this.host = host;
    this.replication = stream.replication();
    this.snapshots = stream.snapshots();
    this.last = last;
    this.entries = entries;
    this.postponedAtMs = copy.clock().monotonicMs();
    this.result = Verification.impossible(member.shard(), "the node has restarted");
  }

  void setTopology(Topology next) {
    topology = next;
  }

  /** Keeps the schedule from starting a check for a while. */
  void postpone(long maxDelayMs) {
    postponedAtMs = copy.clock().monotonicMs();
    this.maxDelayMs = maxDelayMs;
  }

  /** Gives up on the copies that have not finished. */
  void abort(String reason) {
    if (open != null) {
      open.pendingNodes().forEach(node -> open.fail(node, reason));
    }
  }

  boolean isIdle() {
    return step == Step.IDLE && unsentEnd == null;
  }

  /** Starts a check at the next tick, unless one is running. */
  void request() {
    if (step == Step.IDLE) {
      transitionTo(Step.REQUESTED);
      postpone(Long.MAX_VALUE);
    }
  }

  /** Returns the result of the last check that this copy has led; empty while one is running. */
  Optional<Verification> result() {
    return Optional.of(result).filter(_ -> step == Step.IDLE);
  }

  String describeProgress() {
    return (step == Step.NAMING ? "naming the keys" : "checking")
        + (open == null ? "" : " on " + String.join(", ", open.pendingNodes()));
  }

  void onReport(VerifyReport report) {
    if (open != null) {
      open.onReport(report, copy.clock().monotonicMs());
    }
  }

  private Optional<Shard> shard() {
    return topology.shard(member.shard());
  }

  private boolean mayAppend() {
    return !replication.isReplica()
        && !replication.awaitsRole()
        && !replication.log().isInTransaction()
        && !copy.state().keepsExpired();
  }

  /** Returns why no mark can be appended now; null if one can. */
  private String obstacle() {
    if (!topology.site().role().ownsStreams()) {
      return "only a primary site can be verified";
    } else if (!topology.featureLevel().isAtLeast(FeatureLevel.RELEASE_0_11)) {
      return "the upgrade to release 0.11 is not finished";
    } else if (shard().isEmpty() || !topology.moves().isEmpty()) {
      return "slots are moving";
    } else if (snapshots.isTaken()) {
      return CopyCheck.SNAPSHOT_RUNS;
    }
    return mayAppend() && shard().get().master().equals(member.node().name())
        ? null
        : member.node().name() + " is not a master that accepts writes";
  }

  private Stream<String> offlineReplicas() {
    return shard().stream()
        .flatMap(it -> it.replicas().stream())
        .map(CopyLocation::node)
        .filter(node ->
            replication.replicas().attached().stream()
                .noneMatch(it ->
                    it.node().equals(node)
                        && it.isGood(MAX_ACK_AGE_MS, copy.clock().monotonicMs())));
  }

  private boolean isDue(long nowMs) {
    long intervalMs = 1000L * copy.settings().get(VerifySubsystem.INTERVAL);
    return !replication.isReplica()
        && nowMs - postponedAtMs >= Math.min(maxDelayMs, intervalMs / MAX_ATTEMPTS_PER_INTERVAL)
        && shard().isPresent()
        && last.get()
            .isDue(
                copy.clock().wallMs(),
                intervalMs,
                topology.shards().indexOf(shard().get()),
                topology.shards().size())
        && obstacle() == null
        && offlineReplicas().findAny().isEmpty();
  }

  void tick(long nowMs) {
    sendEnd();
    if (step == Step.IDLE && isDue(nowMs)) {
      request();
    }
    if (open != null) {
      offlineReplicas().forEach(node -> open.fail(node, "it is down, cut off or in a resync"));
      open.expire(nowMs);
    }
    boolean isComplete = open != null && open.pendingNodes().isEmpty();
    switch (step) {
      case IDLE -> {}
      case REQUESTED -> {
        if (obstacle() instanceof String reason) {
          result = Verification.impossible(member.shard(), reason);
          transitionTo(Step.IDLE);
        } else {
          appendMark(Step.COMPARING, new BitSet(), nowMs);
          first = open;
        }
      }
      case COMPARING -> {
        if (isComplete && first.suspects().isEmpty()) {
          finish(List.of());
        } else if (isComplete) {
          open = null;
          namingDeadlineMs = nowMs + Comparison.TIMEOUT_MS;
          transitionTo(Step.AWAITING_NAMING);
        }
      }
      case AWAITING_NAMING -> {
        if (obstacle() == null) {
          appendMark(Step.NAMING, first.suspects(), nowMs);
        } else if (nowMs >= namingDeadlineMs || replication.isReplica()) {
          finish(List.of());
        }
      }
      case NAMING -> {
        if (isComplete) {
          finish(open.differingKeys());
        }
      }
    }
  }

  private void appendMark(Step next, BitSet suspects, long nowMs) {
    transitionTo(next);
    long mark = copy.random().nextInt() & Integer.MAX_VALUE;
    Shard shard = shard().orElseThrow();
    List<String> nodes =
        Stream.concat(Stream.of(shard.master()), shard.replicas().stream().map(CopyLocation::node))
            .toList();
    open = new Comparison(mark, replication.offset(), nodes, nowMs);
    String buckets = HexFormat.of().formatHex(suspects.toByteArray());
    String entry = "mark " + mark + " " + topology.version() + " " + buckets;
    append(entry);
    entries.accept(entry);
  }

  private void finish(List<String> keys) {
    result = first.result(member.shard(), keys);
    List<String> rewritable = first.rewritable();
    first = null;
    open = null;
    transitionTo(Step.IDLE);
    long nowMs = copy.clock().wallMs();
    if (result.outcome().isFault()) {
      LOG.error("Verification of {}: {}", member.shard(), result.summary());
      // A repair checks several times, and would fill the history with one difference.
      if (result.outcome() != Outcome.DIFFERENT || last.get().outcome() != Outcome.DIFFERENT) {
        host.onIncident(
            new Incident(nowMs, member.shard(), Incident.FAILED_VERIFICATION, result.summary()));
      }
    } else {
      LOG.info("Verification of {}: {}", member.shard(), result.summary());
    }
    LastVerification latest =
        result.isConclusive()
            ? new LastVerification(nowMs, result.outcome(), result.summary())
            : last.get();
    unsentEnd = "end " + String.join(",", rewritable) + " " + latest.encode();
    entries.accept(unsentEnd);
    sendEnd();
  }

  private void sendEnd() {
    if (unsentEnd != null && mayAppend()) {
      append(unsentEnd);
      unsentEnd = null;
    } else if (replication.isReplica()) {
      unsentEnd = null;
    }
  }

  private void append(String entry) {
    replication
        .log()
        .appendControl(CommandText.of("REPLCONF", "capa", VerifySubsystem.prefix(member) + entry));
  }

  private void transitionTo(Step next) {
    step = step.transitionTo(next);
  }
}
