package io.vedette.node.proxy.blocking;

import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.WaitLocation;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.store.command.ClientUnblocker;
import java.util.Arrays;

/**
 * Waits for a blocking command that no single shard can decide, such as an XREADGROUP with MAXCOUNT
 * on streams of several shards. It runs the command as a cross-shard transaction, which never
 * blocks, and repeats it while the reply is null.
 */
final class PollingRequester extends VirtualClient {
  static final long POLL_INTERVAL_MS = 50;

  private final byte[] command;
  private Runnable cancelTimeout = () -> {};

  /** Cancels the next attempt; null while an attempt is in flight. */
  private Runnable cancelPause;

  /** The reply if no attempt has a result; null while the wait may continue. */
  private byte[] lastReply;

  private boolean isBlocked;

  PollingRequester(ProxyCore core, ProxySession session, PendingCommand place, byte[] command) {
    super(core, session, place);
    this.command = command;
  }

  /** Starts the first attempt. A timeout of 0 means no limit. */
  void begin(long timeoutMs) {
    session.mayWaitAt(this);
    if (timeoutMs > 0) {
      cancelTimeout = after(timeoutMs, () -> stop(ReplyBytes.nullArray(session.protocol())));
    }
    attempt();
  }

  private void attempt() {
    cancelPause = null;
    PendingCommand part = part(Kind.WRITE);
    part.replyTo((_, bytes, from, to) -> onResult(bytes, from, to));
    core.across().run(session, part, new CrossShardCommands(command, true));
  }

  private void onResult(byte[] bytes, int from, int to) {
    boolean hadNoEffect =
        ReplyBytes.isNullArray(bytes, from) || ShardError.of(bytes, from, to).isRetryable(true);
    if (!hadNoEffect) {
      finish(Arrays.copyOfRange(bytes, from, to));
    } else if (lastReply != null || isClientGone()) {
      finish(lastReply != null ? lastReply : UpstreamWaits.NONE);
    } else {
      cancelPause = after(POLL_INTERVAL_MS, this::attempt);
      if (!isBlocked) {
        isBlocked = true;
        markBlocked();
      }
    }
  }

  /** Ends the wait. The result of an attempt in flight still goes to the client. */
  private void stop(byte[] reply) {
    lastReply = lastReply == null ? reply : lastReply;
    if (cancelPause != null) {
      cancelPause.run();
      cancelPause = null;
      finish(lastReply);
    }
  }

  private void finish(byte[] reply) {
    cancelTimeout.run();
    markUnblocked();
    place.answer(reply);
  }

  @Override
  public void onBlocked(PendingCommand wait, WaitLocation at) {
    throw new IllegalStateException("a cross-shard transaction does not block");
  }

  @Override
  public void interruptWait(long id, boolean byError) {
    stop(
        byError
            ? ReplyBytes.ascii("-" + ClientUnblocker.UNBLOCKED + "\r\n")
            : ReplyBytes.nullArray(session.protocol()));
  }

  @Override
  public void onClientDisconnected() {
    stop(UpstreamWaits.NONE);
  }
}
