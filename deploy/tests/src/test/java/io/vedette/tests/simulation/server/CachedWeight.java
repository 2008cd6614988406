package io.vedette.tests.simulation.server;

import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotMoveProgress;
import io.vedette.node.subsystem.control.SlotMigrationControl;
import io.vedette.protocol.topology.Topology;
import java.util.List;

/**
 * Computes a copy's weight once per topology. The real computation visits every slot for each
 * health check after a topology change, which would take a fifth of a run's CPU time.
 */
final class CachedWeight implements SlotMigrationControl {
  private final SlotMigrationControl slots;
  private CopyWeight weight;

  CachedWeight(SlotMigrationControl slots) {
    this.slots = slots;
  }

  @Override
  public CopyWeight weight() {
    if (weight == null) {
      weight = slots.weight();
    }
    return weight;
  }

  @Override
  public void onTopology(Topology topology) {
    weight = null;
    slots.onTopology(topology);
  }

  @Override
  public void onCatchUp(CatchUp request) {
    slots.onCatchUp(request);
  }

  @Override
  public boolean mayHandOver(boolean withSlots) {
    return slots.mayHandOver(withSlots);
  }

  @Override
  public List<SlotMoveProgress> progress() {
    return slots.progress();
  }
}
