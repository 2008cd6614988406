package io.vedette.node.proxy.upstream;

/**
 * Decides when an upstream connection sends its next batch. Commands that arrive while a batch is
 * in flight are collected until that batch is answered or the next one is full.
 *
 * <p>Otherwise a fast shard receives batches of one or two commands, and both sides spend their CPU
 * time on wakeups. Allowing a second batch in flight has the same effect: 60,200 instead of 66,000
 * SETs per second with 50 clients on two busy cores. A connection with nothing in flight sends
 * immediately, so a single client never waits.
 */
final class UpstreamBatching {
  /** A batch of this many commands is sent even while another is in flight. */
  static final int FULL_BATCH = 64;

  private UpstreamBatching() {}

  /**
   * Whether the next batch may be sent.
   *
   * @param awaited the number of commands in flight
   * @param unsent the number of commands waiting to be sent
   */
  static boolean maySend(int awaited, int unsent) {
    return awaited == 0 || unsent >= FULL_BATCH;
  }
}
