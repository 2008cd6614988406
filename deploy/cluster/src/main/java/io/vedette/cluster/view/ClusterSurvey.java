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
import io.vedette.cluster.view.ClusterView.ProxyView;
import io.vedette.cluster.view.ClusterView.SentinelView;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    List<Entry> sentinels = inventory.members(ProcessRole.SENTINEL);
    List<SentinelReport> reports = Parallel.each(sentinels, this::querySentinel);
    Optional<SentinelReport> any = SentinelReport.newest(reports);
    Optional<SentinelReport> latest = any.filter(one -> !one.shards().isEmpty());
    List<Reply> listed = latest.map(SentinelReport::shards).orElse(List.of());
    Supplier<List<ShardView>> shards =
        Parallel.start(() -> Parallel.each(listed, shard -> queryShard(shard.fields())));
    BooleanSupplier hasMasters =
        () -> !listed.isEmpty() && shards.get().stream().allMatch(it -> it.master().isMaster());
    // Without a sentinel, only a write through a proxy can show that the masters still serve.
    boolean hasSentinel = reports.stream().anyMatch(SentinelReport::isReachable);
    Supplier<List<ProxyView>> proxies =
        Parallel.start(() ->
            hasSentinel
                ? queryProxies(hasMasters, "DBSIZE")
                : queryProxies(() -> true, writeToAllShards()));
    List<ShardView> served = shards.get().stream().filter(it -> it.master().isMaster()).toList();
    List<Optional<Problem>> refusals =
        Parallel.each(served, shard -> refusal(shard, inventory.access()));
    return new ClusterView(
        completed
            .get()
            .withReplicas(latest.map(it -> it.number("replicas")).orElse(inventory.replicas())),
        reports.stream().map(it -> new SentinelView(it.from(), it.refusal(), it.epoch())).toList(),
        shards.get(),
        nodes(listed),
        gaps(inventory, sentinels, reports),
        refusals.stream().flatMap(Optional::stream).toList(),
        proxies.get(),
        MemberView.latest(reports),
        latest.map(SentinelReport::zones).orElse(List.of()),
        latest.map(SentinelReport::zoneWarnings).orElse(List.of()),
        any.map(SentinelReport::recovery).orElse(RecoveryView.NONE),
        any.map(SentinelReport::group).orElse(GroupView.NONE),
        UpgradeView.newest(reports),
        NoticeView.of(reports),
        any.map(SentinelReport::moves).orElse(List.of()),
        any.map(SentinelReport::placement).orElse(KeyPlacement.DEFAULT));
  }

  private SentinelReport querySentinel(Entry sentinel) {
    return failed.stream()
        .filter(report -> report.from().equals(sentinel.address()))
        .findAny()
        .orElseGet(() -> SentinelReport.ask(sentinel.address(), inventory.access()));
  }

  private ShardView queryShard(Map<String, Reply> shard) {
    // Query the master before and after the replicas. The first offset defines "in sync" while
    // clients write; the second keeps replicas from appearing to be ahead of the master.
    CopyInfo before = queryCopyInfo(shard.get("master"));
    List<CopyInfo> replicas =
        Parallel.each(shard.get("replicas").items(), it -> queryReplica(it, before.offsetBytes()));
    return new ShardView(
        shard.get("name").text(),
        shard.get("slots").text(),
        Long.parseLong(shard.get("epoch").text()),
        before.offsetBytes(),
        before.reachable() ? queryCopyInfo(shard.get("master")) : before,
        replicas,
        Long.parseLong(shard.get("bytes").text()),
        Long.parseLong(shard.get("commands-per-second").text()));
  }

  /** Asks a replica that is behind once more, because the missing bytes may be in flight. */
  private CopyInfo queryReplica(Reply copy, long masterOffsetBytes) {
    CopyInfo replica = queryCopyInfo(copy);
    if (!replica.follows() || replica.offsetBytes() >= masterOffsetBytes) {
      return replica;
    }
    PollSleep.ms(STREAM_DELAY_MS);
    return queryCopyInfo(copy);
  }

  private CopyInfo queryCopyInfo(Reply copy) {
    return CopyInfo.ask(SentinelReport.address(copy.fields()), inventory.access());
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

  private static Optional<Problem> refusal(ShardView shard, ClientAccess access) {
    try (RespClient client = RespClient.connect(shard.master().address(), TIMEOUT_MS, access)) {
      // Deletes nothing, but is refused exactly where a write would be.
      Reply reply = client.call("DEL", keyIn(SlotSet.parse(shard.slots())));
      return reply instanceof Reply.Failure(String message)
              && !message.equals(SiteRole.STANDBY.writeRefusal().reply())
          ? Optional.of(refusal(shard.name(), message))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          ProblemCode.PROBE_FAILED.of(shard.name(), shard.name() + ": " + e.getMessage()));
    }
  }

  /** The proxies hold the writes during a handover of a master or of slots, so none fails. */
  static Problem refusal(String shard, String error) {
    return error.startsWith(ErrorCode.MOVED.prefix()) || error.contains("is handing over")
        ? ProblemCode.PROBE_FAILED.of(shard, shard + ": " + error, "wait for the handover to end")
        : ProblemCode.WRITES_REFUSED.of(shard, shard + ": " + error);
  }

  /** Returns a key in these slots, because a shard may reject keys of other slots. */
  private static String keyIn(SlotSet slots) {
    return "vedette:ready{" + (slots.isEmpty() ? "0" : SlotTags.within(slots)) + "}";
  }

  private static List<Problem> gaps(
      ClusterInventory inventory, List<Entry> sentinels, List<SentinelReport> reports) {
    List<String> running =
        inventory.processes().stream()
            .filter(one -> one.condition() == Condition.RUNNING)
            .map(Entry::name)
            .toList();
    List<Problem> gaps = new ArrayList<>();
    for (int i = 0; i < reports.size(); i++) {
      if (reports.get(i).isReachable()) {
        gaps.addAll(
            ConnectivityCheck.gaps(sentinels.get(i).name(), reports.get(i).processes(), running));
      }
    }
    return gaps;
  }

  private static Map<Address, String> nodes(List<Reply> shards) {
    Map<Address, String> nodes = new HashMap<>();
    for (Reply shard : shards) {
      Stream.concat(
              Stream.of(shard.fields().get("master")),
              shard.fields().get("replicas").items().stream())
          .map(Reply::fields)
          .forEach(copy -> nodes.put(SentinelReport.address(copy), copy.get("node").text()));
    }
    return nodes;
  }
}
