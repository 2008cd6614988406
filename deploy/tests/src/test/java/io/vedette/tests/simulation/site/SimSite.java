package io.vedette.tests.simulation.site;

import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.world.SimProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A simulated cluster with its sentinels' site jobs and archiver, and its view of the destination.
 */
final class SimSite {
  static final long CUT_INTERVAL_MS = 300;

  private static final Map<String, String> ARCHIVE =
      Map.of("backup-destination", "/backups", "backup-archive", "yes");

  private final String name;
  private final SimCluster cluster;
  private final SimProcess operator;
  private final SimStorage storage;
  private final List<String> keys;
  private final Consumer<String> log;

  /** More than one job runs while sentinels disagree about which of them should. */
  private final List<SimSiteJob> jobs = new ArrayList<>();

  private SimArchiver archiver;
  private long archiverTerm;
  private long cutDueMs;
  private boolean isStorageDown;
  private long delayMs;
  private int loadedSnapshots;

  SimSite(
      SimProcess operator,
      SimClusterLayout layout,
      NavigableMap<String, byte[]> files,
      List<String> keys,
      Consumer<String> log) {
    this.name = layout.isStandby() ? "second" : "first";
    this.cluster = new SimCluster(operator.network(), layout);
    this.operator = operator;
    this.storage = new SimStorage(files, "", () -> isStorageDown);
    this.keys = keys;
    this.log = log;
    cluster.sentinels().forEach(sentinel -> sentinel.setSettings(ARCHIVE));
  }

  SimCluster cluster() {
    return cluster;
  }

  SimProcess operator() {
    return operator;
  }

  SimStorage storage() {
    return storage;
  }

  Set<String> sentinelIds() {
    return Set.of(name);
  }

  SiteRole role() {
    return cluster.topology().site().role();
  }

  void log(String line) {
    loadedSnapshots += line.contains("Loading") ? 1 : 0;
    log.accept(name + ": " + line);
  }

  int loadedSnapshots() {
    return loadedSnapshots;
  }

  void setStorageDown(boolean isDown) {
    isStorageDown = isDown;
  }

  /** Restarts the jobs, as a change of {@code backup-destination} does. Pending requests end. */
  void restartJobs() {
    jobs.clear();
    archiver = null;
  }

  void setDelayMs(long newDelayMs) {
    delayMs = newDelayMs;
  }

  long archivedUntilMs() {
    return archiver == null ? 0 : archiver.archivedUntilMs();
  }

  /** Returns the time up to which the site reports that it has all writes. */
  long reportedCutMs() {
    return jobs.stream().mapToLong(job -> job.controller().status().cutMs()).max().orElse(0);
  }

  String error() {
    return jobs.stream()
        .map(job -> job.controller().status().error())
        .collect(Collectors.joining("; "));
  }

  void request(SiteRequest request) {
    jobs.forEach(job -> job.controller().request(request));
  }

  /** Starts a job on a running sentinel, beside the current ones. */
  void addJob() {
    List<SimSentinel> running = cluster.sentinels().stream().filter(SimSentinel::isAlive).toList();
    if (!running.isEmpty()) {
      jobs.add(new SimSiteJob(this, operator.scheduler().pick(running)));
    }
  }

  /** Ends all jobs but the newest. */
  void stopOverlappingJobs() {
    jobs.subList(0, Math.max(0, jobs.size() - 1)).clear();
  }

  /** Lets an overlapping job run between two steps of another. */
  void interleave() {
    if (jobs.size() > 1 && operator.scheduler().random().nextInt(3) == 0) {
      operator.scheduler().pick(jobs).runRoundIfDue();
    }
  }

  /** Runs the jobs and the archiver, if they are due. */
  void work(BiConsumer<Long, Map<String, List<String>>> states) {
    if (jobs.removeIf(job -> !job.isAlive())) {
      archiver = null;
    }
    if (jobs.isEmpty()) {
      addJob();
    }
    for (SimSiteJob job : List.copyOf(jobs)) {
      job.controller().setDelayMs(delayMs);
      job.runRoundIfDue();
    }
    SiteState site = cluster.topology().site();
    if (!site.role().isArchiving() || site.term() != archiverTerm) {
      archiver = null;
      archiverTerm = site.term();
    }
    if (site.role().isArchiving()
        && !jobs.isEmpty()
        && !cluster.topology().isNone()
        && operator.wallMs() >= cutDueMs) {
      try {
        archiver = archiver == null ? new SimArchiver(this, site.term()) : archiver;
        archiver.archive(states);
      } catch (IOException e) {
        operator.scheduler().trace(() -> name + " cannot archive: " + e.getMessage());
      }
      cutDueMs = operator.wallMs() + CUT_INTERVAL_MS;
    }
  }

  /** Reads each list from the memory of the master whose shard has its slot. */
  Map<String, List<String>> lists(Topology topology, Cut cut) {
    Map<String, List<String>> lists = new TreeMap<>();
    for (ShardPosition at : cut.shards()) {
      String master = topology.shard(at.shard()).orElseThrow().master();
      lists.putAll(cluster.node(master).lists(at.shard(), keysIn(at.slots(), cut.placement())));
    }
    return lists;
  }

  List<String> keysIn(SlotSet slots, KeyPlacement placement) {
    return keys.stream()
        .filter(key -> slots.contains(placement.slotOf(key.getBytes(StandardCharsets.US_ASCII))))
        .toList();
  }

  @Override
  public String toString() {
    return name + " (" + role().text() + ")";
  }
}
