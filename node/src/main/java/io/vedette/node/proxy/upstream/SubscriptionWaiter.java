package io.vedette.node.proxy.upstream;

/** Whoever waits until shards have confirmed subscriptions. */
public interface SubscriptionWaiter {
  /** One more confirmation is to come. */
  void awaits();

  /** One has come. */
  void confirmed();
}
