package io.vedette.node.subsystem.control;

import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotMoveProgress;
import io.vedette.protocol.topology.Topology;
import java.util.List;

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
          // Who asks asks again.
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
        public CopyWeight weight() {
          return new CopyWeight(0, 0, List.of());
        }
      };

  /** A topology came, and the copy has the role that it gives it. */
  void onTopology(Topology topology);

  /** Slots are about to change hands. */
  void onCatchUp(CatchUp asked);

  /** Returns whether running transactions allow a handover of the master, or of leaving slots. */
  boolean mayHandOver(boolean withSlots);

  /** How far the copy is, if it is a master. */
  List<SlotMoveProgress> progress();

  /** What the copy holds and, if it is a master, what its slots weigh. */
  CopyWeight weight();
}
