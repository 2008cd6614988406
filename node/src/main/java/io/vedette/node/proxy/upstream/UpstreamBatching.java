package io.vedette.node.proxy.upstream;

/**
 * How closely a lane's batches follow each other: what comes in while the shard works on one is
 * collected, and leaves when that is answered.
 *
 * <p>Without that a fast shard gets batches of one or two commands, and both sides spend their time
 * on being woken up. A second batch under way beside the first brings that back: 60,200 instead of
 * 66,000 SETs a second of 50 clients on two busy processors. A lane with nothing in flight sends at
 * once, so a single client never waits.
 */
final class UpstreamBatching {
  /** A batch of this many commands is worth sending whatever is in flight. */
  static final int FULL_BATCH = 64;

  private UpstreamBatching() {}

  /**
   * Whether the next batch may leave.
   *
   * @param awaited commands sent and not answered
   * @param unsent commands that wait to be sent
   */
  static boolean maySend(int awaited, int unsent) {
    return awaited == 0 || unsent >= FULL_BATCH;
  }
}
