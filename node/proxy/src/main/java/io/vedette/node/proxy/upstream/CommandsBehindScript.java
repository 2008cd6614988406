package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.UpstreamErrors;
import io.vedette.node.proxy.upstream.link.UpstreamHeartbeat;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.queue.ResendBuffer;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Rejects with {@code -BUSY} the commands that wait behind a long script on a shared upstream
 * connection. The master cannot do that itself, because its replies are ordered. It sends a push
 * frame instead, and executes none of these commands; see {@link ProxyCommands}.
 *
 * <p>As in Redis, the commands that the script's own client has pipelined run after the script.
 */
final class CommandsBehindScript {
  private static final byte[] HEAD =
      (">3\r\n$" + ProxyCommands.BUSY_PUSH.length() + "\r\n" + ProxyCommands.BUSY_PUSH + "\r\n")
          .getBytes(StandardCharsets.US_ASCII);
  private static final int EXEC_BYTES = "EXEC".length();

  private final UpstreamContext core;
  private final ResendBuffer resendBuffer;

  /** The master's error, or null if no busy script occupies the connection. */
  private String error;

  private Requester scriptClient;

  /** Parked commands do not time out before this time. */
  private long timeoutsResumeMs = Long.MIN_VALUE;

  CommandsBehindScript(UpstreamContext core, ResendBuffer resendBuffer) {
    this.core = core;
    this.resendBuffer = resendBuffer;
  }

  static boolean isBusyPush(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(HEAD, bytes, from, to);
  }

  boolean isBusy() {
    return error != null;
  }

  /** Whether parked commands may time out. Waiting for the client's own script does not count. */
  boolean allowsTimeouts() {
    return !isBusy() && core.nowMs() >= timeoutsResumeMs;
  }

  /** Handles the master's push frame, and rejects the commands that were sent behind the script. */
  void begin(PendingQueue queue, int sentCount, byte[] bytes, int from, int to) {
    int script = 0;
    long repliesAhead = ReplyBytes.numberOf(bytes, from + HEAD.length);
    while (repliesAhead > queue.get(script).skip) {
      repliesAhead -= queue.get(script++).skip + 1;
    }
    int errorFrom = ReplyBytes.afterLine(bytes, from + HEAD.length) + 1;
    error = new String(bytes, errorFrom, to - errorFrom - 2, StandardCharsets.UTF_8);
    scriptClient = queue.get(script).client;

    List<PendingCommand> rejected = new ArrayList<>();
    for (int i = script + 1; i < sentCount; i++) {
      if (mustReject(queue.get(i))) {
        rejected.add(queue.get(i));
        queue.set(i, placeholderFor(queue.get(i)));
      }
    }
    reject(rejected);
  }

  /** Returns an entry that consumes the refusals which the master will send for a command. */
  private PendingCommand placeholderFor(PendingCommand sent) {
    PendingCommand placeholder = core.pool().take(null, Kind.PROBE);
    resendBuffer.store(placeholder, UpstreamHeartbeat.PING, 0, UpstreamHeartbeat.PING.length);
    placeholder.skip = sent.skip;
    return placeholder;
  }

  /** Removes and rejects the commands that have not been sent. */
  void rejectUnsent(PendingQueue queue, int sentCount) {
    reject(queue.removeIf(sentCount, this::mustReject));
  }

  private boolean mustReject(PendingCommand pending) {
    return !pending.isOwn() && pending.client != scriptClient;
  }

  /**
   * Answers the commands with the error. This runs client code, so the queue must already be
   * consistent.
   */
  private void reject(List<PendingCommand> commands) {
    String busy = error;
    for (PendingCommand pending : commands) {
      String reply = isExec(pending) ? UpstreamErrors.execRefused(busy) : busy;
      resendBuffer.release(pending);
      core.fail(pending, reply);
    }
  }

  private static boolean isExec(PendingCommand pending) {
    if (pending.blockReplies == 0) {
      return false;
    }
    CommandBatch block = pending.commands();
    byte[] name = block.copy(block.size() - 1, 0, EXEC_BYTES + 1);
    return new String(name, StandardCharsets.ISO_8859_1).equals("EXEC");
  }

  /** Records that nothing is in flight any more, so the script has ended or its socket is lost. */
  void end() {
    if (isBusy()) {
      error = null;
      scriptClient = null;
      timeoutsResumeMs = core.nowMs() + core.bufferLimit().timeoutMs();
    }
  }
}
