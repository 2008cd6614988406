package io.vedette.node.subsystem.cluster;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.subsystem.control.CopyRoleController;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;

/**
 * Lets proxies verify that a change of master has lost nothing. The fenced master reports its final
 * position, and the next master checks it against its own history.
 */
final class HandoverReports {
  private static final int POSITION = 2;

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
    if (x.argumentCount() == POSITION) {
      x.reply().ok();
      return;
    }
    String position = x.text(POSITION);
    long sharedBytes = replication.history().sharedBytes(position, replication.offset());
    boolean hasAll = position.endsWith(":" + sharedBytes);
    if (hasAll) {
      // Make a later WAIT on this connection also cover the writes that the previous master
      // executed.
      x.session().lastWriteOffset(Math.max(sharedBytes, x.session().lastWriteOffset()));
    }
    x.reply().integer(hasAll ? 1 : 0);
  }

  void onFence() {
    if (!control.isHandingOver()) {
      return;
    }
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(3);
    frame.bulk(ProxyCommands.HANDOVER_PUSH);
    frame.integer(control.epoch());
    frame.bulk(replication.history().id() + ":" + replication.offset());
    copy.clients().sendToProxies(ProxySocket::wantsHandovers, frame);
  }
}
