package io.vedette.node.subsystem.control;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.execution.ProxiedBlockedClients;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.pubsub.ProxySubscribers;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationMessage.AwaitFsync;
import io.vedette.node.subsystem.replication.ReplicationMessage.AwaitReplicas;
import io.vedette.node.subsystem.replication.WaitAofTracker;
import io.vedette.node.subsystem.replication.WaitRequest;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientUnblocker;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.Session;
import java.util.Optional;

/**
 * Implements the internal commands with which a proxy performs its handshake with a master and
 * waits for replicas or fsyncs.
 */
public final class ProxyHandlers {
  private final CopyRoleController control;
  private final Replication replication;
  private final ProxySubscribers subscribers;
  private final ShardClock clock;

  private ProxyHandlers(
      CopyRoleController control,
      Replication replication,
      ProxySubscribers subscribers,
      ShardClock clock) {
    this.subscribers = subscribers;
    this.control = control;
    this.replication = replication;
    this.clock = clock;
  }

  /** Adds the commands to a copy that sentinels control. */
  public static void register(
      Commands commands,
      CopyRoleController control,
      Replication replication,
      ProxiedBlockedClients waits,
      ProxySubscribers subscribers,
      ShardClock clock) {
    ProxyHandlers handlers = new ProxyHandlers(control, replication, subscribers, clock);
    commands.register("vedette|proxy", handlers::handleHandshake);
    commands.register("vedette|trunk", ProxyHandlers::becomeMux);
    commands.register("vedette|wait", handlers::await);
    commands.register("vedette|waitaof", handlers::awaitDurable);
    commands.register("vedette|await", new AwaitCommand(waits, clock)::await);
    commands.register("vedette|block", ProxyHandlers::letNextWait);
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

  private static void becomeMux(Execution x) {
    Optional<String> offer = x.session().socket().upgradeToMux();
    x.session().closeAfterReply(offer.isPresent());
    x.reply().simple(offer.orElse("NO"));
  }

  static CommandError stale(String reason) {
    return new CommandError(ProxyCommands.STALE_PROXY + " " + reason);
  }

  private static void letNextWait(Execution x) {
    x.requireProxy();
    long id = x.integer(2);
    if (id < 0) {
      throw CommandError.NOT_AN_INTEGER;
    }
    x.session().proxy().nextMayWait(id);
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
    replication.stopWaiting(
        waiting ->
            waiting instanceof ProxyWait wait && wait.session == x.session() && wait.id == id);
    x.reply().ok();
  }

  private void await(Execution x) {
    x.requireProxy();
    long id = x.integer(2);
    long replicas = x.integer(3);
    long timeoutMs = x.integer(4);
    if (replicas > Integer.MAX_VALUE || timeoutMs < 0) {
      throw CommandError.NOT_AN_INTEGER;
    }
    ProxyWait wait = new ProxyWait(x.session(), id, false);

    replication.on(
        new AwaitReplicas(wait, replication.offset(), (int) replicas, timeoutMs),
        clock.monotonicMs());
    x.reply().ok();
    wait.answered(x.reply());
  }

  private void awaitDurable(Execution x) {
    x.requireProxy();
    long id = x.integer(2);
    long local = x.integer(3);
    long replicas = x.integer(4);
    long timeoutMs = x.integer(5);
    if (local < 0 || local > 1 || replicas > Integer.MAX_VALUE || timeoutMs < 0) {
      throw CommandError.NOT_AN_INTEGER;
    }
    if (local > 0 && !replication.waitAofTracker().hasFile()) {
      throw new CommandError(WaitAofTracker.NO_FILE);
    }
    ProxyWait wait = new ProxyWait(x.session(), id, true);
    replication.on(
        new AwaitFsync(wait, replication.offset(), (int) local, (int) replicas, timeoutMs),
        clock.monotonicMs());
    x.reply().ok();
    wait.answered(x.reply());
  }

  /**
   * A WAIT or WAITAOF of a proxy's client. The result is sent as a push frame, which must follow
   * the command's own reply.
   */
  private static final class ProxyWait implements WaitRequest {
    private final Session session;
    private final long id;
    private final boolean both;
    private final ReplyBuffer push = new ReplyBuffer();
    private boolean answered;

    /**
     * @param both whether the reply includes the local count, as for WAITAOF
     */
    ProxyWait(Session session, long id, boolean both) {
      this.session = session;
      this.id = id;
      this.both = both;
    }

    void answered(ReplyBuffer reply) {
      answered = true;
      reply.raw(push.bytes(), 0, push.size());
    }

    @Override
    public void resolved(int local, int replicas) {
      head();
      if (both) {
        push.array(2);
        push.integer(local);
      }
      push.integer(replicas);
      send();
    }

    private void head() {
      push.pushFrame(3);
      push.bulk(ProxyCommands.WAIT_PUSH);
      push.integer(id);
    }

    private void send() {
      if (answered) {
        session.socket().send(push.bytes(), 0, push.size());
      }
    }

    @Override
    public void failed(String error) {
      if (error.equals(WaitAofTracker.NO_FILE)) {
        head();
        push.error(error);
        send();
      } else {
        // The copy was demoted: its connections close, and the proxy asks the next master.
        session.socket().close();
      }
    }

    @Override
    public long sessionId() {
      return session.id();
    }
  }
}
