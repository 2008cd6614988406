package io.vedette.node.proxy.upstream.queue;

/** What a command can observe or change, which decides the commands that it must follow. */
public enum CommandEffect {
  /** Reads keys of one shard. */
  READ,
  /** May change keys of one shard. */
  WRITE,
  /**
   * Publishes on a channel of one shard, after the earlier messages on all channels are published.
   */
  MESSAGE,
  /** Publishes with SPUBLISH or a hash tag. Such messages are in order only within a shard. */
  SHARD_MESSAGE,
  /** May change keys of one shard, and publish. */
  WRITE_AND_MESSAGE,
  /** May use any key or channel, as an unproven script does. */
  ANY;

  /**
   * Whether a command must take effect after an earlier command of its client. It then follows that
   * command on the same connection, or waits for its reply.
   */
  public boolean dependsOn(CommandEffect earlier, boolean isSameShard) {
    if (this == ANY || earlier == ANY) {
      return true;
    }
    return switch (this) {
      // Subscribers may read what the client has written, on any shard.
      case MESSAGE -> earlier != READ;
      case SHARD_MESSAGE -> earlier == SHARD_MESSAGE ? isSameShard : earlier != READ;
      case WRITE_AND_MESSAGE -> earlier != READ || isSameShard;
      default -> !earlier.isOnlyMessage() && isSameShard;
    };
  }

  boolean mayPublish() {
    return this != READ && this != WRITE;
  }

  boolean isOnlyMessage() {
    return this == MESSAGE || this == SHARD_MESSAGE;
  }
}
