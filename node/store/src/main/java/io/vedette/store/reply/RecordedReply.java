package io.vedette.store.reply;

/**
 * The reply of an executed command that a proxy has numbered.
 *
 * @param number the command's number in its {@link WriteSequence}
 * @param position the proxy has this reply once it has acknowledged this number. That is the
 *     command's own number, unless the reply was deferred and followed those of later commands.
 * @param reply the RESP bytes; empty if they are not available
 */
public record RecordedReply(long number, long position, byte[] reply) {
  /** Larger replies are not kept. */
  public static final int MAX_BYTES = 1024 * 1024;

  /** The position of a committed cross-shard transaction whose reply has not been sent yet. */
  public static final long UNSENT = Long.MAX_VALUE;

  /** Stands for a reply that is not available. */
  public static final byte[] NO_REPLY = {};

  static final int OVERHEAD_BYTES = 64;

  public RecordedReply {
    reply = reply.length > MAX_BYTES ? NO_REPLY : reply;
  }

  /** Estimates the heap that this object uses. */
  public long memoryBytes() {
    return OVERHEAD_BYTES + reply.length;
  }
}
