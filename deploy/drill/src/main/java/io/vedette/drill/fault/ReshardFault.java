package io.vedette.drill.fault;

import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.protocol.topology.FeatureLevel;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Adds one shard to the database and removes it again afterward. */
final class ReshardFault implements FaultInjector {
  private final ReshardClient moves;
  private final int shards;
  private final IntConsumer reshard;
  private boolean isInjected;
  private boolean isAccepted;

  ReshardFault(ClusterInventory roster) {
    this.moves = new ReshardClient(roster, _ -> {});
    ClusterView view = ClusterView.look(roster);
    this.shards = view.shards().size();
    boolean isUpgraded =
        view.upgrade().filter(it -> it.level().isAtLeast(FeatureLevel.RELEASE_0_7)).isPresent();
    this.reshard = isUpgraded ? moves::beginDrill : moves::begin;
  }

  @Override
  public String victim() {
    return shards + " to " + (shards + 1) + " shards";
  }

  @Override
  public void injectFault() {
    isInjected = true;
    reshard.accept(shards + 1);
    isAccepted = true;
  }

  /** Waits until the slots have migrated under load. */
  @Override
  public void heal() {
    moves.await(isAccepted ? shards + 1 : 0);
  }

  @Override
  public void abort(Consumer<String> progress) {
    progress.accept("canceling the migration, and returning to " + shards + " shards");
  }

  @Override
  public void release() {
    if (isInjected) {
      moves.cancel();
      moves.await(0);
      reshard.accept(shards);
      moves.await(shards);
    }
  }
}
