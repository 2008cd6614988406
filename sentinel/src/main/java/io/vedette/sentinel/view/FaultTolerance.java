package io.vedette.sentinel.view;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.control.ComparedSettings;
import io.vedette.control.message.Role;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Describes which failures the database survives with its present members and settings. */
public final class FaultTolerance {
  private final FailureModel model;
  private final Map<String, String> settings;
  private final ConfirmPolicy policy;

  /**
   * @param settings the nodes' values of all {@link ComparedSettings#OF_NODE}
   */
  public FaultTolerance(FailureModel model, Map<String, String> settings) {
    this.model = model;
    this.settings = settings;
    this.policy = ConfirmPolicy.of(settings.get("confirm-writes")).orElse(ConfirmPolicy.NO);
  }

  /** Returns the lines of the description. The first one follows the word "survives". */
  public List<String> describe(BackupStatus backups) {
    List<String> lines = new ArrayList<>();
    lines.add(describeSingleFailure());
    lines.add(describePowerFailure() + "; losing all disks " + describeDiskLoss(backups));
    if (model.topology().sentinels().hasStandby()
        && model.topology().site().role() == SiteRole.PRIMARY
        && !hasLagLimit()) {
      lines.add(
          "commands stop without most sentinels, because a standby could be promoted; set max-archive-lag, or run 'vedette standby forget'");
    }
    return lines;
  }

  private String describeSingleFailure() {
    Map<String, Set<String>> zones = model.zones();
    Map<String, Set<String>> hosts =
        model.group(it -> it.endpoint().host(), it -> Optional.of(it.endpoint().host()));
    Map<String, Set<String>> members =
        model.group(
            CopyLocation::node, it -> Optional.of(it.name()).filter(_ -> it.role() != Role.PROXY));
    if (hosts.values().stream().allMatch(this::keepsProxyAndWrites)) {
      boolean survivesZones =
          !zones.containsKey("") && zones.values().stream().allMatch(this::keepsProxyAndWrites);
      return survivesZones ? describeSurvival("zone", zones) : describeSurvival("host", hosts);
    }
    return members.keySet().stream()
        .filter(name -> !keepsWriting(Set.of(name)))
        .findFirst()
        .map(name -> "no failure for certain: writes stop without " + name)
        .orElseGet(() -> describeSurvival("node or sentinel", members));
  }

  private String describeSurvival(String kind, Map<String, Set<String>> groups) {
    boolean isSafe = groups.values().stream().allMatch(this::keepsAcknowledgedWrites);
    return "the loss of any one "
        + kind
        + (isSafe ? " without losing a write" + exception() : ", but can lose the latest writes");
  }

  private String exception() {
    return settings.get("confirm-writes-users").isBlank()
        ? ""
        : " (confirm-writes-users can weaken this)";
  }

  private boolean keepsProxyAndWrites(Set<String> lost) {
    return keepsWriting(lost)
        && (model.running(Role.PROXY, lost) > 0 || model.running(Role.PROXY, Set.of()) == 0);
  }

  /** Returns whether all shards accept writes without these processes, and without an operator. */
  public boolean keepsWriting(Set<String> lost) {
    boolean hasLeases =
        model.running(Role.SENTINEL, lost) >= model.neededSentinels()
            || model.servesWithoutSentinels(lost) && !hasLagLimit();
    return hasLeases
        && model.shardsAtRisk(lost).isEmpty()
        && model.shardsWithoutMajority(lost).isEmpty()
        && model.topology().shards().stream().allMatch(shard -> hasEnoughCopies(shard, lost));
  }

  private boolean hasEnoughCopies(Shard shard, Set<String> lost) {
    List<CopyLocation> left = model.remaining(shard, lost);
    int needed =
        policy == ConfirmPolicy.IN_SYNC
            ? number("min-in-sync-copies")
            : 1 + policy.replicas(shard.voters().members().size());
    return left.size() >= Math.max(needed, 1 + number("min-replicas-to-write"))
        && left.stream()
            .anyMatch(it ->
                it.node().equals(shard.master())
                    || model.electableCopies().contains(it.endpoint()));
  }

  /** Returns whether no acknowledged write is lost with processes that the database survives. */
  public boolean keepsAcknowledgedWrites(Set<String> lost) {
    return model.topology().shards().stream()
        .allMatch(shard -> {
          int copies = shard.copies().size();
          // Any copy can be the master by then.
          return model.remaining(shard, lost).size() == copies
              || hasNoFallback()
                  && (policy.countsCopies() || policy == ConfirmPolicy.REPLICA && copies <= 3);
        });
  }

  private String describePowerFailure() {
    String effect;
    if (!isOn("appendonly")) {
      effect = "loses all writes since the last snapshot, if there is one";
    } else if (isOn("no-appendfsync-on-rewrite")) {
      effect = "can lose the writes during a rewrite (no-appendfsync-on-rewrite)";
    } else if (hasNoFallback()
        && (policy == ConfirmPolicy.MAJORITY_DISK
            || policy.countsCopies() && model.areAllVotersFsyncing())) {
      effect = "loses no write" + exception();
    } else {
      effect =
          settings.get("appendfsync").equals("no")
              ? "can lose all that the kernel has not written (appendfsync no)"
              : "can lose 2 s";
    }
    return "a power failure of all hosts " + effect;
  }

  private String describeDiskLoss(BackupStatus backups) {
    if (model.topology().site().role().isFollowing()) {
      return "leaves the primary's archive";
    }
    if (!backups.isEnabled()) {
      return "loses everything (no scheduled backups)";
    }
    if (backups.ageSeconds() < 0) {
      return "can lose everything (no good backup known)";
    }
    return backups.archive() && backups.archiveLagMs() >= 0
        ? "leaves the archive"
        : "leaves the last backup";
  }

  private boolean hasNoFallback() {
    return settings.get("confirm-fallback").equals("never");
  }

  private boolean hasLagLimit() {
    return number("max-archive-lag") > 0;
  }

  private boolean isOn(String directive) {
    return settings.get(directive).equals("yes");
  }

  private int number(String directive) {
    return Integer.parseInt(settings.get(directive));
  }
}
