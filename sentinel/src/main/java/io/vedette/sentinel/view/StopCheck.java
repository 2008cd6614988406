package io.vedette.sentinel.view;

import io.vedette.control.message.DiskHealth;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Voters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a node or sentinel may stop. A healthy member must wait while another member of
 * one of its groups is unhealthy and the remaining ones would be no majority.
 *
 * <p>A rollout stops one member of a group at a time. If several are asked to stop and none would
 * remain, the operator is stopping the whole group, and nothing waits.
 *
 * <p>Does no I/O; times are milliseconds on one monotonic clock. Not thread-safe.
 */
public final class StopCheck {
  /** A waiting member repeats its request within this time, and a restart takes longer. */
  static final long WAITING_MS = 5_000;

  /** For this long after its request, a member that is gone counts as stopped on purpose. */
  static final long STOPPED_MS = 30_000;

  /**
   * The voting copies of a shard, or the voting sentinels.
   *
   * @param name the group as the operator knows it
   */
  record Group(String name, List<Member> members) {}

  record Member(String name, Endpoint control, boolean isHealthy) {}

  /** The time of the latest request that each member made while it was healthy. */
  private final Map<Endpoint, Long> requestsMs = new HashMap<>();

  /** Returns why the member must not stop now; empty if it may. */
  public Optional<String> objection(SentinelViews views, Endpoint member, long nowMs) {
    // Without a majority of the sentinels, the database is down whatever the member does.
    return objection(views.group().hasMajority() ? groups(views) : List.of(), member, nowMs);
  }

  Optional<String> objection(List<Group> groups, Endpoint member, long nowMs) {
    requestsMs.values().removeIf(requestMs -> nowMs - requestMs > STOPPED_MS);
    List<Group> own =
        groups.stream()
            .filter(
                group ->
                    group.members.stream()
                        .anyMatch(it -> it.control.equals(member) && it.isHealthy))
            .toList();
    if (!own.isEmpty()) {
      requestsMs.put(member, nowMs);
    }
    return own.stream()
        .filter(group -> needsEveryHealthyMember(group) && !isStopping(group, nowMs))
        .map(StopCheck::describe)
        .findFirst();
  }

  private static boolean needsEveryHealthyMember(Group group) {
    long healthy = group.members.stream().filter(Member::isHealthy).count();
    return healthy < group.members.size() && 2 * (healthy - 1) <= group.members.size();
  }

  private boolean isStopping(Group group, long nowMs) {
    int stopping = 0;
    for (Member member : group.members) {
      Long requestMs = requestsMs.get(member.control);
      if (requestMs != null && (!member.isHealthy || nowMs - requestMs <= WAITING_MS)) {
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

  private static List<Group> groups(SentinelViews views) {
    Set<Endpoint> running =
        views.processes().stream()
            .filter(process -> process.alive() && process.trouble().isEmpty())
            .map(ProcessView::control)
            .collect(Collectors.toSet());
    List<Group> groups = new ArrayList<>();
    groups.add(
        new Group(
            "the sentinels",
            views.group().voters().stream()
                .map(it -> new Member(it.toString(), it.control(), running.contains(it.control())))
                .toList()));
    for (Shard shard : views.topology().shards()) {
      Set<String> inSync =
          views.copies(shard.name()).stream()
              .filter(copy -> isInSync(copy, shard.voters()))
              .map(CopyView::node)
              .collect(Collectors.toSet());
      groups.add(
          new Group(
              shard.name(),
              shard.copies().stream()
                  .filter(copy -> shard.voters().isMember(copy.node()))
                  .map(
                      copy ->
                          new Member(
                              copy.node(),
                              copy.control(),
                              inSync.contains(copy.node()) && running.contains(copy.control())))
                  .toList()));
    }
    return groups;
  }

  private static boolean isInSync(CopyView copy, Voters voters) {
    return !copy.down()
        && !voters.outOfSync().contains(copy.node())
        && copy.report()
            .filter(report -> report.linkUp() && report.progress().intact())
            .filter(
                report ->
                    report.condition().stream().noneMatch(it -> it.disk() == DiskHealth.FAILED))
            .isPresent();
  }
}
