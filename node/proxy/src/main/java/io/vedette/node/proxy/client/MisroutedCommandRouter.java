package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.Carrier;
import io.vedette.node.proxy.upstream.queue.CommandRouting;
import io.vedette.node.proxy.upstream.queue.CommandRouting.Delegation;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import java.util.Optional;

/** Gives the command queues of an event loop the current owners of keys. Does no I/O. */
final class MisroutedCommandRouter implements CommandRouting {
  private final ProxyCore core;

  MisroutedCommandRouter(ProxyCore core) {
    this.core = core;
  }

  @Override
  public int version() {
    return core.shards().handovers();
  }

  @Override
  public int shardOf(CommandBatch request) {
    return core.shardResolver().shardOf(request);
  }

  @Override
  public int sharedChannelShard() {
    return core.routing().sharedChannelShard();
  }

  @Override
  public boolean leadsToKeys(Carrier carrier, CommandBatch request) {
    int owner = shardOf(request);
    int index = owner == NO_KEYS ? carrier.shard().index() : owner;
    return index >= 0 && index < core.routing().shards() && core.shard(index) == carrier.shard();
  }

  @Override
  public Optional<Carrier> sharedCarrier(int shard, Carrier like) {
    return shard < core.routing().shards()
        ? Optional.of(core.shard(shard).upstream(like.protocol(), like.policy()))
        : Optional.empty();
  }

  @Override
  public void afterSubscriptionsConfirmed(int shard, Runnable task) {
    core.publishOrder().afterSubscriptionsConfirmed(shard, task);
  }

  @Override
  public Delegation delegationOf(PendingCommand command) {
    if (!(command.client() instanceof ProxySession session)) {
      return Delegation.IMPOSSIBLE;
    }
    if (command.route().missingKeys() == null
        && core.shardResolver().isDivisible(session, command, command.request().commands())) {
      return Delegation.SPLIT;
    }
    return command.isWhole() ? Delegation.EXCLUSIVE : Delegation.IMPOSSIBLE;
  }

  @Override
  public void delegate(PendingCommand command) {
    boolean isPossible = delegationOf(command) != Delegation.IMPOSSIBLE;
    CommandBatch request = command.request().wholeCommands();
    command.request().release();
    if (!isPossible
        || !core.shardResolver().tryDelegate((ProxySession) command.client(), command, request)) {
      command.fail(
          command.route().missingKeys() == null
              ? CommandErrors.CROSS_SLOT
              : "ERR " + ProxyCommands.FOREIGN_KEY);
    }
  }
}
