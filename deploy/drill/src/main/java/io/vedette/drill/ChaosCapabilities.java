package io.vedette.drill;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import io.vedette.drill.fault.ChaosFault;
import io.vedette.drill.fault.ChaosTarget;
import io.vedette.drill.report.ChaosOptions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a chaos drill can do on a given cluster.
 *
 * @param policy how the clients' writes are confirmed
 * @param impossible the selected faults that the cluster does not allow, with the reason
 */
record ChaosCapabilities(
    Address proxy, String policy, List<ChaosFault> faults, Map<ChaosFault, String> impossible) {

  /** Inspects a ready cluster. Throws if a drill on it could not give a verdict. */
  static ChaosCapabilities of(ClusterView view, boolean isLocal, ChaosOptions options) {
    if (view.shards().size() < 2) {
      throw new ClusterException(
          "the chaos drill tests cross-shard transactions, but this cluster has one shard. Add"
              + " shards with 'vedette reshard --shards 3', or run 'vedette drill kill-master'");
    }
    if (!view.document().moves().isEmpty()) {
      throw new ClusterException("a reshard is in progress; run the drill after it has finished");
    }
    Address proxy = view.requireProxy("the chaos drill needs a proxy");
    if (!allMastersHave(view, "confirm-fallback", "never")) {
      throw new ClusterException(
          "confirm-fallback allows the database to acknowledge unconfirmed writes, so the drill"
              + " cannot detect lost ones. Run CONFIG SET confirm-fallback never first");
    }
    String policy = options.policy(setting(view, view.shards().getFirst(), "confirm-writes"));
    boolean isDurable = policy.equals(ChaosOptions.MAJORITY_DISK);
    if (isDurable && !allMastersHave(view, "appendonly", "yes")) {
      throw new ClusterException("the policy majority-disk needs appendonly yes on every node");
    }
    ChaosTarget.Abilities abilities =
        new ChaosTarget.Abilities(
            isLocal,
            view.shards().stream().noneMatch(shard -> shard.replicas().isEmpty()),
            isDurable,
            allMastersHave(view, "enable-drills", "yes"),
            !view.document().zones().isEmpty() && view.document().zoneWarnings().isEmpty());
    List<ChaosFault> faults = new ArrayList<>();
    Map<ChaosFault, String> impossible = new EnumMap<>(ChaosFault.class);
    for (ChaosFault fault : options.faults()) {
      abilities
          .obstacle(fault)
          .ifPresentOrElse(why -> impossible.put(fault, why), () -> faults.add(fault));
    }
    // A reshard cannot be undone completely, so a deployed cluster gets one only on request.
    if (!isLocal && options.hasAllFaults() && faults.remove(ChaosFault.RESHARD)) {
      impossible.put(
          ChaosFault.RESHARD, "changes slot ranges permanently; select it with --faults");
    }
    if (faults.isEmpty()) {
      throw new ClusterException(
          impossible.entrySet().stream()
              .map(one -> one.getKey().id() + " " + one.getValue())
              .collect(Collectors.joining("; ", "no selected fault is possible: ", "")));
    }
    return new ChaosCapabilities(proxy, policy, faults, impossible);
  }

  private static boolean allMastersHave(ClusterView view, String directive, String value) {
    return view.shards().stream().allMatch(shard -> setting(view, shard, directive).equals(value));
  }

  static String setting(ClusterView view, ShardView shard, String directive) {
    return ChaosTarget.setting(shard.master().address(), view.inventory().access(), directive);
  }
}
