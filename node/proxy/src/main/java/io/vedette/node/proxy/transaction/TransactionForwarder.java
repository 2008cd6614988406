package io.vedette.node.proxy.transaction;

import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.CrossShardExecutor;
import io.vedette.node.proxy.client.CrossShardState;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import java.util.concurrent.atomic.LongAdder;

/**
 * Starts the cross-shard commands of one event loop. The proxy holds no lock and no decision, so
 * its failure never leaves a transaction in doubt.
 */
public final class TransactionForwarder implements CrossShardExecutor {
  private final ProxyCore core;
  private final LongAdder started;

  public TransactionForwarder(ProxyCore core, LongAdder started) {
    this.core = core;
    this.started = started;
  }

  @Override
  public boolean start(ProxySession session, CrossShardCommands commands) {
    if (session.crossShard.hasOpenGroup()) {
      return tryJoin(session.crossShard.openGroup(), commands);
    }
    if (session.hasUnanswered()) {
      return false;
    }
    TransactionGroup group = new TransactionGroup(core, session);
    // The invalidations for a client-side cache must follow each reply.
    if (!session.info().isTracking() && session.reads() == null && tryJoin(group, commands)) {
      session.crossShard.open(group);
      return true;
    }

    PendingCommand place =
        session.begin(commands.writes() ? Kind.WRITE : Kind.READ, commands.requests().length);
    session.pauseUntilAnswered();
    run(session, place, commands);
    return true;
  }

  /**
   * Starts a command of a run of reads, or of a run that is a transaction. Returns false if it does
   * not fit into the run's group.
   */
  public boolean tryAddToRun(ProxySession session, CrossShardCommands command, int shard) {
    if (session.crossShard.hasOpenGroup()) {
      return session.crossShard.openGroup().tryAddPlain(command, shard);
    }
    CrossShardState.Group group =
        session.run.isTransaction()
            ? new TransactionGroup(core, session)
            : new ReadGroup(core, session, this::count);
    if (session.hasUnanswered() || !group.tryAddPlain(command, shard)) {
      return false;
    }
    session.crossShard.open(group);
    return true;
  }

  /** Starts a validated read alone. Returns false if it must wait for the earlier replies. */
  public boolean tryRead(ProxySession session, CrossShardCommands read) {
    if (session.hasUnanswered()) {
      return false;
    }
    ReadGroup group = new ReadGroup(core, session, this::count);
    group.tryAddPlain(read, SlotRouting.CROSS);
    group.submit();
    return true;
  }

  @Override
  public void run(ProxySession session, PendingCommand part, CrossShardCommands commands) {
    part.timing().describeCrossShard(commands.requests(), commands.isTransaction());
    ForwardedTransaction transaction = new ForwardedTransaction(core, session, part, commands);
    transaction.describeTo(part);
    count();
    transaction.start();
  }

  private boolean tryJoin(CrossShardState.Group group, CrossShardCommands commands) {
    boolean hasJoined = group.tryAdd(commands);
    if (hasJoined) {
      count();
    }
    return hasJoined;
  }

  private void count() {
    // A block with SELECT needs a coordinator even if there is only one shard.
    if (core.routing().shards() > 1) {
      started.increment();
    }
  }
}
