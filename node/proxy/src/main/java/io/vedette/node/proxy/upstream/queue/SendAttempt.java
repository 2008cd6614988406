package io.vedette.node.proxy.upstream.queue;

/**
 * What a connection needs in order to match replies to a command, and to execute it exactly once.
 */
public final class SendAttempt {
  private int repliesToSkip;
  private boolean hasSkippedRefusal;
  private boolean isBusyScript;
  private long number;
  private boolean isRepeatable;
  private long writesBefore;
  private long notExecutedIn;

  SendAttempt() {}

  void reset() {
    expectReplies(0);
    setNumber(0, false);
    writesBefore = 0;
    notExecutedIn = 0;
  }

  /** Sets the number of replies that precede the command's own. */
  public void expectReplies(int count) {
    repliesToSkip = count;
    hasSkippedRefusal = false;
    isBusyScript = false;
  }

  public void markBusyScript() {
    isBusyScript = true;
  }

  /** Whether the master has reported this attempt as busy. It would block the next master too. */
  public boolean isBusyScript() {
    return isBusyScript;
  }

  public int repliesToSkip() {
    return repliesToSkip;
  }

  /** Consumes a reply; returns false if it is the command's own. */
  public boolean trySkipReply(boolean isRefusal) {
    if (repliesToSkip == 0) {
      return false;
    }
    repliesToSkip--;
    hasSkippedRefusal |= isRefusal;
    return true;
  }

  public boolean hasSkippedRefusal() {
    return hasSkippedRefusal;
  }

  /** Returns the exactly-once number while the command is in flight or in doubt; otherwise 0. */
  public long number() {
    return number;
  }

  public void setNumber(long number, boolean isRepeatable) {
    this.number = number;
    this.isRepeatable = isRepeatable;
  }

  /** Removes and returns the number. */
  public long takeNumber() {
    long taken = number;
    number = 0;
    return taken;
  }

  /** Whether the master was told not to record the reply if the command changes nothing. */
  public boolean isRepeatable() {
    return isRepeatable;
  }

  /** Returns the number of the client's writes up to and including this command. */
  public long writesBefore() {
    return writesBefore;
  }

  /** Records that the command is queued on a connection that has not had it before. */
  void onNewCarrier(long clientWrites) {
    writesBefore = clientWrites;
    notExecutedIn = 0;
  }

  /** Returns the generation in which a master reported this write as not executed; 0 for none. */
  public long notExecutedIn() {
    return notExecutedIn;
  }

  public void markNotExecuted(long generation) {
    notExecutedIn = generation;
  }
}
