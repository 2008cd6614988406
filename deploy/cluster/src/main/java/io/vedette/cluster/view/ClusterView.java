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
   * One sentinel: the highest epoch it knows.
   *
   * @param refusal why it does not answer; empty: it does
   */
  public record SentinelView(Address address, String refusal, long epoch) {
    public boolean reachable() {
      return refusal.isEmpty();
    }
  }

  /**
   * One proxy.
   *
   * @param answer {@code PONG} when it serves all shards, else what it said or why it could not be
   *     asked
   * @param silent whether no sentinel hears it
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

  /** What the membership knows of a process. */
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

  /** Where clients of the whole database connect; empty while no proxy is known. */
  public Optional<Address> proxy() {
    return proxies.stream()
        .filter(ProxyView::serves)
        .findFirst()
        .or(() -> proxies.stream().findFirst())
        .map(ProxyView::address);
  }

  /**
   * What is missing until the cluster is ready for use; empty when it is. Sentinels remember
   * processes that were taken away: a silent node is missed if it has copies, and a silent proxy if
   * no other serves.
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

  /** Of its own: a shard may refuse those of others. */
  private static String keyIn(SlotSet slots) {
    int i = 0;
    byte[] tag = {'0'};
    while (!slots.isEmpty() && !slots.contains(Slots.slotOf(tag))) {
      tag = Integer.toString(++i).getBytes(StandardCharsets.US_ASCII);
    }
    return "vedette:ready{" + i + "}";
  }

  private static ShardView ask(Map<String, Reply> shard, ClientAccess access) {
    // The master on both sides: replicas that have what it had are in sync while clients write, and
    // an offset read earlier cannot pass for one that is ahead of its master.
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
   * @param hasMasters whether all shards have one; without, the proxy would make us wait for it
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
      // PING is the proxy's own; DBSIZE takes the masters of all shards.
      return client.call("DBSIZE") instanceof Reply.Failure(String message) ? message : pong;
    } catch (IOException e) {
      return e.getMessage();
    }
  }
}
