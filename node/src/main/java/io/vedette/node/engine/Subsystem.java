package io.vedette.node.engine;

import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.topology.Endpoint;
import java.util.Optional;

/**
 * The lifecycle hooks of one feature of a shard copy, such as replication or persistence. A
 * subsystem's constructor receives the shared {@link ShardCopyContext} and the other subsystems
 * that it needs, registers its commands and subscribes to its directives. Confined to the shard's
 * thread.
 *
 * <p>To add a subsystem, create a package below {@code subsystem} and construct it in {@code
 * CopyAssembly}, which also sets the order of the hooks. If it has directives or metrics, list its
 * {@link SubsystemDescriptor} in {@code CopySubsystems}.
 */
public interface Subsystem {
  /** Tells of itself in a section of INFO; metrics and pages show the same. */
  default void reportStats(InfoSection section, StatsSink out) {}

  /**
   * The copy begins to serve.
   *
   * @param data what its files held, which are its data now; empty if there was nothing to load
   */
  default void onStart(Optional<RecoveredState> data) {}

  /** The copy follows this master from now on; empty: it is a master itself. */
  default void onMasterChanged(Optional<Endpoint> master) {}

  /** Time passed; called about ten times a second. */
  default void tick() {}

  /**
   * What to do behind each message that the copy has handled, most of which are batches of clients;
   * null: nothing. Asked for once, since it is done so often.
   */
  default Runnable afterMessageHook() {
    return null;
  }

  /** The process ends: whatever makes the copy a master is given up now, for good. */
  default void retire() {}
}
