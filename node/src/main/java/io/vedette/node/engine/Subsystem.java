package io.vedette.node.engine;

import io.vedette.node.engine.runtime.TickPacer;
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
 * <p>To add a subsystem, create a package below {@code subsystem}, construct it in one of the
 * groups of {@code CopyAssembly}, and add it to {@code HookOrder}. If it has directives or metrics,
 * list its {@link SubsystemDescriptor} in {@code CopySubsystems}.
 */
public interface Subsystem {
  /**
   * Adds this subsystem's fields to a section of INFO. Metrics and the dashboard use the same data.
   */
  default void reportStats(InfoSection section, StatsSink out) {}

  /**
   * Called when the copy starts to serve.
   *
   * @param data the state loaded from its files; empty if there was nothing to load
   */
  default void onStart(Optional<RecoveredState> data) {}

  /** Called when the copy starts to follow this master; empty if it has become a master itself. */
  default void onMasterChanged(Optional<Endpoint> master) {}

  /** Does periodic work; called ten times a second, or at least once while the copy is idle. */
  default void tick() {}

  /**
   * Returns the monotonic time until which this subsystem needs no tick unless a message arrives,
   * or {@link TickPacer#BUSY}. Queried after each tick. The default suits work that may be a second
   * late.
   */
  default long idleUntilMs() {
    return TickPacer.IDLE;
  }

  /**
   * Returns an action to run after each message that the copy handles (mostly batches of client
   * commands), or null for none. Queried only once, because the action is on the hot path.
   */
  default Runnable afterMessageHook() {
    return null;
  }

  /** Called when the process is stopping. The copy permanently gives up acting as a master. */
  default void retire() {}
}
