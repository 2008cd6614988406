package io.vedette.node.subsystem.control.proxy;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.execution.ProxiedBlockedClients;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.pubsub.ProxySubscribers;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.ClientUnblocker;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;

/**
 * Implements the internal commands with which a proxy performs its handshake with a master and
 * starts or ends the waits of its clients.
 */
public final class ProxyHandlers {
  private final CopyRoleController control;
  private final Replication replication;
  private final ProxySubscribers subscribers;
  private final SilentProxies silentProxies;

  private ProxyHandlers(
      CopyRoleController control,
      Replication replication,
      ProxySubscribers subscribers,
      SilentProxies silentProxies) {
    this.silentProxies = silentProxies;
    this.subscribers = subscribers;
    this.control = control;
    this.replication = replication;
  }

  /** Adds the commands to a copy that sentinels control. */
  public static void register(
      Commands commands,
      CopyRoleController control,
      Replication replication,
      ProxiedBlockedClients waits,
      ProxySubscribers subscribers,
      SilentProxies silentProxies,
      ShardClock clock) {
    ProxyHandlers handlers = new ProxyHandlers(control, replication, subscribers, silentProxies);
    commands.register("vedette|proxy", handlers::handleHandshake);
    commands.register("vedette|await", new AwaitCommand(waits, clock)::await);
    commands.register("vedette|block", ProxyHandlers::allowNextToBlock);
    commands.register("vedette|unblock", x -> handlers.endWait(x, waits));
  }

  private void handleHandshake(Execution x) {
    if (x.session().proxy() != null && x.session().proxy().wasDemoted()) {
      throw new CommandError("ERR this copy was demoted since the last handshake; reconnect");
    }
    String shard = x.text(3);
    long epoch = x.integer(4);
    if (!shard.equals(control.shardName())) {
      throw stale("this is a copy of " + control.shardName() + ", not of " + shard);
    }
    if (control.role() != CopyRole.MASTER) {
      throw stale("this copy of " + shard + " is not its master");
    }
    if (epoch != control.epoch() && !isLateSubscriber(x, epoch)) {
      throw stale("the master's epoch is " + control.epoch() + ", not " + epoch);
    }
    if (control.isHandingOver()) {
      // Reject the handshake: writes would be refused now, and that error might not reach the proxy
      // in time.
      throw stale("the master of " + shard + " is handing over");
    }
    ProxySocket accepted = new ProxySocket(x.text(2));
    accepted.numberedCommands(x.session().numberedCommands());
    x.session().proxy(accepted);
    silentProxies.onHandshake(x.session());
    x.reply().ok();
  }

  /**
   * Whether a subscription connection may name an earlier epoch. Each handover that is canceled for
   * a pending replay starts a new epoch, so a slow proxy might never know the current one.
   */
  private boolean isLateSubscriber(Execution x, long epoch) {
    return epoch < control.epoch()
        && subscribers.isReplayPendingSince(epoch)
        && ProxyCommands.subscriptionClientName(x.text(2)).equals(x.session().name());
  }

  static CommandError stale(String reason) {
    return new CommandError(ProxyCommands.STALE_PROXY + " " + reason);
  }

  private static void allowNextToBlock(Execution x) {
    x.requireProxy();
    long id = x.integer(2);
    if (id < 0) {
      throw CommandError.NOT_AN_INTEGER;
    }
    x.session().proxy().markNextBlockable(id);
    x.reply().ok();
  }

  private void endWait(Execution x, ProxiedBlockedClients waits) {
    long id = x.integer(2);
    waits.offers().end(x.session(), id);
    if (x.argumentCount() > 3) {
      x.reply().ok();
      ClientUnblocker waiting = waits.unblocker(x.session(), id);
      if (waiting != null) {
        waiting.unblock(x.is(3, ClientUnblocker.ERROR));
      }
      return;
    }
    waits.cancelWait(x.session(), id);
    replication.waits().cancel(ProxyWaits.waiter(x.session(), id)::equals);
    x.reply().ok();
  }
}
