package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import java.util.function.Function;

/** Opens replication connections for a copy that runs without actors, as in a simulation. */
@FunctionalInterface
public interface MasterConnector {
  /**
   * Opens a connection that behaves like a {@link MasterLink}.
   *
   * @param toMessage wraps each event of the connection in a message to the shard
   */
  ChildActorsAdapter.Child<MasterLink.Message> connect(
      MasterTarget target, Function<LinkEvent, SubsystemMessage> toMessage);
}
