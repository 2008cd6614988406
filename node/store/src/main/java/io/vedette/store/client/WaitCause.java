package io.vedette.store.client;

import java.util.Locale;

/** What a slow command has waited for. */
public enum WaitCause {
  /** A master that was missing, busy or far away. */
  MASTER,
  REPLICAS,
  DISK,
  /** The locks of a cross-shard transaction. */
  LOCK,
  /** The proxy's memory for the reply. */
  MEMORY;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the name of the LATENCY event. */
  public String event() {
    return "wait-" + label();
  }
}
