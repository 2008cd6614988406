package io.vedette.sentinel.view;

import io.vedette.control.message.DownVotes;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.SentinelGroup.Member;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.Electorate;
import io.vedette.sentinel.monitor.DesiredState;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.PeerObservation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Builds the {@link GroupView} of a sentinel. */
final class GroupDiagnosis {
  private GroupDiagnosis() {}

  /**
   * @param isStarting whether a running voter may not have been heard yet
   */
  static GroupView of(
      SentinelConfig config, HealthMonitor monitor, boolean isStarting, long nowMs) {
    Electorate electorate = monitor.electorate();
    SentinelGroup group = electorate.committed();
    boolean hasMajority =
        monitor.sentinels().isMajorityRunning(electorate.votersOf(electorate.accepted()), nowMs);
    if (group.isNone()) {
      List<Member> configured = config.sentinels().stream().map(it -> new Member(it, "")).toList();
      return new GroupView(
          configured,
          hasMajority,
          List.of(),
          monitor.sentinels().configurationConflict(nowMs).stream().map(Refusal::reason).toList());
    }
    Map<Member, Map<String, Integer>> files = new LinkedHashMap<>();
    files.put(new Member(config.control(), config.name()), AgreedSetting.allOf(config));
    for (DownVotes peer : monitor.sentinels().running(nowMs)) {
      files.put(new Member(peer.from(), peer.name()), peer.standing().settings());
    }
    List<Problem> problems = new ArrayList<>(monitor.releases().refusedProcesses(nowMs));
    if (!hasMajority && !isStarting) {
      problems.add(
          ProblemCode.NO_QUORUM.of(
              Problem.CLUSTER,
              "no majority of the voting sentinels "
                  + electorate.accepted().members()
                  + " is running",
              "start them, or if they are gone for good, run 'vedette recover --forget-sentinels'"));
    }
    for (Member sentinel : files.keySet()) {
      if (!group.contains(sentinel.control())) {
        boolean isNameTaken =
            group.find(sentinel.name()).stream()
                .anyMatch(it -> monitor.sentinels().isRunning(it.control(), nowMs));
        problems.add(
            isNameTaken
                ? ProblemCode.PROCESS_REFUSED.of(
                    sentinel.name(),
                    sentinel + " cannot join, because a running sentinel has the same name")
                : ProblemCode.SENTINEL_JOINING.of(
                    sentinel.name(),
                    sentinel + " does not vote yet",
                    "it must reach every running master first, so open the control ports"));
      }
    }
    for (PeerObservation voter : monitor.peers()) {
      if (voter.last().isEmpty() && group.contains(voter.control()) && hasMajority && !isStarting) {
        Member silent = group.find(voter.control().toString()).getFirst();
        problems.add(
            ProblemCode.PROCESS_DOWN.of(
                silent.name().isEmpty() ? silent.toString() : silent.name(),
                silent + " is not responding",
                "start it, or remove it with 'vedette leave'"));
      }
    }
    return new GroupView(
        group.members(), hasMajority, problems, disagreements(files, monitor.desiredState()));
  }

  private static List<String> disagreements(
      Map<Member, Map<String, Integer>> files, DesiredState desired) {
    List<String> warnings = new ArrayList<>();
    for (AgreedSetting setting : AgreedSetting.values()) {
      if (desired.isOverridden(setting)) {
        continue;
      }
      int agreed = desired.get(setting);
      Map<Integer, Set<String>> namesByValue = new TreeMap<>();
      files.forEach((sentinel, file) ->
          namesByValue
              .computeIfAbsent(file.getOrDefault(setting.directive(), agreed), _ -> new TreeSet<>())
              .add(sentinel.name()));
      namesByValue.remove(agreed);
      namesByValue.forEach((value, names) ->
          warnings.add(
              "'"
                  + setting.directive()
                  + "' is "
                  + value
                  + " in the configuration of "
                  + String.join(", ", names)
                  + ", but the database's value is "
                  + agreed));
    }
    return warnings;
  }
}
