package io.vedette.node.engine;

/**
 * Lets a shard copy report to its process that it is serving, has retired or has failed.
 * Thread-safe.
 */
public interface CopyHost {
  /** The copy has loaded what its files hold, and serves. */
  void onServing();

  /** The copy has handled {@link ShardMessage.Retire}, so its port may close. */
  void onRetired();

  /** The copy cannot serve, for a reason that the operator reads. */
  void fail(String reason);

  /** The same where it failed in a way that nobody foresaw, or for want of memory. */
  void fail(Throwable cause);
}
