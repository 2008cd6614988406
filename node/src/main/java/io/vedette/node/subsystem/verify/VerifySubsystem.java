package io.vedette.node.subsystem.verify;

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
import io.vedette.protocol.health.Verification.Outcome;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.file.DurableFile;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes part in the checks of a shard, which its master's {@link ShardCheck} leads. At a mark in
 * the stream, the copy runs a {@link CopyCheck} and reports to the master. It stores the result
 * that follows. Both entries are {@code REPLCONF capa}, which Redis and the readers of the files
 * ignore. Confined to the shard's thread.
 */
public final class VerifySubsystem implements Subsystem, ReplicationListener {
  public static final Directive<Integer> INTERVAL =
      Directive.integer("verify-interval", 86_400, 0, Integer.MAX_VALUE);

  private static final String METRICS =
      """
      verify_last_time vedette_verify_last_timestamp_seconds 1 \
      When the shard's copies were last compared; 0 if never
      verify_copies_differ vedette_verify_copies_differ 1 \
      Whether the last verification found copies that differ
      verify_aof_damaged vedette_verify_aof_damaged 1 \
      Whether the last verification found equal copies, but a damaged append-only file
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final String TOPOLOGY_CHANGES = "the topology is changing";

  /** Has the mark's number, the topology's version, and the suspect buckets. */
  private static final Pattern MARK =
      Pattern.compile("mark (\\d{1,18}) (\\S+) ((?:\\p{XDigit}{2})*+)");

  /** Has the nodes that must rewrite their AOF, and the {@link LastVerification}. */
  private static final Pattern END = Pattern.compile("end (\\S*) (.*)");

  private static final long FIRST_DELAY_MS = 300_000;
  private static final long REPORT_INTERVAL_MS = 1_000;

  /** A report can be lost, so a replica sends its last one this often. */
  private static final int FINAL_REPORTS = 5;

  private final ShardCopyContext copy;
  private final CopyMembership member;
  private final Replication replication;
  private final KeyspaceSnapshots snapshots;
  private final AofSubsystem aof;
  private final BooleanSupplier isMemoryShort;
  private final Executor disk;
  private final Path file;
  private final ShardCheck leader;
  private final CopyCheck own;

  private Topology topology = Topology.none();
  private LastVerification last = LastVerification.NONE;
  private int reportsLeft;
  private long reportDueMs;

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
    this.replication = stream.replication();
    this.snapshots = stream.snapshots();
    this.aof = aof;
    this.isMemoryShort = isMemoryShort;
    this.disk = disk;
    this.file = directory.resolve("last-verification");
    this.own = new CopyCheck(copy, snapshots, aof, replication::offset, disk);
    this.leader = new ShardCheck(copy, member, host, stream, () -> last, this::onEntry);
    stream.executor().onNote(prefix(member), this::onEntry);
    replication.addListener(this);
    VerifyCommands.register(copy.commands(), leader, replication);
  }

  /** Names the shard, because a shard that imports slots receives another one's stream. */
  static String prefix(CopyMembership member) {
    return "vedette-verify:" + member.shard() + " ";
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
    if (last == LastVerification.NONE) {
      // A new or upgraded cluster has enough to do in its first minutes.
      leader.postpone(FIRST_DELAY_MS);
    }
  }

  /** Stops a check, because the roles or the slots may have changed. */
  public void onTopology(Topology next) {
    if (!next.version().equals(topology.version())) {
      topology = next;
      leader.setTopology(next);
      abort(TOPOLOGY_CHANGES);
    }
  }

  @Override
  public void beforeHistoryDiscarded(long sharedBytes) {
    abort("a full resync has started");
  }

  private void abort(String reason) {
    own.abort(reason);
    leader.abort(reason);
  }

  public void onReport(VerifyReport report) {
    leader.onReport(report);
  }

  private Optional<Shard> shard() {
    return topology.shard(member.shard());
  }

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
    leader.tick(nowMs);
  }

  @Override
  public long idleUntilMs() {
    return leader.isIdle() && reportsLeft == 0 ? TickPacer.IDLE : TickPacer.BUSY;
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
