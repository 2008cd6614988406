package io.vedette.sentinel.placement;

import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.InSyncReport;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Voters;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.monitor.ReplicaFailureDetector;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Starts, finishes and cancels changes of a shard's {@link Voters}. Adding, removing and replacing
 * a voter are the same change, and so is replacing several lost ones. It needs a serving master and
 * a majority of the new voters, but none of those that it removes.
 *
 * <p>If the policy allows it, the same change excludes the voters that have failed, and readmits
 * them when they have caught up. The voters remain a majority of the members unless a write is
 * waiting, because otherwise a majority of the members could not elect a master.
 *
 * @param forgotten nodes whose copies are removed even if nothing replaces them
 */
record VoterChanges(CopyStates copies, CopySpread spread, Set<String> forgotten) {
  /** The time to replace a master that is cut off, after any wait for untrusted replicas. */
  private static final int REPLACEMENT_MS = 10_000;

  /**
   * Returns the shard after the next step; the same object if there is none.
   *
   * @param known the version of the topology that contains the shard
   */
  Shard next(Shard shard, TopologyVersion known) {
    HealthReport master = copies.monitor().servingMaster(shard).orElse(null);
    if (master == null) {
      return shard;
    }
    Voters voters = shard.voters();
    if (voters.isChanging()) {
      if (voters.nodes().stream()
          .anyMatch(
              node -> voters.outOfSync().contains(node) && isAcknowledging(shard, master, node))) {
        return shard.withVoters(voters.changingTo(Set.of()));
      }
      if (master.known().equals(known) && master.condition().nextVotersReady()) {
        return shard.withVotersChanged();
      }
      // Cancel a change that cannot finish, because writes need a majority of both sets while it
      // lasts.
      return hasMajority(shard, master, voters.next())
          ? shard
          : shard.withVoters(voters.changingTo(Set.of()));
    }
    InSyncReport inSync = master.condition().inSync();
    Set<String> available = available(shard, master);
    if (inSync.minCopies() > 0
        && available.size() >= inSync.minCopies()
        && available.size() < voters.nodes().size()
        && (2 * available.size() > voters.members().size() || inSync.isWriteWaiting())
        && hasMajority(shard, master, available)
        && !awaitsReplacement(shard)) {

      return shard.withVoters(voters.shrinkingTo(available));
    }
    Set<String> members = target(shard);
    for (CopyLocation copy : shard.replicas()) {
      if (!voters.contains(copy.node()) && isRedundant(shard, copy.node(), members)) {
        return shard.withoutCopy(copy.node());
      }
    }
    Set<String> next = new TreeSet<>(members);
    voters.outOfSync().stream()
        .filter(node -> !inSync.caughtUp().contains(node) || !isAcknowledging(shard, master, node))
        .forEach(next::remove);
    return next.equals(voters.nodes()) || !hasMajority(shard, master, next)
        ? shard
        : shard.withVoters(voters.changingTo(next));
  }

  /**
   * Returns the voters that are not to be excluded. A failed voter is excluded only after a delay,
   * unless its failure is certain and blocks writes. A voter that is creating its AOF is excluded
   * only if it blocks writes.
   */
  private Set<String> available(Shard shard, HealthReport master) {
    InSyncReport inSync = master.condition().inSync();
    ReplicaFailureDetector detector = copies.monitor().replicas();
    Set<String> available = new TreeSet<>(shard.voters().nodes());
    available.removeIf(
        node -> detector.hasFailedFor(shard, node, ReplicaFailureDetector.CONFIRM_MS));
    Set<String> running = new TreeSet<>(available);
    inSync.creatingAof().forEach(running::remove);
    for (CopyLocation replica : shard.replicas()) {
      switch (detector.failure(shard, replica.node(), copies.nowMs())) {
        case DOWN, DISK -> running.remove(replica.node());
        case NONE, OUTDATED, DISCONNECTED -> {}
      }
      if (waitsForStalledDisk(shard, master, replica.node())) {
        running.remove(replica.node());
      }
    }
    return 2 * running.size() > shard.voters().nodes().size() ? available : running;
  }

  /** If the master's disk is slow too, an exclusion would only cost redundancy. */
  private boolean waitsForStalledDisk(Shard shard, HealthReport master, String node) {
    return master.condition().disk() == DiskHealth.OK
        && master.condition().inSync().lagging().contains(node)
        && copies
            .monitor()
            .liveReport(shard, node)
            .filter(it -> it.progress().hasFsyncPromise())
            .filter(it -> it.condition().disk() == DiskHealth.STALLED)
            .isPresent();
  }

  /**
   * Returns whether the master, not its replicas, is cut off. An exclusion would then remove the
   * only copies that can serve the proxies.
   */
  private boolean awaitsReplacement(Shard shard) {
    ReplicaFailureDetector detector = copies.monitor().replicas();
    long nowMs = copies.nowMs();
    long maxMs =
        REPLACEMENT_MS
            + (long) copies.monitor().desiredState().get(AgreedSetting.MAJORITY_ELECTION_AFTER_MS);
    List<HealthReport> disconnected = detector.disconnectedVoters(shard, 0, nowMs);
    return disconnected.size() >= shard.voters().half()
        && disconnected.stream().anyMatch(it -> it.priority() != 0)
        && detector.disconnectedVoters(shard, maxMs, nowMs).isEmpty()
        && !detector.isReachedByProxies(shard, nowMs);
  }

  private boolean isAcknowledging(Shard shard, HealthReport master, String node) {
    return master.condition().receivesAcksFrom(node)
        && !master.condition().inSync().creatingAof().contains(node)
        && (isUsable(shard, node) || isAsFullAsMaster(shard, master, node));
  }

  /**
   * Equal disks fill up one after another. Once the master refuses writes too, an exclusion gains
   * nothing, and would prevent a failover.
   */
  private boolean isAsFullAsMaster(Shard shard, HealthReport master, String node) {
    return master.condition().disk() == DiskHealth.FAILED
        && master.condition().inSync().caughtUp().contains(node)
        && copies.hasData(shard, node);
  }

  private boolean isRedundant(Shard shard, String learner, Set<String> target) {
    if (shard.voters().isMember(learner)) {
      // Remove a member only after its replacement votes. Otherwise "confirm-writes majority" would
      // count fewer copies.
      return !target.contains(learner) && shard.voters().members().containsAll(target);
    }
    if (!copies.isStaying(shard, learner) || forgotten.contains(learner)) {
      return true;
    }
    boolean isRejected = copies.hasData(shard, learner) && !target.contains(learner);
    return copies.staying(shard).size() > copies.wanted()
        && (copies.isDown(shard, learner) || isRejected && !copies.hasSyncingCopy(shard));
  }

  /** Returns the nodes that should be the shard's members, among those that are eligible now. */
  private Set<String> target(Shard shard) {
    Shard candidates = shard;
    for (CopyLocation copy : shard.replicas()) {
      String node = copy.node();
      boolean isEligible =
          shard.voters().isMember(node)
              || copies.isStaying(shard, node) && copies.hasData(shard, node);
      if (!isEligible || forgotten.contains(node)) {
        candidates = candidates.withoutCopy(node);
      }
    }
    // A master that is leaving needs a complete set of voters to hand over to.
    int limit = copies.wanted() + (copies.isStaying(shard, shard.master()) ? 0 : 1);
    while (candidates.copies().size() > limit) {
      Optional<CopyLocation> surplus = surplus(candidates);
      if (surplus.isEmpty()) {
        return shard.voters().members();
      }
      candidates = candidates.withoutCopy(surplus.get().node());
    }
    return candidates.copies().stream().map(CopyLocation::node).collect(Collectors.toSet());
  }

  /**
   * Chooses a replica to remove. A healthy replica is not chosen while a copy is syncing, because a
   * resync makes a good copy look like a bad one.
   */
  private Optional<CopyLocation> surplus(Shard shard) {
    Comparator<CopyLocation> removalOrder =
        Comparator.comparing((CopyLocation copy) -> !copies.isStaying(shard, copy.node()))
            .thenComparing(copy -> copies.isDown(shard, copy.node()));
    return shard.replicas().stream()
        .filter(copy ->
            !copies.isStaying(shard, copy.node())
                || copies.isDown(shard, copy.node())
                || shard.voters().outOfSync().contains(copy.node()))
        .max(removalOrder)
        .or(() -> copies.hasSyncingCopy(shard) ? Optional.empty() : spread.surplus(shard));
  }

  /** Returns whether the master and enough of these nodes can receive and persist writes now. */
  private boolean hasMajority(Shard shard, HealthReport master, Set<String> nodes) {
    long replicas = nodes.stream().filter(node -> isAcknowledging(shard, master, node)).count();

    return (isUsable(shard, shard.master()) || shard.voters().changingTo(nodes).isReadmitting())
        && replicas >= nodes.size() / 2;
  }

  private boolean isUsable(Shard shard, String node) {
    return copies.hasData(shard, node)
        && copies
            .monitor()
            .liveReport(shard, node)
            .map(HealthReport::condition)
            .map(CopyCondition::disk)
            .filter(DiskHealth::isWorking)
            .isPresent();
  }
}
