package io.vedette.node.subsystem.control;

import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotMoveProgress;
import io.vedette.protocol.topology.Topology;
import java.util.List;
import java.util.Optional;

/**
 * The slot migration operations that sentinels request from a copy of the source or target shard.
 */
public interface SlotMigrationControl {
  SlotMigrationControl NONE =
      new SlotMigrationControl() {
        @Override
        public void onTopology(Topology topology) {
          // No slots move.
        }

        @Override
        public void onCatchUp(CatchUp asked) {
          // The sentinel repeats its request.
        }

        @Override
        public boolean mayHandOver(boolean withSlots) {
          return true;
        }

        @Override
        public List<SlotMoveProgress> progress() {
          return List.of();
        }

        @Override
        public Optional<CopyWeight> weight() {
          return Optional.empty();
        }
      };

  /** Called after the copy has taken its role in a new topology. */
  void onTopology(Topology topology);

  /** Asks the target to catch up, because slots are about to be handed over. */
  void onCatchUp(CatchUp asked);

  /** Returns whether transactions and subscribers allow a handover of the master or of slots. */
  boolean mayHandOver(boolean withSlots);

  /** Returns the progress of this master's slot migrations. */
  List<SlotMoveProgress> progress();

  /**
   * Returns the copy's memory use and, on a master, the size and load of its slots. Does not visit
   * the slots, so it is empty just after they have changed.
   */
  Optional<CopyWeight> weight();
}
