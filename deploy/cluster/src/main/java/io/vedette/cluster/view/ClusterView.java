package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.cluster.view.SentinelReport.Outcome;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.status.ClusterDocument.ProcessEntry;
import io.vedette.protocol.status.ClusterDocument.ShardEntry;
import io.vedette.protocol.status.UpgradeView;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.SiteRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A snapshot of a cluster's state: the sentinels' description of it, and the results of this tool's
 * own probes.
 *
 * @param sentinels one entry per sentinel, in inventory order
 * @param proxies one entry per proxy
 */
public record ClusterView(
    ClusterInventory inventory,
    List<SentinelReport> sentinels,
    List<ShardView> shards,
    List<FailedWrite> failedWrites,
    List<ProxyView> proxies) {
  /**
   * A test write that a master has not accepted.
   *
   * @param needsSiteRepair whether the cause is a fenced site or a missing archive
   */
  record FailedWrite(Problem problem, boolean needsSiteRepair) {
    /** Returns nothing for a standby, which is meant to refuse writes. */
    static Optional<FailedWrite> of(String shard, Refusal refusal) {
      String cause = shard + ": " + refusal.reply();
      // The proxies hold and resend such a write. The sentinels know whether that takes too long.
      Problem problem =
          refusal.is(ErrorCode.MOVED) || refusal.is(ErrorCode.READONLY)
              ? ProblemCode.PROBE_FAILED.of(
                  shard, cause, "wait for the migration or handover to end, or for a new lease")
              : ProblemCode.WRITES_REFUSED.of(shard, cause);
      boolean needsSiteRepair =
          refusal.is(ErrorCode.READONLY_SITE) && !refusal.equals(SiteRole.SYNCING.writeRefusal());
      return Optional.of(new FailedWrite(problem, needsSiteRepair))
          .filter(_ -> !refusal.equals(SiteRole.STANDBY.writeRefusal()));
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

  /** Queries the processes; see {@link ClusterSurvey}. */
  public static ClusterView look(ClusterInventory inventory) {
    return ClusterSurvey.of(inventory).view();
  }

  /** Returns the description by the sentinel with the newest topology; empty if none answers. */
  public ClusterDocument document() {
    return SentinelReport.newestDocument(sentinels);
  }

  public GroupView group() {
    return document().sentinels();
  }

  public KeyPlacement placement() {
    return document().placement();
  }

  /** Returns the state of a rolling upgrade; empty if no sentinel has a topology. */
  public Optional<UpgradeView> upgrade() {
    return Optional.of(document()).filter(it -> it.epoch() > 0).map(ClusterDocument::upgrade);
  }

  /** Returns the node that hosts the copy at each address. */
  public Map<Address, String> nodes() {
    Map<Address, String> nodes = new HashMap<>();
    document().shards().stream()
        .flatMap(ShardEntry::copies)
        .forEach(copy -> nodes.put(SentinelReport.addressOf(copy), copy.node()));
    return nodes;
  }

  /** Returns the days until the certificate or CA of each running TLS process expires, by name. */
  public SortedMap<String, Long> certificateDays() {
    SortedMap<String, Long> days = new TreeMap<>();
    sentinels.stream()
        .flatMap(it -> it.document().processes().stream())
        .filter(ProcessEntry::isAlive)
        .forEach(
            it -> it.certificateDays().ifPresent(left -> days.merge(it.name(), left, Math::min)));
    return days;
  }

  /** Returns the zone of the named process; empty if it has none. */
  public Optional<ZoneView> zoneOf(String process) {
    return document().zones().stream()
        .filter(zone -> zone.processes().contains(process))
        .findFirst();
  }

  /** Returns a process's membership state. */
  public MemberView member(Entry process) {
    List<ClusterDocument> documents = sentinels.stream().map(SentinelReport::document).toList();
    return MemberView.of(process.role().command(), process.name(), documents);
  }

  /** Asks all reachable sentinels, and returns their replies, the newest topology first. */
  public List<Reply> askSentinels(String... command) {
    List<SentinelReport> reachable =
        sentinels.stream()
            .filter(SentinelReport::isReachable)
            .sorted(SentinelReport.AGE.reversed())
            .toList();
    return Parallel.each(reachable, it -> ask(it.address(), command));
  }

  private Reply ask(Address sentinel, String... command) {
    try {
      return RespClient.callOnce(sentinel, SentinelReport.TIMEOUT_MS, inventory.access(), command);
    } catch (IOException e) {
      return new Reply.Failure(String.valueOf(e.getMessage()));
    }
  }

  /** Returns a proxy address for clients; empty if no proxy is known. */
  public Optional<Address> proxy() {
    return proxies.stream()
        .filter(ProxyView::serves)
        .findFirst()
        .or(() -> proxies.stream().findFirst())
        .map(ProxyView::address);
  }

  /** Like {@link #proxy}, but fails with the message if no proxy is known. */
  public Address requireProxy(String message) {
    return proxy().orElseThrow(() -> new ClusterException(message));
  }

  /** Returns one sentence per {@linkplain #obstacles obstacle}. */
  public List<String> missing() {
    return Problem.sentences(obstacles());
  }

  /** Like {@link #missing}, but ignores a site that must run so that it can be repaired. */
  public List<String> missingForStart() {
    List<Problem> missing = new ArrayList<>(obstacles());
    failedWrites.stream()
        .filter(FailedWrite::needsSiteRepair)
        .forEach(it -> missing.remove(it.problem));
    return Problem.sentences(missing);
  }

  /** Returns the pairs of running processes that cannot communicate. */
  public List<Problem> gaps() {
    List<String> running =
        inventory.processes().stream()
            .filter(it -> it.condition() == Condition.RUNNING)
            .map(Entry::name)
            .toList();
    List<Problem> gaps = new ArrayList<>();
    for (SentinelReport sentinel : sentinels) {
      if (sentinel.isReachable()) {
        String name = nameAt(ProcessRole.SENTINEL, sentinel.address());
        gaps.addAll(ConnectivityCheck.gaps(name, sentinel.document().processes(), running));
      }
    }
    return gaps;
  }

  /**
   * Returns the reasons why the cluster is not ready. Sentinels remember removed processes, so an
   * unreachable node counts only if it has copies, and an unreachable proxy only if no other proxy
   * serves.
   */
  public List<Problem> obstacles() {
    List<Problem> missing = new ArrayList<>();
    for (Entry node : inventory.members(ProcessRole.NODE)) {
      boolean isSpare = node.condition() == Condition.SILENT && !nodes().containsValue(node.name());
      if (node.condition() != Condition.RUNNING && !isSpare) {
        String reason = member(node).hasLeft() ? " (it shut down cleanly)" : "";
        missing.add(
            ProblemCode.PROCESS_DOWN.of(
                node.name(), node.name() + " " + node.condition().text() + reason));
      }
    }
    for (SentinelReport sentinel : sentinels) {
      String name = nameAt(ProcessRole.SENTINEL, sentinel.address());
      String title = "sentinel at " + sentinel.address();
      if (sentinel.outcome() == Outcome.AT_MAXCLIENTS) {
        missing.add(
            ProblemCode.PROBE_FAILED.of(
                name, title + " has reached maxclients", SentinelReport.MAXCLIENTS_REMEDY));
      } else if (!sentinel.isReachable()) {
        String cause = title + " is not responding: " + sentinel.refusal();
        missing.add(notServing(ProcessRole.SENTINEL, sentinel.address(), cause));
      } else if (sentinel.epoch() == 0) {
        missing.add(ProblemCode.NO_TOPOLOGY.of(name, title + " has no topology yet"));
      }
    }
    // This keeps a rolling restart from stopping a process that could not start again.
    upgrade()
        .map(UpgradeView::featureLevel)
        .filter(FeatureLevel::isObsolete)
        .ifPresent(level ->
            missing.add(
                ProblemCode.CONFIGURATION.of(
                    Problem.CLUSTER,
                    "the cluster is at " + level.describeObsolete(),
                    FeatureLevel.OBSOLETE_REMEDY)));
    missing.addAll(group().findings());
    missing.addAll(document().recovery().findings());
    boolean isServed = proxies.stream().anyMatch(ProxyView::serves);
    // A sentinel at maxclients still has the topology, and takes part in failovers.
    boolean lacksTopology =
        shards.isEmpty()
            && inventory.shards() > 0
            && sentinels.stream().noneMatch(it -> it.outcome() == Outcome.AT_MAXCLIENTS);
    if (lacksTopology && isServed) {
      missing.add(
          ProblemCode.NO_FAILOVER.of(
              Problem.CLUSTER, "all shards serve, but no sentinel answers, so none can fail over"));
    } else if (lacksTopology) {
      missing.add(
          ProblemCode.NO_TOPOLOGY.of(
              Problem.CLUSTER, "0 of " + inventory.shards() + " shards have a master"));
    }
    shards.forEach(shard -> missing.addAll(obstacles(shard)));
    failedWrites.forEach(it -> missing.add(it.problem));
    missing.addAll(gaps());
    for (ProxyView proxy : proxies) {
      if (!proxy.serves() && !(proxy.silent() && isServed)) {
        missing.add(
            notServing(
                ProcessRole.PROXY,
                proxy.address(),
                "proxy at " + proxy.address() + " is not ready: " + proxy.answer()));
      }
    }
    return Problem.ordered(missing);
  }

  /** A reshard starts a new shard with only a master, and moves no slots until it has replicas. */
  private List<Problem> obstacles(ShardView shard) {
    String name = shard.name();
    List<Problem> found = shard.obstacles(inventory.replicas());
    boolean isNew =
        shard.slots().isEmpty() && document().moves().stream().anyMatch(it -> it.to().equals(name));
    return isNew && !found.isEmpty()
        ? List.of(ProblemCode.REPLICA_SYNCING.of(name, "the reshard is creating " + name))
        : found;
  }

  private Problem notServing(ProcessRole role, Address address, String cause) {
    boolean isRunning =
        processAt(role, address).filter(it -> it.condition() == Condition.RUNNING).isPresent();
    return (isRunning ? ProblemCode.PROBE_FAILED : ProblemCode.PROCESS_DOWN)
        .of(nameAt(role, address), cause);
  }

  String nameAt(ProcessRole role, Address address) {
    return processAt(role, address).map(Entry::name).orElse(address.toString());
  }

  private Optional<Entry> processAt(ProcessRole role, Address address) {
    return inventory.members(role).stream().filter(it -> it.address().equals(address)).findFirst();
  }
}
