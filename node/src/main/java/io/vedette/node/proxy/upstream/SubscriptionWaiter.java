package io.vedette.node.proxy.upstream;

/** A callback that counts the subscription confirmations still expected from the shards. */
public interface SubscriptionWaiter {
  /** One more confirmation is to come. */
  void expectConfirmation();

  /** One has come. */
  void onConfirmed();
}
