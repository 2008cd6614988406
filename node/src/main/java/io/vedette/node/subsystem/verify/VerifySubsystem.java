package io.vedette.node.subsystem.verify;

import io.vedette.control.message.Incident;
import io.vedette.control.message.VerifyReport;
import io.vedette.node.engine.CopyHost;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationSubsystem;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.protocol.health.Verification;
import io.vedette.protocol.health.Verification.Outcome;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the checks of a shard. The master appends a mark to its stream, each copy runs a {@link
 * CopyCheck} at that offset and reports to the master, and the master appends the result. After a
 * difference, a second mark names the keys. Both entries are {@code REPLCONF capa}, which Redis and
 * the readers of the files ignore. Confined to the shard's thread.
 */
public final class VerifySubsystem implements Subsystem, ReplicationListener {
  public static final Directive<Integer> INTERVAL =
      Directive.integer("verify-interval", 86_400, 0, Integer.MAX_VALUE);

  private static final String METRICS =
      """
      verify_last_time vedette_verify_last_timestamp_seconds 1 \
      When the shard's copies were last compared; 0 if never
      verify_copies_differ vedette_verify_copies_differ 1 Whether the copies differed then
      verify_aof_damaged vedette_verify_aof_damaged 1 \
      Whether they agreed then, but an append-only file was damaged
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  static final String SNAPSHOT_RUNS = "a snapshot or a long script is running";

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final String TOPOLOGY_CHANGES = "the topology is changing";

  /** Has the mark's number, the topology's version, and the suspect buckets. */
  private static final Pattern MARK =
      Pattern.compile("mark (\\d{1,18}) (\\S+) ((?:\\p{XDigit}{2})*+)");

  /** Has the nodes that must rewrite their AOF, and the {@link LastVerification}. */
  private static final Pattern END = Pattern.compile("end (\\S*) (.*)");

  private static final long REPORT_INTERVAL_MS = 1_000;

  /** A report can be lost, so a replica sends its last one this often. */
  private static final int FINAL_REPORTS = 5;

  /** The state of the master's check. */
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
  private final AofSubsystem aof;
  private final BooleanSupplier isMemoryShort;
  private final Executor disk;
  private final Path file;
  private final String prefix;
  private final CopyCheck own;

  private Topology topology = Topology.none();
  private LastVerification last = LastVerification.NONE;
  private int reportsLeft;
  private long reportDueMs;

  private Step step = Step.IDLE;
  private long attemptMs;
  private long namingDeadlineMs;
  private Comparison first;

  /** The comparison at the latest mark; null unless the step is COMPARING or NAMING. */
  private Comparison open;

  private Verification result;

  /** The last check's final entry, until the master may append it; otherwise null. */
  private String unsentEnd;

  /**
   * @param disk runs blocking tasks on another thread
   */
  public VerifySubsystem(
      ShardCopyContext copy,
      CopyMembership member,
      CopyHost host,
      Path directory,
      ReplicationSubsystem stream,
      AofSubsystem aof,
      BooleanSupplier isMemoryShort,
      Executor disk) {
    this.copy = copy;
    this.member = member;
    this.host = host;
    this.replication = stream.replication();
    this.snapshots = stream.snapshots();
    this.aof = aof;
    this.isMemoryShort = isMemoryShort;
    this.disk = disk;
    this.file = directory.resolve("last-verification");
    this.prefix = "vedette-verify:" + member.shard() + " ";
    this.own = new CopyCheck(copy, snapshots, aof, replication::offset, disk);
    this.result = Verification.impossible(member.shard(), "the node has restarted");
    stream.executor().onNote(prefix, this::onEntry);
    replication.addListener(this);
    VerifyCommands.register(copy.commands(), this, replication);
  }

  @Override
  public void onStart(Optional<RecoveredState> data) {
    try {
      if (DurableFile.readIfPresent(file) instanceof byte[] stored) {
        last = LastVerification.parse(new String(stored, StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      LOG.warn("Cannot read {}: {}", file, e.toString());
    }
    attemptMs = last == LastVerification.NONE ? copy.clock().wallMs() : 0;
  }

  /** Stops a check, because the roles or the slots may have changed. */
  public void onTopology(Topology next) {
    if (!next.version().equals(topology.version())) {
      topology = next;
      abort(TOPOLOGY_CHANGES);
    }
  }

  @Override
  public void beforeHistoryDiscarded(long sharedBytes) {
    abort("a full resync has started");
  }

  private void abort(String reason) {
    own.abort(reason);
    if (open != null) {
      open.pendingNodes().forEach(node -> open.fail(node, reason));
    }
  }

  // ---- the master

  /** Starts a check at the next tick, unless one is running. */
  void request() {
    if (step == Step.IDLE) {
      step = step.transitionTo(Step.REQUESTED);
      attemptMs = copy.clock().wallMs();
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

  public void onReport(VerifyReport report) {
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
      return SNAPSHOT_RUNS;
    }
    return mayAppend() && shard().get().master().equals(member.node().name())
        ? null
        : member.node().name() + " is not a master that accepts writes";
  }

  private Stream<String> offlineReplicas() {
    return shard().orElseThrow().replicas().stream()
        .map(CopyLocation::node)
        .filter(node ->
            replication.replicas().attached().stream()
                .noneMatch(
                    it -> it.node().equals(node) && it.state() == ReplicaProgress.State.ONLINE));
  }

  private boolean isDue() {
    return !replication.isReplica()
        && shard().isPresent()
        && last.isDue(
            copy.clock().wallMs(),
            1000L * copy.settings().get(INTERVAL),
            attemptMs,
            topology.shards().indexOf(shard().get()),
            topology.shards().size())
        && obstacle() == null
        && offlineReplicas().findAny().isEmpty();
  }

  private void lead(long nowMs) {
    sendEnd();
    if (step == Step.IDLE && isDue()) {
      request();
    }
    if (open != null) {
      open.expire(nowMs);
    }
    boolean isComplete = open != null && open.pendingNodes().isEmpty();
    switch (step) {
      case IDLE -> {}
      case REQUESTED -> {
        if (obstacle() instanceof String reason) {
          result = Verification.impossible(member.shard(), reason);
          step = step.transitionTo(Step.IDLE);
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
          step = step.transitionTo(Step.AWAITING_NAMING);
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
    step = step.transitionTo(next);
    long mark = copy.random().nextInt() & Integer.MAX_VALUE;
    Shard shard = shard().orElseThrow();
    List<String> nodes =
        Stream.concat(Stream.of(shard.master()), shard.replicas().stream().map(CopyLocation::node))
            .toList();
    open = new Comparison(mark, replication.offset(), nodes, nowMs);
    offlineReplicas().forEach(node -> open.fail(node, "it is not connected, or in a full resync"));
    String buckets = HexFormat.of().formatHex(suspects.toByteArray());
    String entry = "mark " + mark + " " + topology.version() + " " + buckets;
    append(entry);
    onEntry(entry);
  }

  private void finish(List<String> keys) {
    result = first.result(member.shard(), keys);
    List<String> rewritable = first.rewritable();
    first = null;
    open = null;
    step = step.transitionTo(Step.IDLE);
    long nowMs = copy.clock().wallMs();
    if (result.outcome().isFault()) {
      LOG.error("Verification of {}: {}", member.shard(), result.summary());
      host.onIncident(
          new Incident(nowMs, member.shard(), Incident.FAILED_VERIFICATION, result.summary()));
    } else {
      LOG.info("Verification of {}: {}", member.shard(), result.summary());
    }
    LastVerification latest =
        result.isConclusive()
            ? new LastVerification(nowMs, result.outcome(), result.summary())
            : last;
    unsentEnd = "end " + String.join(",", rewritable) + " " + latest.encode();
    onEntry(unsentEnd);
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
    replication.log().appendControl(CommandText.of("REPLCONF", "capa", prefix + entry));
  }

  // ---- every copy

  private void onEntry(String entry) {
    // A standby receives the entries of another cluster.
    if (!topology.site().role().ownsStreams() || shard().isEmpty()) {
      return;
    }
    Matcher mark = MARK.matcher(entry);
    Matcher end = END.matcher(entry);
    if (mark.matches()) {
      BitSet suspects = BitSet.valueOf(HexFormat.of().parseHex(mark.group(3)));
      own.begin(Long.parseLong(mark.group(1)), shard().get().slots(), suspects);
      if (!mark.group(2).equals(topology.version().toString())) {
        own.abort(TOPOLOGY_CHANGES);
      }
      reportsLeft = FINAL_REPORTS;
      reportDueMs = Long.MIN_VALUE;
    } else if (end.matches()) {
      own.abort("the check has ended");
      reportsLeft = 0;
      if (List.of(end.group(1).split(",")).contains(member.node().name())) {
        LOG.warn("Rewriting the AOF of {}, because it is damaged", member.shard());
        aof.appendOnly().requestRewrite();
      }
      store(LastVerification.parse(end.group(2)));
    }
  }

  private void store(LastVerification latest) {
    if (latest == LastVerification.NONE || latest.equals(last)) {
      return;
    }
    last = latest;
    ByteBuffer text = StandardCharsets.UTF_8.encode(latest.encode() + "\n");
    disk.execute(() -> {
      try {
        DurableFile.replace(file, file.resolveSibling(file.getFileName() + ".tmp"), text);
      } catch (IOException e) {
        LOG.warn("Cannot write {}: {}", file, e.toString());
      }
    });
  }

  @Override
  public void tick() {
    long nowMs = copy.clock().monotonicMs();
    if (own.isWalking() && snapshots.retainedBytes() > 0 && isMemoryShort.getAsBoolean()) {
      own.abort("its memory is short");
    }
    own.tick();
    boolean isFirstResult = !own.isRunning() && reportsLeft == FINAL_REPORTS;
    if (reportsLeft > 0 && (nowMs >= reportDueMs || isFirstResult)) {
      reportDueMs = nowMs + REPORT_INTERVAL_MS;
      reportsLeft -= own.isRunning() ? 0 : 1;
      VerifyReport report = own.report(member);
      if (replication.isReplica()) {
        shard().ifPresent(it -> member.peers().accept(it.masterCopy().control(), report));
      } else {
        onReport(report);
      }
    }
    lead(nowMs);
  }

  @Override
  public long idleUntilMs() {
    return step == Step.IDLE && reportsLeft == 0 && unsentEnd == null
        ? TickPacer.IDLE
        : TickPacer.BUSY;
  }

  @Override
  public void retire() {
    own.abort("its node is stopping");
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.REPLICATION) {
      out.count("verify_last_time", last.atMs() / 1000)
          .flag("verify_copies_differ", last.outcome() == Outcome.DIFFERENT)
          .flag("verify_aof_damaged", last.outcome() == Outcome.DAMAGED_AOF);
      if (last != LastVerification.NONE) {
        out.text("verify_last_summary", last.summary());
      }
    }
  }
}
