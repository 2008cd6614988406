package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.protocol.resp.ProxyCommands;

/**
 * Limits the batches that an upstream connection has in flight. Commands that arrive while the
 * window is full are collected until a batch is answered or the next one is full.
 *
 * <p>A nearby master gets one batch at a time. Otherwise it receives batches of one or two
 * commands, and both sides spend their CPU time on wakeups: 60,200 instead of 66,000 SETs per
 * second with 50 clients on two busy cores. A distant master gets as many as fit into a round trip,
 * so that a command does not wait for the round trip of another. The window follows the shortest
 * round trip of the socket, because longer ones include the time in queues.
 *
 * <p>There is no limit while less than a full batch waits for a master's group commit. A command
 * that stayed here would miss the group, and wait for two rounds of fsyncs.
 */
final class UpstreamWindow {
  /** A batch of this many commands is sent even if the window is full. */
  static final int FULL_BATCH = 64;

  /** The window allows one batch in flight per this much round-trip time. */
  static final long BATCH_INTERVAL_NS = 250_000;

  private static final byte[] GROUP_COMMIT_PUSH =
      ReplyBytes.ascii(">2\r\n$12\r\n" + ProxyCommands.GROUP_COMMIT_PUSH + "\r\n:");
  private static final int MAX_BATCHES = 64;
  private static final long NOT_TIMING = Long.MIN_VALUE;

  /** For each of the latest batches, the number of commands that were sent before it. */
  private final long[] batchStarts = new long[MAX_BATCHES];

  private long sentBatches;
  private long sentCommands;
  private long timedSinceNs = NOT_TIMING;
  private long minRoundTripNs = Long.MAX_VALUE;
  private int maxBatches = 1;
  private boolean isGroupCommit;

  /** The number of commands that were sent up to the last batch with a write. */
  private long lastWriteEnd;

  /**
   * Whether the next batch may be sent.
   *
   * @param awaited the number of commands in flight
   * @param unsent the number of commands waiting to be sent
   */
  boolean maySend(int awaited, int unsent) {
    if (awaited == 0
        || unsent >= FULL_BATCH
        || isGroupCommit && awaited < FULL_BATCH && lastWriteEnd > sentCommands - awaited) {
      return true;
    }
    // There is room if all commands in flight belong to the latest maxBatches - 1 batches.
    long oldestAllowed = Math.max(0, sentBatches - (maxBatches - 1));
    return maxBatches > 1
        && batchStarts[(int) (oldestAllowed % MAX_BATCHES)] <= sentCommands - awaited;
  }

  /**
   * Records a batch.
   *
   * @param awaited the number of commands that were in flight before it
   */
  void onSent(int commands, boolean hasWrite, int awaited, long nowNs) {
    batchStarts[(int) (sentBatches++ % MAX_BATCHES)] = sentCommands;
    sentCommands += commands;
    lastWriteEnd = hasWrite ? sentCommands : lastWriteEnd;
    if (awaited == 0) {
      timedSinceNs = nowNs;
    }
  }

  /** Handles a master's report on its group commit; returns false for any other push frame. */
  boolean onPush(byte[] bytes, int from, int to) {
    if (!ReplyBytes.startsWith(GROUP_COMMIT_PUSH, bytes, from, to)) {
      return false;
    }
    isGroupCommit = bytes[from + GROUP_COMMIT_PUSH.length] == '1';
    return true;
  }

  void onHandshake() {
    isGroupCommit = false;
  }

  void onReply(long nowNs) {
    if (timedSinceNs != NOT_TIMING) {
      minRoundTripNs = Math.min(minRoundTripNs, nowNs - timedSinceNs);
      maxBatches = Math.clamp(minRoundTripNs / BATCH_INTERVAL_NS, 1, MAX_BATCHES);
      timedSinceNs = NOT_TIMING;
    }
  }

  /** Forgets the round trip, because the next socket may lead to another host. */
  void onDisconnected() {
    timedSinceNs = NOT_TIMING;
    minRoundTripNs = Long.MAX_VALUE;
    maxBatches = 1;
  }
}
