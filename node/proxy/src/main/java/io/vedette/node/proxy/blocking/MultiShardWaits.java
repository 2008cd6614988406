package io.vedette.node.proxy.blocking;

import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.codec.PopSource;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.store.command.CommandError;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Starts blocking commands whose keys are on several shards. There is one instance per event loop.
 */
public final class MultiShardWaits {
  private final ProxyCore core;
  private final Set<ShardState> silent = new HashSet<>();

  public MultiShardWaits(ProxyCore core) {
    this.core = core;
  }

  /**
   * Starts a command.
   *
   * @return false if it must wait for the client's earlier commands, which it could overtake
   */
  public boolean begin(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    if (session.hasUnanswered()) {
      return false;
    }
    try {
      Consumer<PendingCommand> waiting = waiting(session, batch, command, spec);
      PendingCommand place = session.begin(Kind.BLOCKING, 0);
      place.setWaitId(core.nextWaitId());
      place.setPopSource(PopSource.of(spec, batch, command));
      waiting.accept(place);
    } catch (CommandError e) {
      session.error(e.getMessage());
    }
    return true;
  }

  /** Returns the action that starts the wait, given the command's entry in the reply order. */
  private Consumer<PendingCommand> waiting(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    long nowMs = core.wallMicros() / 1000;
    if (StreamRead.is(spec)) {
      StreamRead read = StreamRead.parse(batch, command, spec, nowMs);
      if (spec.isWrite() && read.options().hasBudget()) {
        // Shards that wait independently could together deliver more than the budget.
        return polling(session, CommandText.ofBytes(read.words()), read.options().timeoutMs());
      }
      return place -> new ReadRequester(core, session, place, read, spec.isWrite()).begin();
    }
    PopCommand pop = PopCommand.parse(batch, command, spec, nowMs);
    return pop.isPolled()
        ? polling(session, pop.whole(), pop.timeoutMs())
        : place -> new PopRequester(core, session, place, pop, silent).begin();
  }

  private Consumer<PendingCommand> polling(ProxySession session, byte[] command, long timeoutMs) {
    return place -> new PollingRequester(core, session, place, command).begin(timeoutMs);
  }

  /** Takes over a command that was blocked on a shard that no longer owns all of its keys. */
  public void takeOver(
      ProxySession session,
      PendingCommand misrouted,
      CommandBatch batch,
      int command,
      CommandSpec spec) {
    Consumer<PendingCommand> waiting;
    try {
      if (StreamRead.is(spec)
          && !StreamRead.parse(batch, command, spec, core.wallMicros() / 1000).blocks()) {
        byte[] request = core.request(batch, command).toByteArray();
        core.across().run(session, misrouted, new CrossShardCommands(request, spec.isWrite()));
        return;
      }
      waiting = waiting(session, batch, command, spec);
    } catch (CommandError e) {
      waiting = place -> place.fail(e.getMessage());
    }
    waiting.accept(misrouted);
  }
}
