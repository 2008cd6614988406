package io.vedette.sentinel.placement;

import io.vedette.control.message.SlotMoveProgress;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Sums up the masters' counts of misplaced keys while {@link Topology#awaitsKeyCheck} holds.
 *
 * @param hasPassed whether every master has reported that it has none
 * @param problemReason why the check cannot pass without the operator; empty if it may
 */
public record KeyCheck(boolean hasPassed, long misplacedKeys, String problemReason) {
  static KeyCheck of(
      List<Shard> shards,
      Function<Shard, Optional<SlotMoveProgress>> reportOf,
      Predicate<Shard> hasOldMaster) {
    boolean isComplete = true;
    long keys = 0;
    List<String> problems = new ArrayList<>();
    for (Shard shard : shards) {
      Optional<SlotMoveProgress> report = reportOf.apply(shard);
      isComplete &= report.isPresent();
      if (report.isEmpty() && hasOldMaster.test(shard)) {
        problems.add("upgrade " + shard.master() + ", which must check " + shard.name());
      } else if (report.isPresent() && report.get().keys() > 0) {
        keys += report.get().keys();
        problems.add(shard.name() + " holds " + report.get().keys() + " keys of other shards");
      }
    }
    if (keys > 0) {
      problems.add(
          "a migration would delete them. To list them, run 'vedette reshard --cancel', and"
              + " repeat the reshard with 'vedette reshard'");
    }
    return new KeyCheck(isComplete && keys == 0, keys, String.join("; ", problems));
  }
}
