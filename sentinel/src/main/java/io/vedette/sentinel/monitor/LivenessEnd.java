package io.vedette.sentinel.monitor;

/** How a liveness connection ended. */
public enum LivenessEnd {
  /** A FIN on the idle connection, which the kernel sends when the copy's process exits. */
  FIN,

  /** Any other end, such as a reset. A running copy or a firewall can cause it. */
  OTHER
}
