package io.vedette.node.subsystem.cluster;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;

/** Tells proxies that this master is fenced, so that their waits can continue on its successor. */
final class HandoverReports {

  private final ShardCopyContext copy;
  private final Replication replication;
  private final CopyRoleController control;

  HandoverReports(ShardCopyContext copy, Replication replication, CopyRoleController control) {
    this.copy = copy;
    this.replication = replication;
    this.control = control;
    copy.commands().register("vedette|handover", this::subscribe);
  }

  private void subscribe(Execution x) {
    x.requireProxy().subscribeToHandovers();
    // A WAIT on this connection must also cover the writes that the previous master executed.
    x.session().lastWriteOffset(replication.writtenOffset());
    x.reply().ok();
  }

  void onFence() {
    if (!control.isHandingOver()) {
      return;
    }
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(2);
    frame.bulk(ProxyCommands.HANDOVER_PUSH);
    frame.integer(control.epoch());
    copy.clients().sendToProxies(ProxySocket::wantsHandovers, frame);
  }
}
