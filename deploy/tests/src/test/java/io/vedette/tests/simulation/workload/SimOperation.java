package io.vedette.tests.simulation.workload;

import io.vedette.client.Reply;

/** One command, script or transaction of a client, with its real-time interval and its result. */
public final class SimOperation {
  private final String description;
  private final long startUs;
  private long endUs = Long.MAX_VALUE;
  private SimOutcome outcome = SimOutcome.UNKNOWN;
  private Reply reply;

  /** The operation before this one in its pipeline, or null. */
  private SimOperation previous;

  SimOperation(String description, long startUs) {
    this.description = description;
    this.startUs = startUs;
  }

  void complete(long nowUs, SimOutcome result, Reply lastReply) {
    endUs = nowUs;
    outcome = result;
    reply = lastReply;
  }

  void follow(SimOperation earlier) {
    previous = earlier;
  }

  /** Returns the last executed operation before this one in its pipeline, or null. */
  SimOperation predecessor() {
    return previous == null || previous.outcome == SimOutcome.EXECUTED
        ? previous
        : previous.predecessor();
  }

  public boolean isComplete() {
    return reply != null;
  }

  public SimOutcome outcome() {
    return outcome;
  }

  /** The reply to the last command; null until the operation is complete. */
  Reply reply() {
    return reply;
  }

  long startUs() {
    return startUs;
  }

  long endUs() {
    return endUs;
  }

  @Override
  public String toString() {
    String end = isComplete() ? endUs / 1000 + " ms, " + outcome + " " + reply.text() : "no reply";
    return "[" + description + ", " + startUs / 1000 + " to " + end.strip() + "]";
  }
}
