package io.vedette.drill.fault;

import io.vedette.cluster.Timeout;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ShardHandover;
import java.util.function.Consumer;

/** Asks the sentinels for a handover from a healthy master. */
record HandoverFault(ClusterInventory roster, String shard) implements FaultInjector {

  @Override
  public String victim() {
    return "requested through a sentinel";
  }

  @Override
  public void injectFault() {
    injectFault(_ -> {});
  }

  @Override
  public void injectFault(Consumer<String> progress) {
    new ShardHandover(roster, Timeout.whileProgressing(), progress).run(shard);
  }

  @Override
  public void heal() {
    // The old master follows the new one by itself.
  }
}
