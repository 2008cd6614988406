package io.vedette.node.warmup;

import java.io.IOException;

/** A private instance of the command path, which listens on loopback and requires a password. */
interface ScratchTarget {
  String HOST = "127.0.0.1";
  int MAX_CLIENTS = 64;

  /** Starts the instance, and returns its port when it accepts writes. */
  int start(String password) throws Exception;

  /** Whether its real counterpart gets most commands from a proxy. */
  default boolean isBehindProxy() {
    return false;
  }

  /** Called several times a second while the load runs. */
  default void maintain() throws IOException {}

  /** Releases everything, also after a failed start. */
  void stop() throws Exception;
}
