package io.vedette.node.proxy.client;

import java.util.function.Consumer;

/** A handle for running tasks on another event loop of the proxy. Thread-safe. */
public interface SiblingLoop {
  /** Runs a task on that loop after it has read all client input sent before this call. */
  void afterInput(Consumer<ProxyCore> task);
}
