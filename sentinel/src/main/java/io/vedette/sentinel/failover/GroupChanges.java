package io.vedette.sentinel.failover;

import io.vedette.control.message.DownVotes;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.SentinelGroup.Member;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.Electorate;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the next change of the {@link SentinelGroup}. A change adds or removes one voter, so the
 * majorities before and after it overlap.
 *
 * <ul>
 *   <li>A sentinel that asks to join is added. If a silent voter has its name, that voter is
 *       removed first, because the sentinel has moved or replaces it.
 *   <li>A voter is removed on an operator's request.
 *   <li>A majority of the new group must be running.
 *   <li>Every master must know the current group. Otherwise it could hold a lease from a majority
 *       that does not overlap with the next one.
 * </ul>
 */
public final class GroupChanges {
  /** The time after startup in which every running process sends several heartbeats. */
  private static final int STARTUP_MS = 3_000;

  private static final int REQUEST_MS = 10_000;

  private final SentinelConfig config;
  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final long startMs;
  private Optional<Member> leaving = Optional.empty();
  private long requestedMs;

  GroupChanges(SentinelConfig config, VoteLedger ledger, HealthMonitor monitor, long nowMs) {
    this.config = config;
    this.ledger = ledger;
    this.monitor = monitor;
    this.startMs = nowMs;
  }

  /** Returns whether a running sentinel may not have been heard yet. */
  public boolean isStarting(long nowMs) {
    return nowMs - startMs < STARTUP_MS;
  }

  boolean isRequested() {
    return leaving.isPresent() || monitor.electorate().forced().isPresent();
  }

  /** Returns the error reply; empty if the request is accepted. */
  Optional<Refusal> requestRemoval(String nameOrAddress, long nowMs) {
    SentinelGroup group = current(nowMs);
    List<Member> found = group.find(nameOrAddress);
    if (found.size() != 1) {
      return Optional.of(
          Refusal.error(
              nameOrAddress + " is not exactly one of the voting sentinels " + group.members()));
    }
    if (group.members().size() == 1) {
      return Optional.of(
          Refusal.error(nameOrAddress + " is the only voting sentinel: add another one first"));
    }
    Optional<Refusal> obstacle =
        conflict(nowMs).or(() -> obstacle(without(group, found.getFirst()), nowMs));
    if (obstacle.isPresent()) {
      String reason = "cannot remove " + nameOrAddress + ": " + obstacle.get().reason();
      return Optional.of(
          isStarting(nowMs) || obstacle.get().is(ErrorCode.TRYAGAIN)
              ? Refusal.tryAgain(reason)
              : Refusal.error(reason));
    }
    leaving = Optional.of(found.getFirst());
    requestedMs = monitor.journalLatency().requestClockMs(nowMs);
    return Optional.empty();
  }

  /**
   * Makes the running sentinels the only voters, without the consent of the others. That is safe
   * only if the others have stopped for good.
   *
   * @return the error reply; empty if the request is accepted
   */
  Optional<Refusal> force(long nowMs) {
    Electorate electorate = monitor.electorate();
    if (electorate.accepted().isNone()) {
      return Optional.of(
          Refusal.error(
              "no topology names the voting sentinels yet: list the remaining ones in 'sentinels', and restart them"));
    }
    if (isStarting(nowMs)) {
      return Optional.of(Refusal.tryAgain("this sentinel has only just started"));
    }
    if (monitor.sentinels().isMajorityRunning(electorate.accepted().voters(), nowMs)) {
      return Optional.of(
          Refusal.error(
              "a majority of the voting sentinels is running: use SENTINEL LEAVE to remove the others"));
    }
    List<Member> running = new ArrayList<>(List.of(new Member(config.control(), config.name())));
    monitor.sentinels().running(nowMs).forEach(it -> running.add(new Member(it.from(), it.name())));
    running.sort(Comparator.comparing(Member::control));
    // A lost sentinel that returns must not be able to override the result with its own epochs.
    ledger.observe(ledger.epoch() + TopologyRecovery.SKIPPED_EPOCHS);
    SentinelGroup lost = electorate.accepted();
    electorate.force(
        new SentinelGroup(
                running,
                lost.changes() + 1,
                new TopologyVersion(ledger.epoch(), 0),
                lost.settings())
            .withServingLevel());
    requestedMs = monitor.journalLatency().requestClockMs(nowMs);
    return Optional.empty();
  }

  /** Drops the requests that are done or have expired. */
  void expire(long nowMs) {
    SentinelGroup group = ledger.committed().sentinels();
    boolean isExpired = monitor.journalLatency().requestClockMs(nowMs) - requestedMs >= REQUEST_MS;
    leaving = leaving.filter(it -> !isExpired && (group.isNone() || group.contains(it.control())));
    if (isExpired || monitor.electorate().forced().filter(group::equals).isPresent()) {
      monitor.electorate().force(SentinelGroup.NONE);
    }
  }

  /** Returns the group that should follow the committed one; empty if none. */
  Optional<SentinelGroup> next(long nowMs) {
    SentinelGroup committed = ledger.committed().sentinels();
    SentinelGroup group = current(nowMs);
    if (committed.isNone()) {
      // A silent sentinel may list other sentinels in its file, so record the first group only if
      // all
      // sentinels are running or a change needs it.
      List<DownVotes> running = monitor.sentinels().running(nowMs);
      boolean isDue =
          leaving.isPresent()
              || running.stream().anyMatch(peer -> !group.contains(peer.from()))
              || running.size() == group.members().size() - 1;
      return isDue && !isStarting(nowMs) && conflict(nowMs).isEmpty()
          ? Optional.of(group)
          : Optional.empty();
    }
    if (!group.equals(committed)) {
      return Optional.of(group);
    }
    Stream<SentinelGroup> admissions =
        monitor.sentinels().running(nowMs).stream()
            .filter(peer -> !group.contains(peer.from()) && !isStarting(nowMs))
            .filter(peer -> peer.standing().requestsToJoin())
            .flatMap(peer -> admit(group, peer, nowMs).stream());
    return Stream.concat(leaving.stream().map(member -> without(group, member)), admissions)
        .filter(next -> obstacle(next, nowMs).isEmpty())
        .findFirst();
  }

  /** Returns why the next group adds or removes this sentinel. */
  String cause(Endpoint sentinel) {
    if (monitor.electorate().forced().isPresent()) {
      return "an operator made the running sentinels the only voters";
    }
    if (!ledger.committed().sentinels().contains(sentinel)) {
      return "it asked to join";
    }
    return leaving.filter(it -> it.control().equals(sentinel)).isPresent()
        ? "an operator asked it to leave"
        : "another sentinel with its name replaced it";
  }

  private Optional<Refusal> conflict(long nowMs) {
    return ledger.committed().sentinels().isNone()
        ? monitor.sentinels().configurationConflict(nowMs)
        : Optional.empty();
  }

  private Optional<SentinelGroup> admit(SentinelGroup group, DownVotes peer, long nowMs) {
    List<Member> membersWithSameName = group.find(peer.name());
    if (membersWithSameName.isEmpty()) {
      List<Member> members = new ArrayList<>(group.members());
      members.add(new Member(peer.from(), peer.name()));
      return Optional.of(changed(group, members));
    }
    return monitor.sentinels().isRunning(membersWithSameName.getFirst().control(), nowMs)
        ? Optional.empty()
        : Optional.of(without(group, membersWithSameName.getFirst()));
  }

  private SentinelGroup without(SentinelGroup group, Member member) {
    return changed(
        group,
        group.members().stream().filter(it -> !it.control().equals(member.control())).toList());
  }

  private SentinelGroup changed(SentinelGroup group, List<Member> members) {
    return new SentinelGroup(
        members, group.changes() + 1, ledger.committed().version(), group.settings());
  }

  /** Returns why the voters cannot change to these now; empty if they can. */
  private Optional<Refusal> obstacle(SentinelGroup next, long nowMs) {
    if (!monitor.sentinels().isMajorityRunning(monitor.electorate().voters(), nowMs)) {
      return Optional.of(Refusal.error("no majority of the voting sentinels is running"));
    }
    if (!monitor.sentinels().isMajorityRunning(next.voters(), nowMs)) {
      return Optional.of(Refusal.error("no majority of the remaining sentinels is running"));
    }
    return monitor.shardsBehindGroup().stream()
        .findFirst()
        .map(shard ->
            Refusal.tryAgain(
                "the master of " + shard.name() + " has not confirmed the previous change"));
  }

  /** Returns the committed voters, with the names and settings that they report now. */
  SentinelGroup current(long nowMs) {
    SentinelGroup committed = ledger.committed().sentinels();
    Map<Endpoint, String> names = new LinkedHashMap<>();
    monitor.electorate().votersOf(committed).forEach(voter -> names.put(voter, ""));
    committed.members().forEach(member -> names.put(member.control(), member.name()));
    List<Map<String, Integer>> files = new ArrayList<>();
    if (names.replace(config.control(), config.name()) != null) {
      files.add(monitor.desiredState().ownSettings());
    }
    for (DownVotes peer : monitor.sentinels().running(nowMs)) {
      if (names.replace(peer.from(), peer.name()) != null) {
        files.add(peer.standing().settings());
      }
    }
    Map<String, Integer> settings = new TreeMap<>(AgreedSetting.allOf(config));
    settings.putAll(committed.settings());
    files.stream()
        .flatMap(file -> file.entrySet().stream())
        .filter(setting -> !setting.getKey().equals(SentinelGroup.ARCHIVING))
        .collect(Collectors.groupingBy(setting -> setting, Collectors.counting()))
        .forEach((setting, count) -> {
          if (2 * count > names.size()) {
            settings.put(setting.getKey(), setting.getValue());
          }
        });
    recordArchiving(files, files.size() == names.size() && !isStarting(nowMs), settings);
    return new SentinelGroup(
        names.entrySet().stream().map(it -> new Member(it.getKey(), it.getValue())).toList(),
        committed.changes(),
        committed.isNone() ? ledger.committed().version() : committed.changedAfter(),
        settings);
  }

  /**
   * One sentinel is enough to write the archive or to know a standby, so only all of them can lift
   * the restriction.
   */
  private static void recordArchiving(
      List<Map<String, Integer>> files, boolean areAllKnown, Map<String, Integer> settings) {
    List<Integer> values =
        files.stream()
            .map(file -> file.get(SentinelGroup.ARCHIVING))
            .filter(Objects::nonNull)
            .toList();
    if (values.contains(SentinelGroup.WITH_STANDBY)) {
      settings.put(SentinelGroup.ARCHIVING, SentinelGroup.WITH_STANDBY);
    } else if (areAllKnown) {
      settings.compute(
          SentinelGroup.ARCHIVING,
          (_, _) -> values.isEmpty() ? null : SentinelGroup.WITHOUT_STANDBY);
    }
  }
}
