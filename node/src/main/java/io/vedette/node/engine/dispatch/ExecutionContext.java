package io.vedette.node.engine.dispatch;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.TransactionRunner;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;

/** The reply buffer and execution state used while one client's commands run. */
record ExecutionContext(ReplyBuffer reply, Execution execution) {
  static ExecutionContext of(
      Keyspace keyspace,
      ServerContext server,
      KeyspaceEvents events,
      TransactionRunner transactions) {
    ReplyBuffer reply = ReplyBuffer.limited().sharing();
    Execution execution = new Execution(keyspace, server, reply, transactions);
    execution.events(events);
    return new ExecutionContext(reply, execution);
  }
}
