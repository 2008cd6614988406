package io.vedette.store.command;

/** Unblocks a blocked client early, as CLIENT UNBLOCK does. Shard's thread only. */
public interface ClientUnblocker {
  /** The CLIENT UNBLOCK option that unblocks the client with an error. */
  String ERROR = "ERROR";

  /** The CLIENT UNBLOCK option that unblocks the client as if it had timed out. */
  String TIMEOUT = "TIMEOUT";

  /** The error reply for the {@link #ERROR} option. */
  String UNBLOCKED = "UNBLOCKED client unblocked via CLIENT UNBLOCK";

  /** Replies as if the timeout had expired. */
  void timeOut();

  /** Replies with an error, which must start with its prefix. */
  void fail(String error);

  /** Replies as CLIENT UNBLOCK specifies. */
  default void unblock(boolean byError) {
    if (byError) {
      fail(UNBLOCKED);
    } else {
      timeOut();
    }
  }
}
