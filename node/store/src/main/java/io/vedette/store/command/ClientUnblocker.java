package io.vedette.store.command;

/** Unblocks a blocked client early, as CLIENT UNBLOCK does. Shard's thread only. */
public interface ClientUnblocker {
  /** The reason of CLIENT UNBLOCK that has the client answered an error. */
  String ERROR = "ERROR";

  /** The reason that has it answered as if the time were up. */
  String TIMEOUT = "TIMEOUT";

  /** What the client is answered then. */
  String UNBLOCKED = "UNBLOCKED client unblocked via CLIENT UNBLOCK";

  /** Answers as if the time were up. */
  void timeOut();

  /** Answers an error, its code word first. */
  void fail(String error);

  /** Answers what CLIENT UNBLOCK promises. */
  default void unblock(boolean byError) {
    if (byError) {
      fail(UNBLOCKED);
    } else {
      timeOut();
    }
  }
}
