package io.vedette.node.proxy.client;

import java.util.function.Consumer;

/** A handle for running tasks on another event loop of the proxy. Thread-safe. */
public interface SiblingLoop {
  /** Does something there once all is read that its clients had sent before this call. */
  void afterInput(Consumer<ProxyCore> task);
}
