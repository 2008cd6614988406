package io.vedette.node.proxy.socket;

import io.vedette.node.proxy.client.CommandDispatch;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SessionSnapshot;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.runtime.process.MemberFaults;
import io.vedette.store.client.SlowLogRules;

/**
 * A client connection of an embedded proxy. When a test asks for it, the connection closes in place
 * of sending the reply to a write. While that fault is pending, each write runs alone, so the next
 * reply is known to be its own.
 */
final class ReplyDroppingConnection extends ProxyConnection {
  private final MemberFaults faults;
  private boolean awaitsWriteReply;
  private boolean hasDropped;

  ReplyDroppingConnection(
      ProxyLoop loop, SessionSnapshot handoffSnapshot, boolean isReadOnly, MemberFaults faults) {
    super(loop, handoffSnapshot, isReadOnly);
    this.faults = faults;
  }

  @Override
  CommandDispatch dispatch() {
    return this::start;
  }

  private boolean start(ProxySession session, CommandBatch batch, int command) {
    awaitsWriteReply = false;
    if (!faults.isDropPending() || !isWrite(session, batch, command)) {
      return super.dispatch().start(session, batch, command);
    }
    if (session.hasUnanswered()) {
      return false;
    }
    awaitsWriteReply = true;
    boolean hasStarted = super.dispatch().start(session, batch, command);
    awaitsWriteReply &= hasStarted && session.hasUnanswered();
    session.pauseUntilAnswered();
    return hasStarted;
  }

  private static boolean isWrite(ProxySession session, CommandBatch batch, int command) {
    CommandSpec spec =
        CommandTable.standard()
            .find(batch.bytes(), batch.offset(command, 0), batch.length(command, 0));
    if (spec != null && spec.isContainer() && batch.argumentCount(command) > 1) {
      spec = spec.subcommand(batch.bytes(), batch.offset(command, 1), batch.length(command, 1));
    }
    return spec != null
        && !SlowLogRules.isInternal(spec, batch, command)
        && (session.transaction.isOpen() ? spec.name().equals("exec") : spec.mayReplicate());
  }

  @Override
  public void append(byte[] bytes, int from, int to) {
    if (!tryDrop(to > from && bytes[from] == '-')) {
      super.append(bytes, from, to);
    }
  }

  @Override
  public void append(PagedBytes pages) {
    if (!tryDrop(false)) {
      super.append(pages);
    }
  }

  /** An error such as NOSCRIPT passes, because the client's next attempt is the one that writes. */
  private boolean tryDrop(boolean isError) {
    if (awaitsWriteReply && !isError && faults.tryTakeDrop()) {
      hasDropped = true;
      session().closeAfterReplies();
    }
    awaitsWriteReply = false;
    return hasDropped;
  }
}
