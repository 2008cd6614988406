package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.engine.wait.Waits;
import io.vedette.protocol.command.WaitArguments;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientUnblocker;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;

/** Implements WAIT and WAITAOF for a client that has its own connection to the copy. */
final class WaitCommands {
  private static final String DEMOTED =
      "UNBLOCKED force unblock from blocking operation, instance state changed (master ->"
          + " replica?)";

  private final Replication replication;
  private final Waits waits;
  private final ShardCopyContext copy;
  private final ReplyBuffer reply = new ReplyBuffer();

  private WaitCommands(Replication replication, ShardCopyContext copy) {
    this.replication = replication;
    this.waits = replication.waits();
    this.copy = copy;
  }

  static void register(Commands commands, Replication replication, ShardCopyContext copy) {
    WaitCommands all = new WaitCommands(replication, copy);
    commands.register("wait", all::awaitApplied).register("waitaof", all::awaitFsynced);
    replication.waits().register(WaiterId.Owner.CLIENT, all::onResult);
  }

  private void awaitApplied(Execution x) {
    long[] number = arguments(x);
    if (replication.isReplica()) {
      throw new CommandError(
          "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if"
              + " a replica is configured to be writable (which is not the default) writes to"
              + " replicas are just local and are not propagated.");
    }
    if (number[0] > 0) {
      replication.quorum().markAwaited();
    }
    await(x, new OffsetCondition.Applied(replicas(number[0])), number[1]);
  }

  private void awaitFsynced(Execution x) {
    long[] number = arguments(x);
    if (replication.isReplica()) {
      throw new CommandError(
          "ERR WAITAOF cannot be used with replica instances. Please also note that writes to"
              + " replicas are just local and are not propagated.");
    }
    if (number[0] > 0 && !replication.hasAof()) {
      throw new CommandError(Refusals.WAITAOF_WITHOUT_AOF);
    }
    await(x, new OffsetCondition.Fsynced((int) number[0], replicas(number[1])), number[2]);
  }

  private static int replicas(long argument) {
    return Math.clamp(argument, 0, Integer.MAX_VALUE);
  }

  private long[] arguments(Execution x) {
    long nowMs = copy.clock().monotonicMs();
    long[] number = new long[x.argumentCount() - 1];
    for (int i = 0; i < number.length; i++) {
      boolean isNumber = true;
      try {
        number[i] = x.integer(i + 1);
      } catch (CommandError _) {
        isNumber = false;
      }
      Refusal refusal = WaitArguments.refusal(i, number.length, isNumber, number[i], nowMs);
      if (refusal != null) {
        throw new CommandError(refusal);
      }
    }
    return number;
  }

  private void await(Execution x, OffsetCondition condition, long timeoutMs) {
    Session session = x.session();
    long offset = session.lastWriteOffset();
    if (waits.isMet(condition, offset) || !x.mayBlock()) {
      waits.counts(condition, offset).write(condition, x.reply());
      return;
    }
    long nowMs = copy.clock().monotonicMs();
    WaiterId waiter = new WaiterId(WaiterId.Owner.CLIENT, session.id(), 0);
    OffsetWait request = OffsetWait.withTimeout(waiter, offset, condition, timeoutMs, nowMs);
    x.server().block(session);
    session.unblocker(
        new ClientUnblocker() {
          @Override
          public void timeOut() {
            waits.cancel(waiter::equals);
            onResult(
                new WaitResult(
                    request, WaitResult.Outcome.TIMED_OUT, waits.counts(condition, offset)));
          }

          @Override
          public void fail(String error) {
            waits.cancel(waiter::equals);
            reply.clear();
            reply.error(error);
            sendReply(waiter);
          }
        });
    waits.send(request);
  }

  private void onResult(WaitResult result) {
    OffsetWait request = result.request();
    reply.clear();
    switch (result.outcome()) {
      case MET, TIMED_OUT -> result.counts().write(request.condition(), reply);
      case DEMOTED -> reply.error(DEMOTED);
      case AOF_DISABLED -> reply.error(Refusals.WAITAOF_WITHOUT_AOF);
    }
    sendReply(request.waiter());
  }

  private void sendReply(WaiterId waiter) {
    Session session = copy.clients().session(waiter.sessionId());
    if (session != null) {
      copy.server().unblock(session, reply.toByteArray());
    }
  }
}
