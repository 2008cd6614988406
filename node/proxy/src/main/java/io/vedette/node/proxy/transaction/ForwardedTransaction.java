package io.vedette.node.proxy.transaction;

import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.ClientGates;
import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.resp.TransactionRequest;
import io.vedette.protocol.resp.UndeclaredKeys;
import io.vedette.runtime.state.ProtocolState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * A client's cross-shard commands on their way to a coordinator, which is the shard of one of their
 * keys.
 *
 * <pre>
 * CREATED --> BINDING_WATCHES --all bound--> SUBMITTED
 * SUBMITTED --result, or an error for the client--> DONE
 * SUBMITTED --not executed--> BACKING_OFF --pause is over--> SUBMITTED
 * </pre>
 *
 * <p>Confined to one event loop.
 */
final class ForwardedTransaction {
  /** The errors of a transaction that was too large, and had no effect. */
  private static final List<String> SIZE_REFUSALS =
      List.of("OOM not enough", "ERR This command would send more");

  private enum State implements ProtocolState<State> {
    CREATED,
    BINDING_WATCHES,
    SUBMITTED,
    BACKING_OFF,
    DONE;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case CREATED -> next == BINDING_WATCHES || next == SUBMITTED;
        case BINDING_WATCHES, BACKING_OFF -> next == SUBMITTED;
        case SUBMITTED -> next == SUBMITTED || next == BACKING_OFF || next == DONE;
        case DONE -> false;
      };
    }
  }

  private final ProxyCore core;
  private final ProxySession session;
  private final PendingCommand place;
  private final CrossShardCommands commands;
  private final CommandBatch parsed;
  private final Requester requester;

  /** The keys of the commands: declared ones first, then undeclared and watched ones. */
  private final List<byte[]> keys;

  private final List<String> watchedKeys;

  /** Whether the client caches what it reads. */
  private final boolean isCached;

  /**
   * Whether the reply may precede the commit on the participants, whose keys stay locked until
   * then.
   */
  private final boolean mayAnswerEarly;

  private State state = State.CREATED;
  private long retryUntilMs = Long.MAX_VALUE;
  private String watchToken = "";
  private int watchConnections;
  private int unboundWatches;
  private ShardState coordinator;

  /** The shards for which the request in flight has acquired its coordinator; otherwise null. */
  private BitSet acquired;

  ForwardedTransaction(
      ProxyCore core, ProxySession session, PendingCommand place, CrossShardCommands commands) {
    this.core = core;
    this.session = session;
    this.place = place;
    this.commands = commands;
    this.parsed = CommandBatch.wrap(commands.requests());
    this.requester =
        new InternalRequester(
            core,
            session.protocol(),
            commands.writes() ? session.written() : new UnconfirmedWrites(),
            session);
    List<byte[]> watched = commands.watched() == null ? List.of() : commands.watched().keys();
    this.watchedKeys = texts(watched);
    this.keys = new ArrayList<>(core.shardResolver().keysOf(parsed));
    keys.addAll(commands.found());
    keys.addAll(watched);
    this.isCached = core.trackers().cachesNextRead(session);

    // WAIT, replica reads and cache invalidations do not wait for locks, so they rule out an early
    // reply.
    this.mayAnswerEarly =
        !session.crossShard.needsAppliedCommits()
            && session.reads() == null
            && !session.info().isTracking();
  }

  /** Directs a command's slow report to this transaction's coordinator. */
  void describeTo(PendingCommand command) {
    command.timing().describeKeys(keys);
  }

  private static List<String> texts(List<byte[]> keys) {
    return keys.isEmpty() ? List.of() : keys.stream().map(RespArrayBuilder::text).toList();
  }

  /** Passes a refusal on after this time, instead of retrying until the timeout. */
  void limitRetries(long limitMs) {
    retryUntilMs = core.nowMs() + limitMs;
  }

  void start() {
    on(null, 0, 0);
  }

  /**
   * Advances the state machine; no other method changes the state.
   *
   * @param reply holds a shard's reply; null for a timer event
   */
  private void on(byte[] reply, int from, int to) {
    switch (state) {
      case CREATED -> bindWatches();
      case BINDING_WATCHES -> {
        // Errors are ignored here: the coordinator will find that the keys are not watched.
        if (--unboundWatches == 0) {
          submit();
        }
      }
      case SUBMITTED -> {
        if (acquired != null) {
          core.coordinators().release(acquired);
          acquired = null;
        }
        if (reply[from] == '*') {
          onResult(reply, from, to);
        } else {
          onError(reply, from, to);
        }
      }
      case BACKING_OFF -> submit();
      case DONE ->
          throw new IllegalStateException("received an event after the transaction finished");
    }
  }

  private void bindWatches() {
    List<UpstreamConnection> upstreams =
        commands.watched() == null ? List.of() : commands.watched().upstreams();
    if (!watchedKeys.isEmpty()) {
      watchToken =
          Long.toHexString(core.wallMicros())
              + '.'
              + core.randomBelow(Integer.MAX_VALUE)
              + '.'
              + core.nextWaitId();
    }
    if (upstreams.isEmpty()) {
      submit();
      return;
    }
    transitionTo(State.BINDING_WATCHES);
    watchConnections = upstreams.size();
    unboundWatches = watchConnections;
    byte[] request = CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.WATCHED, watchToken);
    upstreams.forEach(
        upstream -> part(Kind.WATCH).submit(upstream, null, request, 0, request.length));
  }

  private PendingCommand part(Kind kind) {
    PendingCommand part = core.pool().take(requester, kind);
    part.request().setDb(place.request().db());
    part.replyTo((_, bytes, from, to) -> on(bytes, from, to));
    return part;
  }

  /** A script is cheapest on the shard of its first key, and reads and watches share no commit. */
  private int chooseCoordinator() {
    int first = shardOf(keys.isEmpty() ? new byte[0] : keys.getFirst());
    if (keys.isEmpty() || !commands.writes() || commands.callsScripts() || !watchedKeys.isEmpty()) {
      return first;
    }
    acquired = new BitSet();
    keys.forEach(key -> acquired.set(shardOf(key)));
    return core.coordinators().acquire(acquired, first);
  }

  private int shardOf(byte[] key) {
    return core.routing().shardOf(key, 0, key.length);
  }

  private void submit() {
    ClientGates gates = session.queue().messageGates();
    if (gates.hasClosedGate() && core.scripts().mayPublish(parsed, core.nowMs())) {
      gates.afterNextGate(this::submit);
      return;
    }
    transitionTo(State.SUBMITTED);
    coordinator = core.shard(chooseCoordinator());
    PendingCommand part = part(Kind.TRANSACTION);
    part.setWaitId(core.nextWaitId());
    part.request().setCarried(parsed);
    byte[] request =
        new TransactionRequest(
                commands.requests(),
                commands.isTransaction(),
                texts(commands.found()),
                watchedKeys,
                watchToken,
                watchConnections,
                mayAnswerEarly)
            .toCommand(part.waitId());
    part.submit(
        session.transaction.upstreamForCoordinator(coordinator), null, request, 0, request.length);
  }

  private void onError(byte[] reply, int from, int to) {
    String error = RespArrayBuilder.text(reply, from + 1, to - from - 3);
    ShardError kind = ShardError.of(reply, from, to);
    boolean hasWaitedForMaster =
        kind == ShardError.REFUSED && core.shards().named(coordinator.name()).isPresent();
    if (kind.isRetryable(true) && !hasWaitedForMaster) {
      retry(error);
    } else if (kind.isRetryable(commands.writes()) && !hasWaitedForMaster) {
      retry(
          ProxyCommands.AGAIN
              + " The master of "
              + coordinator.name()
              + " failed: the command was not executed.");
    } else {
      if (!trySplit(error)) {
        place.answer(reply, from, to);
      }
      transitionTo(State.DONE);
    }
  }

  /**
   * Gives up the atomicity of a single command that was refused for its size. A rerouted command is
   * already in its client's queue, where its parts would wait for it.
   */
  private boolean trySplit(String error) {
    return !commands.isTransaction()
        && place.route().carrier() == null
        && SIZE_REFUSALS.stream().anyMatch(error::startsWith)
        && core.shardResolver().trySplit(session, place, parsed);
  }

  private void retry(String error) {
    if (core.nowMs() < retryUntilMs && requester.queue().tryRetryLater(() -> on(null, 0, 0))) {
      transitionTo(State.BACKING_OFF);
    } else {
      place.fail(error);
      transitionTo(State.DONE);
    }
  }

  /** Parses the result of {@link ProxyCommands#TRANSACT}. */
  private void onResult(byte[] result, int from, int to) {
    int at = ReplyBytes.afterLine(result, from);
    UndeclaredKeys undeclaredKeys = UndeclaredKeys.values()[(int) ReplyBytes.numberOf(result, at)];

    at = ReplyBytes.afterLine(result, at);
    long shards = ReplyBytes.numberOf(result, at);
    at = ReplyBytes.afterLine(result, at);
    for (int i = 0; i < shards; i++) {
      int length = (int) ReplyBytes.numberOf(result, at);
      at = ReplyBytes.afterLine(result, at);
      String shard = RespArrayBuilder.text(result, at, length);
      core.shards().named(shard).ifPresent(session.written()::addSent);
      if (mayAnswerEarly && !shard.equals(coordinator.name())) {
        session.crossShard.addUnapplied(shard);
      }
      at += length + 2;
    }
    if (commands.callsScripts() && undeclaredKeys == UndeclaredKeys.ON_OTHER_SHARDS) {
      core.scripts().markCrossShard(parsed);
    }
    place.answer(result, at, to);
    // No shard tracks undeclared keys, so the client must not cache what it has read.
    if (isCached && undeclaredKeys != UndeclaredKeys.NONE) {
      core.trackers().invalidateAll(session);
    } else if (isCached) {
      core.trackers().invalidateKeys(session, keys);
    }
    transitionTo(State.DONE);
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
