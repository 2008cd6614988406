package io.vedette.node.subsystem.replication.common;

/** The replicas of a copy, as its own replica side sees them. */
public interface Downstream {
  /** Tells the links if the log has grown since the last call. */
  void notifyLinks();

  /** Disconnects the replicas, so that they reconnect and learn the new history or epoch. */
  void closeAll();
}
