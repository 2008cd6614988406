package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.NoSentinelReachableException;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.SlotTags;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.cluster.view.ClusterView.FailedWrite;
import io.vedette.cluster.view.ClusterView.ProxyView;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.status.ClusterDocument.CopyEntry;
import io.vedette.protocol.status.ClusterDocument.ShardEntry;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Queries the processes of a cluster for a {@link ClusterView}. It asks the sentinels first, and
 * then all other processes in parallel, so a silent host costs one timeout in each of the two
 * rounds.
 */
public final class ClusterSurvey {
  /** Covers the stream that is in flight. A master of release 0.10 delays it by up to 10 ms. */
  private static final int STREAM_DELAY_MS = 20;

  private static final int TIMEOUT_MS = 2000;
  private static final int PROBE_TIMEOUT_MS = 500;
  private static final int PROBE_KEYS_PER_SHARD = 4;

  private final ClusterInventory inventory;

  /** The sentinels that have just failed to answer. They are not asked again. */
  private final List<SentinelReport> failed;

  private ClusterSurvey(ClusterInventory inventory, List<SentinelReport> failed) {
    this.inventory = inventory;
    this.failed = failed;
  }

  /** Prepares a survey of known processes. */
  public static ClusterSurvey of(ClusterInventory inventory) {
    return new ClusterSurvey(inventory, List.of());
  }

  /**
   * Prepares a survey of the processes that these sentinels list. Throws like {@link
   * ClusterInventory#of}.
   */
  public static ClusterSurvey through(List<Address> sentinels, ClientAccess access) {
    List<SentinelReport> reports = Parallel.each(sentinels, it -> SentinelReport.ask(it, access));
    return new ClusterSurvey(
        SentinelReport.inventory(reports, access),
        reports.stream().filter(report -> !report.isReachable()).toList());
  }

  /** Like {@link #through}, but waits for sentinels that accept the connection and stay silent. */
  public static ClusterSurvey awaitThrough(
      List<Address> sentinels, ClientAccess access, Timeout timeout, Consumer<String> progress) {
    long startMs = MonotonicClock.nowMs();
    for (int round = 0; ; round++) {
      long askedMs = MonotonicClock.nowMs();
      try {
        return through(sentinels, access);
      } catch (NoSentinelReachableException e) {
        boolean isStalled =
            MonotonicClock.nowMs() - askedMs >= SentinelReport.TIMEOUT_MS
                && Parallel.each(sentinels, ClusterSurvey::isListening).contains(true);
        if (!isStalled || timeout.hasExpiredSince(startMs)) {
          throw e;
        }
      }
      if (round == 0) {
        progress.accept("waiting for a sentinel to respond");
      }
    }
  }

  private static boolean isListening(Address address) {
    try (RespClient _ = RespClient.connect(address, PROBE_TIMEOUT_MS)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  public ClusterInventory inventory() {
    return inventory;
  }

  ClusterView view() {
    return view(UnaryOperator.identity());
  }

  /** Returns a view whose inventory has the HTTP ports that the processes report. */
  public ClusterView viewWithHttpPorts() {
    return view(HttpPorts::find);
  }

  private ClusterView view(UnaryOperator<ClusterInventory> completion) {
    Supplier<ClusterInventory> completed = Parallel.start(() -> completion.apply(inventory));
    List<SentinelReport> reports =
        Parallel.each(inventory.members(ProcessRole.SENTINEL), this::querySentinel);
    Optional<SentinelReport> newest = SentinelReport.newest(reports);
    List<ShardEntry> listed = SentinelReport.newestDocument(reports).shards();
    Supplier<List<ShardView>> shards =
        Parallel.start(() -> Parallel.each(listed, this::queryShard));
    BooleanSupplier hasMasters =
        () -> !listed.isEmpty() && shards.get().stream().allMatch(it -> it.master().isMaster());
    // Without a sentinel, only a write through a proxy can show that the masters still serve.
    Supplier<List<ProxyView>> proxies =
        Parallel.start(() ->
            newest.isPresent()
                ? queryProxies(hasMasters, "DBSIZE")
                : queryProxies(() -> true, writeToAllShards()));
    List<ShardView> served = shards.get().stream().filter(it -> it.master().isMaster()).toList();
    List<FailedWrite> failedWrites =
        Parallel.each(served, this::probeWrite).stream().flatMap(Optional::stream).toList();
    int replicas = listed.isEmpty() ? inventory.replicas() : newest.get().number("replicas");
    return new ClusterView(
        completed.get().withReplicas(replicas), reports, shards.get(), failedWrites, proxies.get());
  }

  private SentinelReport querySentinel(Entry sentinel) {
    return failed.stream()
        .filter(report -> report.address().equals(sentinel.address()))
        .findAny()
        .orElseGet(() -> SentinelReport.ask(sentinel.address(), inventory.access()));
  }

  private ShardView queryShard(ShardEntry shard) {
    // Query the master before and after the replicas. The first offset defines "in sync" while
    // clients write; the second keeps replicas from appearing to be ahead of the master.
    CopyInfo before = queryCopyInfo(shard.master());
    List<CopyInfo> replicas =
        Parallel.each(shard.replicas(), it -> queryReplica(it, before.offsetBytes()));
    return new ShardView(
        shard.name(),
        shard.slots(),
        shard.epoch(),
        before.offsetBytes(),
        before.reachable() ? queryCopyInfo(shard.master()) : before,
        replicas,
        shard.bytes(),
        shard.commandsPerSecond());
  }

  /** Asks a replica that is behind once more, because the missing bytes may be in flight. */
  private CopyInfo queryReplica(CopyEntry copy, long masterOffsetBytes) {
    CopyInfo replica = queryCopyInfo(copy);
    if (!replica.follows() || replica.offsetBytes() >= masterOffsetBytes) {
      return replica;
    }
    PollSleep.ms(STREAM_DELAY_MS);
    return queryCopyInfo(copy);
  }

  private CopyInfo queryCopyInfo(CopyEntry copy) {
    return CopyInfo.ask(SentinelReport.addressOf(copy), inventory.access());
  }

  private List<ProxyView> queryProxies(BooleanSupplier hasMasters, String... probe) {
    return Parallel.each(
        inventory.members(ProcessRole.PROXY),
        it ->
            new ProxyView(
                it.address(),
                queryProxy(it, hasMasters, probe),
                it.condition() == Condition.SILENT));
  }

  /**
   * @param hasMasters waits for the shards, and returns whether each has a master; if not, the
   *     probe would block
   * @param probe a command that needs every shard's master
   */
  private String queryProxy(Entry proxy, BooleanSupplier hasMasters, String... probe) {
    if (proxy.condition() != Condition.RUNNING) {
      return "process " + proxy.condition().text();
    }
    try (RespClient client = RespClient.connect(proxy.address(), TIMEOUT_MS, inventory.access())) {
      String pong = client.call("PING").text();
      if (!hasMasters.getAsBoolean()) {
        return pong.equals("PONG") ? "waiting for masters" : pong;
      }
      String version = client.call("INFO", "replication").infoFields().get("topology_version");
      if (TopologyVersion.NONE.toString().equals(version)) {
        // The proxy would hold the probe.
        return "waiting for the topology";
      }
      return client.call(probe) instanceof Reply.Failure(String message) ? message : pong;
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  /** The shards' slots are unknown, so this names keys all over the range. None of them exists. */
  private String[] writeToAllShards() {
    int keys = PROBE_KEYS_PER_SHARD * Math.max(1, inventory.shards());
    return Stream.concat(
            Stream.of("DEL"), IntStream.range(0, keys).mapToObj(i -> keyIn(SlotSet.even(i, keys))))
        .toArray(String[]::new);
  }

  private Optional<FailedWrite> probeWrite(ShardView shard) {
    // Deletes nothing, but is refused exactly where a write would be.
    String[] probe = {"DEL", keyIn(SlotSet.parse(shard.slots()))};
    try {
      Reply reply =
          RespClient.callOnce(shard.master().address(), TIMEOUT_MS, inventory.access(), probe);
      return reply instanceof Reply.Failure failure
          ? FailedWrite.of(shard.name(), failure.refusal())
          : Optional.empty();
    } catch (IOException e) {
      String cause = shard.name() + ": " + e.getMessage();
      return Optional.of(new FailedWrite(ProblemCode.PROBE_FAILED.of(shard.name(), cause), false));
    }
  }

  /** Returns a key in these slots, because a shard may reject keys of other slots. */
  private static String keyIn(SlotSet slots) {
    return "vedette:ready{" + (slots.isEmpty() ? "0" : SlotTags.within(slots)) + "}";
  }
}
