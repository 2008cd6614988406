package io.vedette.drill.fault;

import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ReshardClient;
import java.util.function.Consumer;

/** Adds one shard to the database and removes it again afterward. */
final class ReshardFault implements FaultInjector {
  private final ReshardClient moves;
  private final int shards;
  private boolean isInjected;
  private boolean isAccepted;

  ReshardFault(ClusterInventory roster) {
    this.moves = new ReshardClient(roster, _ -> {});
    this.shards = ClusterView.look(roster).shards().size();
  }

  @Override
  public String victim() {
    return shards + " to " + (shards + 1) + " shards";
  }

  @Override
  public void injectFault() {
    isInjected = true;
    moves.beginDrill(shards + 1);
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
      moves.beginDrill(shards);
      moves.await(shards);
    }
  }
}
