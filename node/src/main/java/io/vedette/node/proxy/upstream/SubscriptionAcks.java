package io.vedette.node.proxy.upstream;

import java.util.ArrayDeque;

/**
 * Counts the subscriptions requested from a shard and the confirmations, which arrive in the same
 * order. It runs the tasks that wait for these confirmations. Confined to its event loop.
 */
final class SubscriptionAcks {
  /** What is to be done after so many confirmations. */
  private static final class Follower {
    long after;
    final Runnable task;

    Follower(long after, Runnable task) {
      this.after = after;
      this.task = task;
    }
  }

  /** For what is to be done after those that a new connection will begin with. */
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final ArrayDeque<Follower> followers = new ArrayDeque<>();
  private long asked;
  private long confirmed;

  void ask() {
    asked++;
  }

  void onConfirmed() {
    confirmed++;
    follow();
  }

  /** How many are to come. */
  long missing() {
    return asked - confirmed;
  }

  /** Forgets those to come, which will not, but not what is to be done after them. */
  void restart() {
    confirmed = asked;
  }

  /** Whether none is to come. */
  boolean isComplete() {
    return asked == confirmed;
  }

  /** Does something after all that were asked for so far. */
  void afterAll(Runnable task) {
    followers.add(new Follower(asked, task));
    follow();
  }

  /** Does something after all that the next connection is {@link #onResubscribed} with. */
  void afterNext(Runnable task) {
    followers.add(new Follower(UNKNOWN, task));
  }

  /** A connection has asked for all that was wanted. */
  void onResubscribed() {
    followers.forEach(follower -> follower.after = asked);
    follow();
  }

  /** There is no connection, and none is to be awaited. */
  void end() {
    confirmed = asked;
    onResubscribed();
  }

  private void follow() {
    while (!followers.isEmpty() && followers.peek().after <= confirmed) {
      followers.remove().task.run();
    }
  }
}
