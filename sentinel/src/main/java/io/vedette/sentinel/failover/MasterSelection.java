package io.vedette.sentinel.failover;

import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.FenceAck;
import io.vedette.protocol.topology.Retention;
import io.vedette.sentinel.failover.FailoverState.Recovery;
import io.vedette.sentinel.failover.FailoverState.Selected;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Selects the next master from the answers to a fence, when the old master cannot hand over. */
record MasterSelection(FenceQuorum quorum, Collection<FenceAck> answers, long epoch, long nowMs) {
  FenceQuorum.Verdict verdict() {
    return quorum.evaluateAnswers(asAnswers(), nowMs);
  }

  /**
   * Returns the copy with the most data; empty if the shard must wait, or if that copy may not be
   * promoted.
   */
  Optional<Selected> select(FenceQuorum.Verdict verdict) {
    return switch (verdict) {
      case WAIT -> Optional.empty();
      case TRUSTED_HALF ->
          !hasEligibleVoter()
              ? newest().map(best -> recover(best, Set.of(), ""))
              : ReplicaSelector.select(voters())
                  .map(best ->
                      new Selected(best.node(), best.incarnation(), false, Optional.empty()));
      case FSYNCED -> newest().map(best -> recover(best, Set.of(), lossOfSlots(best)));
      case ALL_COPIES -> newest().map(best -> recover(best, Set.of(), knownLoss(best)));
      case TIMED_OUT -> newest().map(best -> recover(best, Set.of(), possibleLoss(best)));
    };
  }

  /** A copy that may be promoted once it has the data of one that may not. */
  record CatchUp(FenceAck source, String follower) {}

  /** Returns who must catch up before {@link #select} finds a master; empty if that cannot help. */
  Optional<CatchUp> catchUp() {
    Collection<FenceAck> candidates =
        verdict() == FenceQuorum.Verdict.TRUSTED_HALF && hasEligibleVoter() ? voters() : answers;
    return ReplicaSelector.newest(candidates)
        .filter(source -> source.priority() == 0)
        .flatMap(source ->
            ReplicaSelector.bestEligible(candidates)
                .filter(best -> source.progress().isAheadOf(best.progress()))
                .map(best -> new CatchUp(source, best.node())));
  }

  /**
   * Selects the successor of a master that is cut off. {@link GrayFailures} has already waited if
   * the replicas may lack a write.
   */
  Optional<Selected> selectSuccessor() {
    FenceQuorum.Verdict verdict = verdict();
    if (verdict.isLossless()) {
      return select(verdict);
    }
    boolean isMajority =
        quorum.majorityElectionAfterMs() > 0 && quorum.hasMajorityRecovered(asAnswers());
    return isMajority ? select(FenceQuorum.Verdict.TIMED_OUT) : Optional.empty();
  }

  /**
   * Selects the copy that an operator has named, if exactly the copies that the operator has given
   * up are missing.
   */
  Optional<Selected> force(OperatorRequest.Promote request) {
    Set<String> lost = request.lostNodes();
    boolean isAsSeen =
        quorum
            .copies()
            .allMatch(copy ->
                lost.contains(copy.copy().node())
                    ? copy.isAbsent() && !hasAnswered(copy.copy().node())
                    : hasAnswered(copy.copy().node()));
    return answers.stream()
        .filter(ack -> isAsSeen && ack.node().equals(request.node()))
        .findAny()
        .map(chosen -> recover(chosen, lost, forcedLoss(chosen)));
  }

  /**
   * Returns the answer of the copy with the most data. Among equal copies, a voter is preferred. A
   * copy without a vote that may not be promoted does not block voters that have their own data.
   */
  private Optional<FenceAck> newest() {
    Optional<FenceAck> voter = ReplicaSelector.select(voters());
    return ReplicaSelector.select(answers)
        .map(best -> voter.filter(it -> !best.progress().isAheadOf(it.progress())).orElse(best))
        .or(() -> voter.filter(_ -> quorum.hasOwnDataOfHalf(asAnswers())));
  }

  private Selected recover(FenceAck best, Set<String> forgotten, String loss) {
    // A new shard imports its keys again, because their source still has them.
    boolean isNew = quorum.shard().slots().isEmpty() && quorum.shard().slotsEpoch() == 0;
    String dataLoss = isNew ? "" : loss;
    return new Selected(
        best.node(), best.incarnation(), false, Optional.of(new Recovery(forgotten, dataLoss)));
  }

  private String knownLoss(FenceAck best) {
    if (quorum.retention() == Retention.CACHE) {
      return "";
    }
    long written = quorum.lastMasterCondition().map(CopyCondition::writtenOffset).orElse(0L);
    long missingBytes = written - best.progress().appliedOffset();
    if (missingBytes > 0) {
      return describe(best, "without at least the last " + missingBytes + " bytes of writes");
    }
    String ofSlots = lossOfSlots(best);
    boolean mayLackWrites = !quorum.hasCompleteMaster(asAnswers());
    return ofSlots.isEmpty() && mayLackWrites
        ? describe(best, "from files that may lack the last writes before a crash")
        : ofSlots;
  }

  /**
   * Describes the data loss if the copy's data predates the shard's newest slots; otherwise empty.
   * The sentinels forget offsets when they restart, but the topology records a reshard.
   */
  private String lossOfSlots(FenceAck best) {
    boolean isFromBeforeReshard =
        best.progress().appliedOffset() > 0
            && best.progress().dataEpoch() < quorum.shard().slotsEpoch();
    return isFromBeforeReshard
        ? describe(best, "with files from before the shard gained slots, whose keys may be missing")
        : "";
  }

  private String possibleLoss(FenceAck best) {
    return quorum.retention() == Retention.CACHE ? "" : describe(best, without(absentNodes()));
  }

  private String forcedLoss(FenceAck chosen) {
    Set<String> others = absentNodes();
    answers.stream()
        .filter(ack -> ack.progress().isAheadOf(chosen.progress()))
        .forEach(ack -> others.add(ack.node()));
    return others.isEmpty()
        ? knownLoss(chosen)
        : describe(chosen, "on an operator's command, " + without(others));
  }

  private static String without(Set<String> nodes) {
    return "without any writes that only " + String.join(" or ", nodes) + " had";
  }

  private String describe(FenceAck master, String how) {
    String state = master.progress().appliedOffset() == 0 ? ", which was empty," : "";
    return master.node() + state + " became master in epoch " + epoch + " " + how;
  }

  /** Returns the nodes whose data the election has not seen. */
  private Set<String> absentNodes() {
    Set<String> nodes = new TreeSet<>();
    quorum.absent(asAnswers(), nowMs).forEach(copy -> nodes.add(copy.copy().node()));
    if (quorum.isExcludedCopyAhead(asAnswers())) {
      nodes.addAll(quorum.shard().voters().nodes());
    }
    return nodes;
  }

  private boolean hasAnswered(String node) {
    return answers.stream().anyMatch(ack -> ack.node().equals(node));
  }

  private List<FenceQuorum.Answer> asAnswers() {
    return answers.stream()
        .map(ack -> new FenceQuorum.Answer(ack.node(), ack.incarnation(), ack.progress()))
        .toList();
  }

  private boolean hasEligibleVoter() {
    return ReplicaSelector.bestEligible(voters()).isPresent();
  }

  private List<FenceAck> voters() {
    return answers.stream().filter(ack -> quorum.shard().voters().contains(ack.node())).toList();
  }
}
