package io.vedette.node.subsystem.control.proxy;

import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;

/** Implements {@code VEDETTE DATABASE}, a shard copy's side of the {@link DatabaseCheck}. */
public final class DatabaseGuard {
  private long databaseId = Topology.NO_ID;

  /** A copy receives its first topology before its port opens. */
  public void onTopology(Topology topology) {
    databaseId = topology.databaseId();
  }

  public void check(Execution x) {
    if (DatabaseCheck.areDifferent(databaseId, x.integer(2))) {
      x.session().closeAfterReply(true);
      throw new CommandError("ERR the shard copy at this address belongs to another database");
    }
    x.reply().ok();
  }
}
