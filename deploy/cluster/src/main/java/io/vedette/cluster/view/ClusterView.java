package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot of a cluster's state: masters and replicas according to the sentinels, and the role
 * and offset that each shard copy reports.
 *
 * @param sentinels one entry per sentinel, in inventory order
 * @param nodes the node that hosts the copy at each address
 * @param gaps pairs of running processes that cannot communicate
 * @param refusals reasons why masters reject writes; empty if all accept them
 * @param proxies one entry per proxy
 * @param members membership state, by role and name
 * @param zoneWarnings what the loss of a zone would cost; these do not affect readiness
 * @param recovery what keeps the cluster from healing itself; a data loss does not affect readiness
 */
public record ClusterView(
    ClusterInventory inventory,
    List<SentinelView> sentinels,
    List<ShardView> shards,
    Map<Address, String> nodes,
    List<String> gaps,
    List<String> refusals,
    List<ProxyView> proxies,
    Map<String, MemberView> members,
    List<ZoneView> zones,
    List<String> zoneWarnings,
    RecoveryView recovery,
    GroupView group,
    NoticeView notices) {
  private static final int TIMEOUT_MS = 2000;

  /**
   * A sentinel and its highest known epoch.
   *
   * @param refusal why the query failed; empty on success
   */
  public record SentinelView(Address address, String refusal, long epoch) {
    public boolean reachable() {
      return refusal.isEmpty();
    }
  }

  /**
   * The state of a proxy.
   *
   * @param answer {@code PONG} if it serves all shards; otherwise the error
   * @param silent whether it is unreachable from all sentinels
   */
  public record ProxyView(Address address, String answer, boolean silent) {
    public boolean serves() {
      return answer.equals("PONG");
    }
  }

  public ClusterView {
    sentinels = List.copyOf(sentinels);
    shards = List.copyOf(shards);
    nodes = Map.copyOf(nodes);
    gaps = List.copyOf(gaps);
    refusals = List.copyOf(refusals);
    proxies = List.copyOf(proxies);
    members = Map.copyOf(members);
  }

  /** Queries the processes in parallel, so that the timeouts of unresponsive ones overlap. */
  public static ClusterView look(ClusterInventory inventory) {
    List<Entry> sentinels = inventory.members(ProcessRole.SENTINEL);
    List<SentinelReport> words =
        Parallel.each(sentinels, one -> SentinelReport.ask(one.address(), inventory.access()));
    Optional<SentinelReport> any = SentinelReport.newest(words);
    Optional<SentinelReport> latest = any.filter(one -> !one.shards().isEmpty());
    List<Reply> newest = latest.map(SentinelReport::shards).orElse(List.of());
    List<ShardView> shards =
        Parallel.each(newest, shard -> ask(shard.fields(), inventory.access()));
    List<ShardView> masters = shards.stream().filter(one -> one.master().isMaster()).toList();
    List<Optional<String>> refusals =
        Parallel.each(masters, shard -> refusal(shard, inventory.access()));
    boolean hasMasters = !newest.isEmpty() && masters.size() == newest.size();
    return new ClusterView(
        latest.map(one -> inventory.withReplicas(one.number("replicas"))).orElse(inventory),
        words.stream()
            .map(one -> new SentinelView(one.from(), one.refusal(), one.epoch()))
            .toList(),
        shards,
        nodes(newest),
        gaps(inventory, sentinels, words),
        refusals.stream().flatMap(Optional::stream).toList(),
        Parallel.each(
            inventory.members(ProcessRole.PROXY),
            one ->
                new ProxyView(
                    one.address(),
                    askProxy(one, inventory.access(), hasMasters),
                    one.condition() == Condition.SILENT)),
        MemberView.latest(words),
        latest.map(SentinelReport::zones).orElse(List.of()),
        latest.map(SentinelReport::zoneWarnings).orElse(List.of()),
        any.map(SentinelReport::recovery).orElse(RecoveryView.NONE),
        any.map(SentinelReport::group).orElse(GroupView.NONE),
        NoticeView.of(words));
  }

  /** Returns the warnings that do not concern zones. They do not affect readiness. */
  public List<String> warnings() {
    return Stream.concat(group.warnings().stream(), notices.warnings().stream()).toList();
  }

  /** Returns the zone of the named process; empty if it has none. */
  public Optional<ZoneView> zoneOf(String process) {
    return zones.stream().filter(zone -> zone.processes().contains(process)).findFirst();
  }

  /** Returns a process's membership state. */
  public MemberView member(Entry process) {
    return members.getOrDefault(
        MemberView.key(process.role().command(), process.name()), MemberView.NONE);
  }

  private static List<String> gaps(
      ClusterInventory inventory, List<Entry> sentinels, List<SentinelReport> words) {
    List<String> running =
        inventory.processes().stream()
            .filter(one -> one.condition() == Condition.RUNNING)
            .map(Entry::name)
            .toList();
    List<String> gaps = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).isReachable()) {
        gaps.addAll(
            ConnectivityCheck.gaps(sentinels.get(i).name(), words.get(i).processes(), running));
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

  /** Returns a proxy address for clients; empty if no proxy is known. */
  public Optional<Address> proxy() {
    return proxies.stream()
        .filter(ProxyView::serves)
        .findFirst()
        .or(() -> proxies.stream().findFirst())
        .map(ProxyView::address);
  }

  /**
   * Returns the reasons why the cluster is not ready. Sentinels remember removed processes, so an
   * unreachable node counts only if it has copies, and an unreachable proxy only if no other proxy
   * serves.
   */
  public List<String> missing() {
    List<String> missing = new ArrayList<>();
    for (Entry node : inventory.members(ProcessRole.NODE)) {
      boolean isSpare = node.condition() == Condition.SILENT && !nodes.containsValue(node.name());
      if (node.condition() != Condition.RUNNING && !isSpare) {
        String reason = member(node).hasLeft() ? " (it shut down cleanly)" : "";
        missing.add(node.name() + " " + node.condition().text() + reason);
      }
    }
    for (SentinelView sentinel : sentinels) {
      if (!sentinel.reachable()) {
        missing.add(
            "sentinel at " + sentinel.address() + " is not responding: " + sentinel.refusal());
      } else if (sentinel.epoch() == 0) {
        missing.add("sentinel at " + sentinel.address() + " has no topology yet");
      }
    }
    missing.addAll(group.problems());
    missing.addAll(recovery.problems());
    if (shards.isEmpty() && inventory.shards() > 0) {
      missing.add("0 of " + inventory.shards() + " shards have a master");
    }
    shards.forEach(shard -> missing.addAll(shard.missing(inventory.replicas())));
    missing.addAll(refusals);
    missing.addAll(gaps);
    boolean isServed = proxies.stream().anyMatch(ProxyView::serves);
    for (ProxyView proxy : proxies) {
      if (!proxy.serves() && !(proxy.silent() && isServed)) {
        missing.add("proxy at " + proxy.address() + " is not ready: " + proxy.answer());
      }
    }
    return missing;
  }

  private static Optional<String> refusal(ShardView shard, ClientAccess access) {
    try (RespClient client = RespClient.connect(shard.master().address(), TIMEOUT_MS, access)) {
      // Deletes nothing, but is refused exactly where a write would be.
      Reply reply = client.call("DEL", keyIn(SlotSet.parse(shard.slots())));
      return reply instanceof Reply.Failure(String message)
          ? Optional.of(shard.name() + ": " + message)
          : Optional.empty();
    } catch (IOException e) {
      return Optional.of(shard.name() + ": " + e.getMessage());
    }
  }

  /** Returns a key in these slots, because a shard may reject keys of other slots. */
  private static String keyIn(SlotSet slots) {
    int i = 0;
    byte[] tag = {'0'};
    while (!slots.isEmpty() && !slots.contains(Slots.slotOf(tag))) {
      tag = Integer.toString(++i).getBytes(StandardCharsets.US_ASCII);
    }
    return "vedette:ready{" + i + "}";
  }

  private static ShardView ask(Map<String, Reply> shard, ClientAccess access) {
    // Query the master before and after the replicas. The first offset defines "in sync" while
    // clients write; the second keeps replicas from appearing to be ahead of the master.
    Address master = SentinelReport.address(shard.get("master").fields());
    long beforeBytes = CopyInfo.ask(master, access).offsetBytes();
    List<CopyInfo> replicas = new ArrayList<>();
    for (Reply replica : shard.get("replicas").items()) {
      replicas.add(CopyInfo.ask(SentinelReport.address(replica.fields()), access));
    }
    return new ShardView(
        shard.get("name").text(),
        shard.get("slots").text(),
        Long.parseLong(shard.get("epoch").text()),
        beforeBytes,
        CopyInfo.ask(master, access),
        replicas,
        Long.parseLong(shard.get("bytes").text()),
        Long.parseLong(shard.get("commands-per-second").text()));
  }

  /**
   * @param hasMasters whether every shard has a master; if not, DBSIZE would block
   */
  private static String askProxy(Entry proxy, ClientAccess access, boolean hasMasters) {
    if (proxy.condition() != Condition.RUNNING) {
      return "process " + proxy.condition().text();
    }
    try (RespClient client = RespClient.connect(proxy.address(), TIMEOUT_MS, access)) {
      String pong = client.call("PING").text();
      if (!hasMasters) {
        return pong.equals("PONG") ? "waiting for masters" : pong;
      }
      // The proxy answers PING itself, while DBSIZE needs every shard's master.
      return client.call("DBSIZE") instanceof Reply.Failure(String message) ? message : pong;
    } catch (IOException e) {
      return e.getMessage();
    }
  }
}
