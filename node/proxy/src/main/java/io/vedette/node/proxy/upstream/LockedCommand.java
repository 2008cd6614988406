package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.UpstreamErrors;
import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A command that a shard refused because a cross-shard transaction has locked its keys. It waits in
 * the proxy, together with the commands that its client pipelined after it, while the upstream
 * connection serves other clients.
 */
final class LockedCommand {
  private final UpstreamContext core;
  private final UpstreamConnection upstream;
  private final PendingCommand refused;
  private final List<PendingCommand> behind = new ArrayList<>();
  private final Consumer<List<PendingCommand>> resend;
  private final long reservation;

  /**
   * @param resend requeues commands in order
   */
  LockedCommand(
      UpstreamContext core,
      UpstreamConnection upstream,
      PendingCommand refused,
      Consumer<List<PendingCommand>> resend) {
    this.core = core;
    this.upstream = upstream;
    this.refused = refused;
    this.resend = resend;
    this.reservation = core.nextWaitId();
  }

  /** Returns the list for the client's later commands. */
  List<PendingCommand> behind() {
    return behind;
  }

  /** Asks the shard to report when the keys are free, and to keep them free for the command. */
  void reserve() {
    RespArrayBuilder words =
        new RespArrayBuilder().add(ProxyCommands.VEDETTE).add(ProxyCommands.RESERVE);
    words.add(reservation).add(Math.max(1, remainingMs()));
    refused.lockedKeys.forEach(words::add);
    refused.lockedKeys = null;
    PendingCommand wait =
        core.pool()
            .take(new InternalRequester(upstream.protocol(), new UnconfirmedWrites()), Kind.WAIT);
    wait.waitId = reservation;
    wait.db = refused.db;
    wait.gather = (_, bytes, from, _) -> resume(bytes[from] == ':' && bytes[from + 1] == '1');
    byte[] request = words.toBytes();
    upstream.add(wait, null, request, 0, request.length);
  }

  private long remainingMs() {
    return refused.sinceMs + core.bufferLimit().timeoutMs() - core.nowMs();
  }

  /** Resends the command, even if the keys could not be reserved, as after a failover. */
  private void resume(boolean isReserved) {
    if (isReserved || remainingMs() > 0) {
      behind.addFirst(refused);
    } else {
      upstream.release(refused);
      core.fail(
          refused,
          UpstreamErrors.lockedTooLong(upstream.shard().name(), core.bufferLimit().timeoutMs()));
    }
    List<PendingCommand> abandoned =
        behind.stream().filter(each -> each.client.hasAbandoned(each)).toList();
    behind.removeAll(abandoned);
    for (PendingCommand pop : abandoned) {
      upstream.release(pop);
      core.fail(pop, UpstreamErrors.ABANDONED);
    }
    resend.accept(behind);
    if (isReserved) {
      upstream.addInternal(Kind.UNBLOCK, UpstreamWaits.request(ProxyCommands.RELEASE, reservation));
    }
  }
}
