package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.ChildActorsAdapter;
import java.util.function.Consumer;

/** Opens replication connections for a copy that runs without actors, as in a simulation. */
@FunctionalInterface
public interface MasterConnector {
  /**
   * Opens a connection that behaves like a {@link MasterLink}.
   *
   * @param listener receives the events of the connection on the shard's thread
   */
  ChildActorsAdapter.Child<MasterLink.Message> connect(
      MasterTarget target, Consumer<LinkEvent> listener);
}
