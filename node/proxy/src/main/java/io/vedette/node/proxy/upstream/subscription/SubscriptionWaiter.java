package io.vedette.node.proxy.upstream.subscription;

/** A callback that counts the subscription confirmations still expected from the shards. */
public interface SubscriptionWaiter {
  void expectConfirmation();

  void onConfirmed();
}
