package io.vedette.node.subsystem.lostwrites;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.protocol.aof.LostWritesHeader;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.Directive;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves writes that are about to be lost. If a shard copy has writes that its new master lacks,
 * they go into a file before a full resync replaces the data files.
 */
public final class LostWritesSubsystem implements Subsystem, ReplicationListener {
  private static final long DEFAULT_BYTES = 64L * 1024 * 1024;

  private static final Directive<Long> MAX_BYTES =
      Directive.memory("lost-writes-max-bytes", DEFAULT_BYTES, 0, Long.MAX_VALUE);

  /** The Prometheus metric definitions. */
  private static final String METRICS =
      """
      lost_writes vedette_lost_writes_total 1 Writes missing on a new master and saved to files
      lost_writes_missing_bytes vedette_lost_writes_missing_bytes_total 1 \
      Bytes of lost writes that could not be saved
      """;

  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(List.of(MAX_BYTES), METRICS);

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardCopyContext copy;
  private final CopyDescriptor descriptor;
  private final AofSubsystem aof;
  private final Replication replication;
  private final PreservationQueue preservation;
  private final OffsetTimeline timeline = new OffsetTimeline();
  private long maxBytes;

  /** Whether all writes since the last check came from a master, and so exist elsewhere. */
  private boolean isFollowing;

  /** The offset up to which other copies are known to have this copy's writes. */
  private long replicatedOffset;

  private long writes;
  private long missingBytes;
  private String lastFile = "";

  public LostWritesSubsystem(
      ShardCopyContext copy,
      CopyDescriptor descriptor,
      Replication replication,
      AofSubsystem aof,
      PreservationQueue preservation) {
    this.preservation = preservation;
    this.copy = copy;
    this.descriptor = descriptor;
    this.aof = aof;
    this.replication = replication;
    copy.settings().subscribe(MAX_BYTES, bytes -> maxBytes = bytes);
    copy.messages().register(LostWritesTask.Result.class, this::on);
    replication.addListener(this);
  }

  @Override
  public void onStart(Optional<RecoveredState> data) {
    replicatedOffset = replication.offset();
    tick();
  }

  @Override
  public void tick() {
    long offset = replication.offset();
    timeline.discardBefore(replication.log().firstOffset());
    timeline.add(
        new OffsetTimeline.Moment(
            offset, replication.identity().database(), copy.clock().wallMs()));
    if (!replication.isReplica()) {
      replicatedOffset =
          Math.max(replicatedOffset, replication.replicas().offsets().highestOffset());
    } else if (replication.master().map(MasterView::isUp).orElse(false)) {
      replicatedOffset = offset;
      isFollowing = true;
    }
  }

  /** Saves the writes beyond the offset shared with the master, before a full resync. */
  @Override
  public void beforeHistoryDiscarded(long sharedBytes) {
    ReplicationLog log = replication.log();
    boolean isShared = sharedBytes != ReplicationHistory.UNKNOWN;
    // In a cluster, the master may have forgotten the shared history after many failovers. On a
    // standalone server, an unknown history means an unrelated dataset.
    boolean isOurs = isShared || descriptor.isMember();
    long from = isShared ? sharedBytes : isFollowing ? log.offset() : replicatedOffset;
    replicatedOffset = 0;
    if (maxBytes == 0 || !isOurs || from >= log.offset()) {
      return;
    }
    LostWritesHeader head =
        new LostWritesHeader(
            Instant.ofEpochMilli(copy.clock().wallMs()),
            replication
                .master()
                .map(master ->
                    master.isArchive() ? LostWritesHeader.OTHER_SITE : master.endpoint().toString())
                .orElse(""),
            replication.history().idAfter(from),
            from,
            log.offset(),
            0,
            0);
    LostWritesTask.Loss loss =
        new LostWritesTask.Loss(
            head, DivergedLogTail.of(log, timeline, from, maxBytes), aof.place());
    LostWritesDirectory directory =
        new LostWritesDirectory(
            descriptor.directory().resolve(LostWritesHeader.DIRECTORY), maxBytes);
    preservation.add(() -> LostWritesTask.save(loss, directory));
  }

  private void on(LostWritesTask.Result result) {
    switch (result) {
      case LostWritesTask.Saved saved -> onSaved(saved.kept());
      case LostWritesTask.Failed failed -> onFailed(failed.missingBytes(), failed.reason());
    }
  }

  private void onSaved(LostWritesDirectory.Kept kept) {
    if (kept.file().isEmpty()) {
      return;
    }
    writes += kept.writes();
    missingBytes += kept.missingBytes();
    lastFile = kept.file();
    LOG.warn(
        "Saved {} lost writes, which the new master does not have, to {}{}. Use 'vedette"
            + " lost-writes' to inspect and replay them.",
        kept.writes(),
        kept.file(),
        kept.missingBytes() == 0
            ? ""
            : "; another "
                + kept.missingBytes()
                + " bytes of the replication stream could not be saved");
  }

  private void onFailed(long bytes, String reason) {
    missingBytes += bytes;
    LOG.warn(
        "Lost {} bytes of the replication stream: the new master does not have them,"
            + " and they could not be saved to a file: {}",
        bytes,
        reason);
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.REPLICATION) {
      out.count("lost_writes", writes);
      out.count("lost_writes_missing_bytes", missingBytes);
      out.text("lost_writes_last_file", lastFile);
    }
  }

  @Override
  public void onMasterChange(Optional<Endpoint> master) {
    isFollowing = false;
  }
}
