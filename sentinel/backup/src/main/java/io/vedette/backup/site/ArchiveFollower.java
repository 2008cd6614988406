package io.vedette.backup.site;

import io.vedette.backup.ParallelRequests;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.archive.ArchiveTail;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.ReplayStep;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Moves a standby's masters from one cut of the archive to a later one, and gives the standby the
 * shards, slots, placement rules, users and settings of that cut. The masters know their positions,
 * so any sentinel can continue the work.
 */
final class ArchiveFollower {
  /**
   * A step of at most this size is read completely before any master sees it. If the destination
   * then fails, the shards are still at one cut and can be promoted.
   */
  private static final long MAX_PREFETCHED_BYTES = 24 << 20;

  /** Bounds the memory for segments. */
  private static final int MAX_PARALLEL_FEEDS = 4;

  /** A delayed standby looks ahead only this often, because it must list all delayed segments. */
  private static final long LOOKAHEAD_INTERVAL_MS = 5_000;

  private final SiteCluster cluster;
  private final ArchiveTail archive;
  private final Consumer<String> log;
  private final AtomicLong appliedBytes = new AtomicLong();

  /** The last cut that all shards have reached; null if it is not known. */
  private volatile ArchivedCut applied;

  /** Whether no shard is known to have left that cut. */
  private boolean isAtCut;

  /** The primary's users and settings, and their file; null before the archive has any. */
  private ArchivedConfiguration configuration;

  private String configurationPath = "";
  private volatile Map<String, SiteMasters.Data> lastMasters = Map.of();
  private volatile long restorableMs;
  private long lookaheadMs;

  ArchiveFollower(SiteCluster cluster, ArchiveTail archive, Consumer<String> log) {
    this.cluster = cluster;
    this.archive = archive;
    this.log = log;
  }

  /** Returns the time up to which all writes are applied; 0 if it is not known. Thread-safe. */
  long appliedUntilMs() {
    ArchivedCut cut = applied;
    return cut == null ? 0 : cut.untilMs();
  }

  /** Returns the time since which the applied data is unchanged; 0 if unknown. Thread-safe. */
  long lastWriteMs() {
    ArchivedCut cut = applied;
    return cut == null ? 0 : cut.timeMs();
  }

  /** Thread-safe. */
  long appliedBytes() {
    return appliedBytes.get();
  }

  /** Returns the end of the newest cut that the shards can reach; 0 if unknown. Thread-safe. */
  long restorableMs() {
    return Math.max(restorableMs, appliedUntilMs());
  }

  /** Returns the data of the masters when they were last read. Thread-safe. */
  Map<String, SiteMasters.Data> masters() {
    return lastMasters;
  }

  /** Returns the cut at which all shards were last seen, if there is one. */
  Optional<ArchivedCut> cut() {
    return isAtCut ? Optional.of(applied) : Optional.empty();
  }

  /** Like {@link #cut}, after comparing it with the current data of the masters. */
  Optional<ArchivedCut> verify(Map<String, SiteMasters.Data> masters) {
    lastMasters = masters;
    isAtCut = isAtCut && SiteMasters.areAt(applied, masters);
    return cut();
  }

  /**
   * Takes the next step toward the newest cut up to a time.
   *
   * @param limitMs no later cut may be applied, even if no earlier one can be reached
   * @return whether the standby is at that cut; if not, the topology has to change first
   */
  boolean advance(Topology topology, SiteRecord primary, long untilMs, long limitMs)
      throws IOException {
    SiteMasters masters = new SiteMasters(cluster, topology);
    Map<String, SiteMasters.Data> before = masters.read();
    verify(before);
    ArchiveTail.Plan plan = plan(before, primary, untilMs);
    if (untilMs == SiteRequest.LATEST) {
      restorableMs = plan.cut().untilMs();
    } else if (limitMs == SiteRequest.LATEST
        && Math.abs(cluster.nowMs() - lookaheadMs) >= LOOKAHEAD_INTERVAL_MS) {
      lookaheadMs = cluster.nowMs();
      restorableMs = plan(before, primary, SiteRequest.LATEST).cut().untilMs();
    }
    if (plan.cut().timeMs() > limitMs) {
      throw new IOException("the next restorable cut is later than --until");
    }
    List<SlotSet> slots = slotsOf(plan.cut());
    boolean isSyncing = topology.site().role() == SiteRole.SYNCING;
    if (!isSyncing && tryPrepareNewShards(masters, plan, slots.size())) {
      return false;
    }
    boolean hidesOtherSlots = plan.cut().shards().stream().anyMatch(ArchivedShard::hidesOtherSlots);
    KeyPlacement placement = plan.cut().placement();
    if (!slots.equals(topology.slots())
        || !placement.equals(topology.placement())
        || hidesOtherSlots && !topology.hasMoved()
        || !isSyncing && plan.steps().stream().anyMatch(step -> step.base().isPresent())) {
      SiteState syncing = topology.site().in(SiteRole.SYNCING);
      cluster.request(new SiteChange(topology, syncing, slots, placement, hidesOtherSlots));
      return false;
    }
    apply(masters, plan);
    applyConfiguration(plan.cut(), primary);
    if (isSyncing) {
      cluster.request(SiteChange.of(topology, topology.site().in(SiteRole.STANDBY)));
    }
    return !isSyncing;
  }

  private ArchiveTail.Plan plan(
      Map<String, SiteMasters.Data> masters, SiteRecord primary, long untilMs) throws IOException {
    Map<String, List<StreamPosition>> paths = new HashMap<>();
    masters.forEach((shard, data) -> paths.put(shard, data.path()));

    long fromMs = applied == null ? 0 : applied.timeMs();
    return archive
        .plan(paths, fromMs, Math.max(fromMs, untilMs), primary)
        .orElseThrow(() ->
            new IOException(
                "the destination has no restorable cut for this standby yet; check that the"
                    + " primary has backup-archive on and the same backup-destination"));
  }

  /**
   * Gives the standby the slots and rules of the cut that its data is at; returns false if it has
   * them. An interrupted step leaves those of a later cut, under which a primary would delete keys.
   */
  boolean tryRevertLayout(Topology topology, ArchivedCut cut) {
    List<SlotSet> slots = slotsOf(cut);
    slots.addAll(Collections.nCopies(topology.shards().size() - slots.size(), SlotSet.NONE));
    if (slots.equals(topology.slots()) && cut.placement().equals(topology.placement())) {
      return false;
    }
    cluster.request(
        new SiteChange(topology, topology.site(), slots, cut.placement(), topology.hasMoved()));
    return true;
  }

  /** Returns the slots of each shard. A shard that a cut leaves out has none. */
  private static List<SlotSet> slotsOf(ArchivedCut cut) {
    List<SlotSet> slots = new ArrayList<>();
    for (ArchivedShard shard : cut.shards()) {
      int index = Integer.parseInt(shard.name().substring(shard.name().lastIndexOf('-') + 1));
      while (slots.size() <= index) {
        slots.add(SlotSet.NONE);
      }
      slots.set(index, SlotSet.parse(shard.slots()));
    }
    return slots;
  }

  /**
   * Creates and loads the shards that a reshard has added, while the others serve reads and stay at
   * their cut. Returns false if there is nothing to do.
   */
  private boolean tryPrepareNewShards(SiteMasters masters, ArchiveTail.Plan plan, int shards)
      throws IOException {
    Topology topology = masters.topology();
    if (shards > topology.shards().size()) {
      List<SlotSet> slots = new ArrayList<>(topology.slots());
      slots.addAll(Collections.nCopies(shards - slots.size(), SlotSet.NONE));
      cluster.request(new SiteChange(topology, topology.site(), slots, topology.placement(), true));
      return true;
    }
    List<ReplayStep> loads =
        plan.steps().stream()
            .filter(step -> step.base().isPresent())
            .filter(step -> topology.shard(step.shard().name()).orElseThrow().slots().isEmpty())
            .toList();
    feed(masters, loads, Map.of());
    return !loads.isEmpty();
  }

  private void apply(SiteMasters masters, ArchiveTail.Plan plan) throws IOException {
    if (!plan.steps().isEmpty()) {
      Map<ReplayStep, byte[]> streams = prefetch(plan.steps());
      isAtCut = false;
      feed(masters, plan.steps(), streams);
      lastMasters = masters.read();
      if (!SiteMasters.areAt(plan.cut(), lastMasters)) {
        throw new ShardUnavailableException(
            "a shard",
            "the master has not applied the whole stream; see the nodes' logs, and compare their"
                + " release and 'databases' with the primary's");
      }
    }
    applied = plan.cut();
    isAtCut = true;
  }

  private Map<ReplayStep, byte[]> prefetch(List<ReplayStep> steps) throws IOException {
    Map<ReplayStep, byte[]> streams = new HashMap<>();
    if (steps.stream().mapToLong(ReplayStep::streamBytes).sum() <= MAX_PREFETCHED_BYTES) {
      ParallelRequests.run(
          steps,
          MAX_PARALLEL_FEEDS,
          step -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) step.streamBytes());
            archive.copy(step.stream(), bytes);
            return bytes.toByteArray();
          },
          streams::put);
    }
    return streams;
  }

  private void feed(SiteMasters masters, List<ReplayStep> steps, Map<ReplayStep, byte[]> streams)
      throws IOException {
    ParallelRequests.run(
        steps,
        Math.min(MAX_PARALLEL_FEEDS, cluster.maxParallelCalls()),
        step -> {
          OutputStream feed = masters.openFeed(step, appliedBytes);
          if (step.base().isPresent()) {
            BaseSnapshot base = step.base().get();
            log.accept(
                "Loading " + step.shard().name() + " from " + base.directory() + base.file());
            archive.copy(base, feed);
            // The master adopts the snapshot at this mark, which follows the checksum test.
            feed.write(step.shard().history().getBytes(StandardCharsets.US_ASCII));
          }
          if (streams.containsKey(step)) {
            feed.write(streams.get(step));
          } else {
            archive.copy(step.stream(), feed);
          }
          feed.flush();
          return step;
        },
        (_, _) -> {});
  }

  /** Also undoes local changes, with which a promoted site might stop the archive, for example. */
  private void applyConfiguration(ArchivedCut cut, SiteRecord primary) throws IOException {
    String path = archive.configurationAt(cut.untilMs(), primary).orElse(configurationPath);
    if (!path.equals(configurationPath)) {
      configuration = archive.readConfiguration(path);
      configurationPath = path;
    }
    if (configuration != null) {
      cluster.configure(configuration);
    }
  }
}
