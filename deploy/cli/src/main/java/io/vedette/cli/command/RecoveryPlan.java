package io.vedette.cli.command;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.text.TextTable;
import io.vedette.cluster.view.RecoveryClient.Survey;
import io.vedette.cluster.view.SentinelReport;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.RecoveryView.BlockedShard;
import io.vedette.protocol.health.RecoveryView.Holding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The steps that {@code recover} proposes for the state of a cluster, and their description. */
final class RecoveryPlan {
  /**
   * One {@code SENTINEL RECOVER} request.
   *
   * @param text what the step does, for the operator
   */
  record Step(String text, List<String> arguments, Predicate<Survey> isDone) {}

  private final StringBuilder text = new StringBuilder();
  private final List<Step> steps = new ArrayList<>();
  private final SortedSet<String> lostNodes = new TreeSet<>();
  private final List<String> dataLosses;
  private boolean isBlocked;

  /**
   * @param choices the node to promote, by shard; by default the one with the newest data
   * @throws ClusterException if a choice is impossible
   */
  RecoveryPlan(Survey survey, Map<String, String> choices) {
    describeSentinels(survey);
    RecoveryView recovery = survey.recovery();
    dataLosses = recovery.dataLosses();
    dataLosses.forEach(loss -> line("data loss: " + loss));
    for (String shard : choices.keySet()) {
      if (recovery.blocked().stream()
          .noneMatch(it -> it.name().equals(shard) && it.needsMaster())) {
        throw new ClusterException(
            "--promote: " + shard + " is not a shard that waits for a master");
      }
    }
    if (!survey.hasQuorum()) {
      block(
          "Too few sentinels are running to change anything. Start the others at their addresses."
              + " One whose directory is lost can start with an empty one. If their addresses are gone for good, run 'vedette recover --forget-sentinels'.");
    } else if (!survey.hasTopology()) {
      planTopology(recovery);
    } else {
      recovery.blocked().forEach(shard -> plan(shard, choices.get(shard.name())));
      planForgetting();
      if (recovery.blocked().isEmpty() && !recovery.problems().isEmpty()) {
        line("");
        block("No data has to be given up, but these problems remain:");
        recovery.problems().forEach(problem -> line("  " + problem));
      }
    }
  }

  String text() {
    return text.toString();
  }

  /** Returns the last line of the output for a plan without steps. */
  String conclusion() {
    if (isBlocked) {
      return "Nothing was changed.";
    }
    return dataLosses.isEmpty()
        ? "Nothing needs recovery."
        : "No shard is blocked, but a data loss is reported. Check 'vedette lost-writes' and your"
            + " backups, then clear the report with 'vedette recover --acknowledge'.";
  }

  List<Step> steps() {
    return steps;
  }

  /** Returns whether a problem remains that no step solves. */
  boolean isBlocked() {
    return isBlocked;
  }

  private void describeSentinels(Survey survey) {
    for (SentinelReport sentinel : survey.sentinels()) {
      String holding =
          sentinel.epoch() == 0 ? "no topology" : "topology of epoch " + sentinel.epoch();
      line(
          "sentinel "
              + sentinel.address()
              + "  "
              + (sentinel.isReachable() ? holding : sentinel.outcome().text()));
    }
  }

  private void planTopology(RecoveryView recovery) {
    if (recovery.silentNodes().isEmpty()) {
      block(
          "The sentinels have no topology yet. They get it by themselves when all nodes and a majority of the sentinels run.");
      return;
    }
    line("");
    line(
        "No majority of the sentinels has the topology. The newest one in a running process is "
            + recovery.offeredTopology()
            + ".");
    line(
        "Adopting it loses any later failover or reshard known only to "
            + or(recovery.silentNodes())
            + ".");
    warnOfOldMaster(recovery.silentNodes());
    steps.add(
        new Step(
            "adopt topology " + recovery.offeredTopology(),
            List.of("TOPOLOGY"),
            Survey::hasTopology));
  }

  private void plan(BlockedShard shard, String choice) {
    line("");
    line(shard.name() + " " + problem(shard) + ":");
    text.append(table(shard).indent(2));
    List<String> down = shard.copies().stream().filter(Holding::isDown).map(Holding::node).toList();
    if (!shard.needsMaster() && down.isEmpty()) {
      block(
          "  The replicas run, but confirm no writes. Repair their network or disks. To give them up instead, stop their nodes and run this command again.");
      return;
    }
    if (!shard.needsMaster()) {
      line("  The master has all writes, so forgetting the copies that are down loses none.");
      lostNodes.addAll(down);
      return;
    }
    List<Holding> running =
        shard.copies().stream()
            .filter(copy -> copy.isRunning() && !copy.node().equals(shard.cutOffMaster()))
            .toList();
    if (shard.copies().stream().anyMatch(Holding::isLoading)) {
      block("  A copy is loading its data. Wait until it has finished.");
    } else if (running.isEmpty() && shard.hasMaster()) {
      block("  No other copy is running. Repair the network, or start another node of this shard.");
    } else if (running.isEmpty()) {
      block(
          "  No copy is running. Start a node of this shard, with an empty directory if all are lost.");
      warnOfOldMaster(unreachable(shard));
    } else {
      running.forEach(
          copy -> line("  Promoting " + copy.node() + " " + cost(copy, shard, down) + "."));
      warnOfOldMaster(unreachable(shard));
      promote(shard, choose(shard, running, choice), down);
    }
  }

  /** A running copy proves nothing, because it may have taken the name of one that is cut off. */
  private void warnOfOldMaster(List<String> nodes) {
    if (!nodes.isEmpty()) {
      line(
          "  First make sure that these nodes are stopped: "
              + String.join(", ", nodes)
              + ". A master that is only cut off can keep serving with its replicas.");
    }
  }

  private static List<String> unreachable(BlockedShard shard) {
    return shard.copies().stream().filter(Holding::isUnreachable).map(Holding::node).toList();
  }

  private static String problem(BlockedShard shard) {
    if (!shard.hasMaster()) {
      return "has no master";
    }
    return shard.cutOffMaster().isEmpty()
        ? "has no majority of its voters"
        : "has a master on " + shard.cutOffMaster() + " that a proxy cannot reach";
  }

  private static Holding choose(BlockedShard shard, List<Holding> running, String choice) {
    return running.stream()
        .filter(copy -> choice == null || copy.node().equals(choice))
        .max(Holding.AGE)
        .orElseThrow(() ->
            new ClusterException(
                "--promote: " + choice + " has no running copy of " + shard.name()));
  }

  private void promote(BlockedShard shard, Holding copy, List<String> down) {
    steps.add(
        new Step(
            "promote "
                + copy.node()
                + " in "
                + shard.name()
                + (down.isEmpty() ? "" : ", and forget its copies on " + String.join(", ", down)),
            Stream.concat(Stream.of("PROMOTE", shard.name(), copy.node()), down.stream()).toList(),
            now ->
                now.recovery().blocked().stream()
                    .noneMatch(it -> it.name().equals(shard.name()) && it.needsMaster())));
  }

  private void planForgetting() {
    if (!lostNodes.isEmpty()) {
      steps.add(
          new Step(
              "forget all copies on " + String.join(", ", lostNodes),
              Stream.concat(Stream.of("FORGET"), lostNodes.stream()).toList(),
              now ->
                  now.recovery().blocked().stream()
                      .flatMap(it -> it.copies().stream().filter(_ -> !it.needsMaster()))
                      .noneMatch(copy -> lostNodes.contains(copy.node()))));
    }
  }

  private static String cost(Holding copy, BlockedShard shard, List<String> down) {
    Holding newest = Collections.max(shard.copies(), Holding.AGE);
    List<String> losses = new ArrayList<>();
    if (copy.offset() == 0 && (newest.offset() > 0 || !down.isEmpty())) {
      return "loses ALL data of " + shard.name() + ", because this copy is empty";
    }
    if (newest.dataEpoch() > copy.dataEpoch()) {
      losses.add(
          "all writes after epoch "
              + copy.dataEpoch()
              + ", which "
              + newest.node()
              + " has reported");
    } else if (newest.offset() > copy.offset()) {
      losses.add(
          (newest.offset() - copy.offset())
              + " bytes of the replication stream that "
              + newest.node()
              + " has reported");
    }
    for (Holding other : shard.copies()) {
      long missingBytes = other.offset() + other.lostBytes() - copy.offset();
      if (other.lostBytes() > 0 && missingBytes > 0) {
        losses.add(missingBytes + " bytes that the previous directory of " + other.node() + " had");
      }
    }
    if (!copy.isVoter()) {
      losses.add("any writes that it has missed while it was out of sync");
    }
    if (!down.isEmpty()) {
      losses.add("any unreported writes that only " + or(down) + " has");
    }
    return losses.isEmpty() ? "loses nothing" : "loses " + String.join(", and ", losses);
  }

  private static String table(BlockedShard shard) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NODE", "STATE", "VOTER", "DATA EPOCH", "OFFSET"));
    for (Holding copy : shard.copies()) {
      boolean isKnown = copy.offset() >= 0 && !copy.isLoading();
      rows.add(
          List.of(
              copy.node(),
              copy.state(),
              copy.isVoter() ? "yes" : "no",
              isKnown ? Long.toString(copy.dataEpoch()) : "?",
              isKnown ? copy.offset() + (copy.isDown() ? " (last report)" : "") : "?"));
    }
    return TextTable.draw(rows);
  }

  private static String or(List<String> nodes) {
    return String.join(" or ", nodes);
  }

  private void block(String reason) {
    line(reason);
    isBlocked = true;
  }

  private void line(String line) {
    text.append(line).append('\n');
  }
}
