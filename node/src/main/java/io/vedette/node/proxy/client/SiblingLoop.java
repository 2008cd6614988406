package io.vedette.node.proxy.client;

import java.util.function.Consumer;

/** Another event loop of the proxy. Safe for any thread. */
public interface SiblingLoop {
  /** Does something there once all is read that its clients had sent before this call. */
  void afterInput(Consumer<ProxyCore> task);
}
