package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.CommandRouting.Delegation;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * Examines the held commands of a {@link CommandQueue} once, in order, and starts those that may
 * run.
 */
final class DispatchPass {
  private static final byte[] OK = ReplyBytes.ascii("+OK\r\n");
  private static final byte[] NO_REPLICAS = ReplyBytes.ascii(":0\r\n");

  private final QueueContext loop;
  private final CommandRouting routing;
  private final CommandQueue queue;
  private final EarlierCommands earlier = new EarlierCommands();

  /** The steps that can answer a command, and so change the list. They run after the walk. */
  private final List<Runnable> steps = new ArrayList<>();

  /** The latest command whose failure is among the steps. No command waits for it. */
  private PendingCommand lastFailed;

  DispatchPass(QueueContext loop, CommandQueue queue) {
    this.loop = loop;
    this.routing = loop.commandRouting();
    this.queue = queue;
  }

  void run(CommandList commands) {
    for (PendingCommand command : commands) {
      if (command.isHeld() && command.holdReason().isEndedByQueue()) {
        examine(command);
      }
      if (command != lastFailed) {
        earlier.add(command);
      }
    }
    steps.forEach(Runnable::run);
  }

  private void examine(PendingCommand command) {
    CommandRoute route = command.route();
    if (hasLostItsConnection(command)) {
      steps.add(() -> answerWithoutMaster(command));
    } else if (route.carrier().isAbandoned()
        || route.lastUsed() != null && command.client().hasAbandoned(command)) {
      fail(command, CommandFailure.ABANDONED);
    } else if (route.needsSeveralShards()) {
      delegate(command);
    } else if (route.isOutdated() || route.carrier().isBypass()) {
      routing
          .sharedCarrier(route.shard(), route.carrier())
          .ifPresentOrElse(
              carrier -> reroute(command, carrier),
              () -> fail(command, CommandFailure.SHARD_REMOVED));
    } else if (route.lockedKeys() != null) {
      queue.hold(command, HoldReason.LOCK);
      steps.add(() -> reserveKeys(command));
    } else {
      dispatch(command);
    }
  }

  /** Whether the command means nothing on another connection, and cannot stay on its own. */
  private static boolean hasLostItsConnection(PendingCommand command) {
    CommandRoute route = command.route();
    return command.holdReason() == HoldReason.CONNECTION_STATE_LOST
        || command.kind() == Kind.WAIT && route.isOutdated()
        || command.usesWatches() && (route.isOutdated() || route.carrier().watch().isBroken());
  }

  private static void answerWithoutMaster(PendingCommand command) {
    Carrier carrier = command.route().carrier();
    if (command.kind() == Kind.WAIT) {
      command.answer(NO_REPLICAS);
    } else {
      if (command.route().isOutdated()) {
        carrier.watch().markBroken();
      }
      command.answer(command.kind() == Kind.WATCH ? OK : ReplyBytes.nullArray(carrier.protocol()));
    }
  }

  private void delegate(PendingCommand command) {
    Delegation how = routing.delegationOf(command);
    if (command.route().hasRevokedProof() && queue.mayBeOvertaken(command)) {
      fail(command, CommandFailure.FUNCTION_REPLACED);
    } else if (how != Delegation.EXCLUSIVE || !earlier.mustDelay(command)) {
      steps.add(() -> queue.delegate(command, how));
    }
  }

  private void reroute(PendingCommand command, Carrier carrier) {
    CommandRoute route = command.route();
    route.choose(carrier);
    route.setLockedKeys(null);
    command.client().onRerouted();
    if (command.mayWaitForKeys()) {
      command.client().mayWaitAt(carrier);
    }
    if (route.effect().isOnlyMessage()) {
      queue.hold(command, HoldReason.SUBSCRIPTIONS);
      routing.afterSubscriptionsConfirmed(
          route.shard(), () -> queue.hold(command, HoldReason.ROUTE));
    } else {
      dispatch(command);
    }
  }

  private void dispatch(PendingCommand command) {
    if (earlier.mustDelay(command)) {
      queue.setHoldReason(command, HoldReason.EARLIER_COMMAND);
      command.request().isolate();
    } else if (queue.hasWaitedInVain(command)) {
      fail(command, CommandFailure.NO_MASTER);
    } else if (!queue.tryDispatch(command)) {
      fail(command, CommandFailure.BUFFER_FULL);
    }
  }

  /**
   * Asks the shard to report when the locked keys are free, and to keep them free for the command.
   */
  private void reserveKeys(PendingCommand command) {
    Carrier carrier = command.route().carrier();
    long id = loop.nextWaitId();
    RespArrayBuilder words =
        new RespArrayBuilder().add(ProxyCommands.VEDETTE).add(ProxyCommands.RESERVE);
    words.add(id).add(Math.max(1, queue.remainingMs(command)));
    command.route().lockedKeys().forEach(words::add);
    command.route().setLockedKeys(null);
    PendingCommand wait =
        loop.pool()
            .take(
                new InternalRequester(loop, carrier.protocol(), new UnconfirmedWrites()),
                Kind.WAIT);
    wait.setWaitId(id);
    wait.request().setDb(command.request().db());
    wait.replyTo((_, reply, from, _) ->
        onReservation(command, id, reply[from] == ':' && reply[from + 1] == '1'));
    byte[] request = words.toBytes();
    wait.submit(carrier, request, 0, request.length);
  }

  /** Resends the command, even if its keys could not be reserved, as after a failover. */
  private void onReservation(PendingCommand command, long id, boolean isReserved) {
    Carrier carrier = command.route().carrier();
    if (isReserved || queue.remainingMs(command) > 0) {
      queue.hold(command, HoldReason.ROUTE);
    } else {
      queue.fail(command, CommandFailure.LOCKED_TOO_LONG);
    }
    if (isReserved && !carrier.isRetired()) {
      // The pass that resends the command has been scheduled first.
      byte[] release =
          CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.RELEASE, Long.toString(id));
      loop.beforeFlush(() -> carrier.addInternal(Kind.UNBLOCK, release));
    }
  }

  private void fail(PendingCommand command, CommandFailure cause) {
    lastFailed = command;
    steps.add(() -> queue.fail(command, cause));
  }
}
