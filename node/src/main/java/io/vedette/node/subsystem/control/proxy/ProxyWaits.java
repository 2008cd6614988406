package io.vedette.node.subsystem.control.proxy;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.engine.wait.Waits;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;

/**
 * Implements WAIT and WAITAOF for a proxy's clients, without blocking the connection that they
 * share. The result is a push frame, which follows the command's own reply.
 */
public final class ProxyWaits {
  private final Replication replication;
  private final Waits waits;
  private final ShardCopyContext copy;
  private final ReplyBuffer push = new ReplyBuffer();

  private ProxyWaits(ShardCopyContext copy, Replication replication) {
    this.replication = replication;
    this.waits = replication.waits();
    this.copy = copy;
  }

  public static void register(ShardCopyContext copy, Replication replication) {
    ProxyWaits handlers = new ProxyWaits(copy, replication);
    copy.commands()
        .register("vedette|wait", handlers::awaitApplied)
        .register("vedette|waitaof", handlers::awaitFsynced);
    replication.waits().register(WaiterId.Owner.PROXY, handlers::onResult);
  }

  static WaiterId waiter(Session connection, long id) {
    return new WaiterId(WaiterId.Owner.PROXY, connection.id(), id);
  }

  private void awaitApplied(Execution x) {
    x.requireProxy();
    long replicas = x.integer(3);
    long timeoutMs = x.integer(4);
    if (replicas > Integer.MAX_VALUE || timeoutMs < 0) {
      throw CommandError.NOT_AN_INTEGER;
    }
    if (replicas > 0) {
      replication.quorum().markAwaited();
    }
    await(x, new OffsetCondition.Applied((int) replicas), timeoutMs);
  }

  private void awaitFsynced(Execution x) {
    x.requireProxy();
    long local = x.integer(3);
    long replicas = x.integer(4);
    long timeoutMs = x.integer(5);
    if (local < 0 || local > 1 || replicas > Integer.MAX_VALUE || timeoutMs < 0) {
      throw CommandError.NOT_AN_INTEGER;
    }
    if (local > 0 && !replication.hasAof()) {
      throw new CommandError(Refusals.WAITAOF_WITHOUT_AOF);
    }
    await(x, new OffsetCondition.Fsynced((int) local, (int) replicas), timeoutMs);
  }

  private void await(Execution x, OffsetCondition condition, long timeoutMs) {
    WaiterId waiter = waiter(x.session(), x.integer(2));
    long offset = replication.offset();
    x.reply().ok();
    if (waits.isMet(condition, offset)) {
      beginResult(waiter, x.reply());
      waits.counts(condition, offset).write(condition, x.reply());
    } else {
      long nowMs = copy.clock().monotonicMs();
      waits.send(OffsetWait.withTimeout(waiter, offset, condition, timeoutMs, nowMs));
    }
  }

  private static void beginResult(WaiterId waiter, ReplyBuffer out) {
    out.pushFrame(3);
    out.bulk(ProxyCommands.WAIT_PUSH);
    out.integer(waiter.number());
  }

  private void onResult(WaitResult result) {
    Session connection = copy.clients().session(result.request().waiter().sessionId());
    if (connection != null) {
      send(result, connection.socket());
    }
  }

  private void send(WaitResult result, ClientSocket socket) {
    OffsetWait request = result.request();
    push.clear();
    beginResult(request.waiter(), push);
    switch (result.outcome()) {
      case MET, TIMED_OUT -> result.counts().write(request.condition(), push);
      case AOF_DISABLED -> push.error(Refusals.WAITAOF_WITHOUT_AOF);
      case DEMOTED -> {
        // The proxy then asks the next master.
        socket.close();
        return;
      }
    }
    socket.send(push.bytes(), 0, push.size());
  }
}
