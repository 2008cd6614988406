package io.vedette.sentinel.view;

import io.vedette.control.message.HealthReport;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Voters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a node or sentinel may stop. A healthy member must wait while another member of
 * one of its groups is stopping, or is unhealthy and the remaining ones would be no majority.
 *
 * <p>If all healthy members of a group got SIGTERM at the same time, the operator is stopping the
 * whole group, and nothing waits. A rollout or rollback terminates one member after another.
 *
 * <p>Does no I/O; times are milliseconds on one monotonic clock. Not thread-safe.
 */
public final class StopCheck {
  /**
   * Requests within this interval count as part of the same shutdown. A waiting member repeats its
   * request sooner, and a restart takes longer.
   */
  static final long WINDOW_MS = 5_000;

  /** For this long after its last request, a member that is gone counts as stopped on purpose. */
  static final long STOPPED_MS = 60_000;

  /**
   * The voting copies of a shard, or the voting sentinels.
   *
   * @param name the group as the operator knows it
   */
  record Group(String name, List<Member> members) {}

  record Member(String name, Endpoint control, boolean isHealthy) {}

  /** The first and the latest of the requests that a healthy member has made since its SIGTERM. */
  private record Requests(long firstMs, long lastMs) {}

  private final Map<Endpoint, Requests> requests = new HashMap<>();
  private final StopGrants grants = new StopGrants();
  private final Endpoint self;

  /**
   * @param self the control address of this sentinel
   */
  public StopCheck(Endpoint self) {
    this.self = self;
  }

  /** Returns why the member must not stop now; empty if it may. */
  public Optional<Refusal> refusal(SentinelViews views, Endpoint member, long nowMs) {
    return refusal(groups(views, member), member, nowMs);
  }

  Optional<Refusal> refusal(List<Group> groups, Endpoint member, long nowMs) {
    requests.values().removeIf(old -> nowMs - old.lastMs > STOPPED_MS);
    List<Group> own =
        groups.stream()
            .filter(group ->
                group.members.stream().anyMatch(it -> it.control.equals(member) && it.isHealthy))
            .toList();
    if (own.isEmpty()) {
      return Optional.empty();
    }
    Requests earlier = requests.get(member);
    long firstMs = earlier != null && nowMs - earlier.lastMs <= WINDOW_MS ? earlier.firstMs : nowMs;
    requests.put(member, new Requests(firstMs, nowMs));
    List<Group> staying = own.stream().filter(group -> !isStopping(group, firstMs)).toList();
    List<Member> peers = staying.stream().flatMap(group -> group.members.stream()).toList();
    return staying.stream()
        .filter(StopCheck::needsEveryHealthyMember)
        .map(StopCheck::describe)
        .findFirst()
        .or(() -> grants.request(member, peers, nowMs).map(peer -> peer.name + " stops first"))
        .map(Refusal::tryAgain);
  }

  /** Records that a member is shutting down, although it may still look healthy. */
  public void renewGrant(Endpoint member, long nowMs) {
    grants.renew(member, nowMs);
  }

  private static boolean needsEveryHealthyMember(Group group) {
    long healthy = group.members.stream().filter(Member::isHealthy).count();
    return healthy < group.members.size() && 2 * (healthy - 1) <= group.members.size();
  }

  /**
   * Returns whether all healthy members, and at least two members, got SIGTERM at about this time.
   */
  private boolean isStopping(Group group, long sigtermMs) {
    int stopping = 0;
    for (Member member : group.members) {
      Requests made = requests.get(member.control);
      if (made != null && Math.abs(made.firstMs - sigtermMs) <= WINDOW_MS) {
        stopping++;
      } else if (member.isHealthy) {
        return false;
      }
    }
    return stopping > 1;
  }

  private static String describe(Group group) {
    return group.name
        + " would have no majority until this is healthy again: "
        + group.members.stream()
            .filter(member -> !member.isHealthy)
            .map(Member::name)
            .collect(Collectors.joining(", "));
  }

  private List<Group> groups(SentinelViews views, Endpoint requester) {
    Set<Endpoint> running =
        views.processes().stream()
            .filter(process -> process.alive() && process.problem().isEmpty())
            .map(ProcessView::control)
            .collect(Collectors.toCollection(HashSet::new));
    if (!views.diskStall().isEmpty()) {
      // This sentinel cannot vote, and no other sentinel knows that.
      running.remove(self);
    }
    List<Group> groups = new ArrayList<>();
    // If the sentinels have already lost their majority, delaying a shutdown cannot preserve it.
    if (views.group().hasMajority()) {
      groups.add(
          new Group(
              "the sentinels",
              views.group().voters().stream()
                  .map(
                      it -> new Member(it.toString(), it.control(), running.contains(it.control())))
                  .toList()));
    }
    for (Shard shard : views.topology().shards()) {
      Map<String, CopyView> seen = new HashMap<>();
      views.copies(shard.name()).forEach(copy -> seen.put(copy.node(), copy));
      List<Member> members = new ArrayList<>();
      for (CopyLocation copy : shard.copies()) {
        if (shard.voters().isMember(copy.node())) {
          CopyView view = seen.get(copy.node());
          // The requester counts as healthy if it has data, even without a replication link. Its
          // data is needed most when it has just lost its master.
          boolean isHealthy =
              hasData(view, shard.voters())
                  && (copy.control().equals(requester)
                      || running.contains(copy.control()) && isWorking(view));
          members.add(new Member(copy.node(), copy.control(), isHealthy));
        }
      }
      groups.add(new Group(shard.name(), members));
    }
    return groups;
  }

  private static boolean hasData(CopyView copy, Voters voters) {
    return !voters.outOfSync().contains(copy.node())
        && copy.report().filter(report -> report.progress().intact()).isPresent();
  }

  private static boolean isWorking(CopyView copy) {
    HealthReport report = copy.report().orElseThrow();
    return !copy.down() && report.linkUp() && report.condition().disk().isWorking();
  }
}
