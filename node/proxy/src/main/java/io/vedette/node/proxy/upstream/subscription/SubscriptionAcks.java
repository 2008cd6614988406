package io.vedette.node.proxy.upstream.subscription;

import java.util.ArrayDeque;

/**
 * Counts the subscriptions requested from a shard and the confirmations, which arrive in the same
 * order. It runs the tasks that wait for these confirmations. Confined to its event loop.
 */
final class SubscriptionAcks {
  /** A task that runs when the confirmation count reaches its threshold. */
  private static final class Follower {
    long after;
    final Runnable task;

    Follower(long after, Runnable task) {
      this.after = after;
      this.task = task;
    }
  }

  /** The threshold of tasks that wait for the next connection's subscriptions. */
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

  /** Returns the number of outstanding confirmations. */
  long missing() {
    return asked - confirmed;
  }

  /** Stops expecting the outstanding confirmations, but keeps the waiting tasks. */
  void restart() {
    confirmed = asked;
  }

  /** Whether no confirmation is outstanding. */
  boolean isComplete() {
    return asked == confirmed;
  }

  /** Runs a task once all subscriptions requested so far are confirmed. */
  void afterAll(Runnable task) {
    followers.add(new Follower(asked, task));
    follow();
  }

  /** Runs a task once the subscriptions of the next {@link #onResubscribed} are confirmed. */
  void afterNext(Runnable task) {
    followers.add(new Follower(UNKNOWN, task));
  }

  /** Called when a connection has requested all subscriptions again. */
  void onResubscribed() {
    followers.forEach(follower -> follower.after = asked);
    follow();
  }

  /** Ends the wait for confirmations, because no connection is expected. */
  void end() {
    confirmed = asked;
    onResubscribed();
  }

  /** Runs the waiting tasks now. The confirmations remain outstanding. */
  void releaseFollowers() {
    followers.forEach(follower -> follower.after = confirmed);
    follow();
  }

  private void follow() {
    while (!followers.isEmpty() && followers.peek().after <= confirmed) {
      followers.remove().task.run();
    }
  }
}
