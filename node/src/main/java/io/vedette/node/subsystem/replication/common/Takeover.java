package io.vedette.node.subsystem.replication.common;

/** The part of FAILOVER in which the former master asks its new master to take over. */
public interface Takeover {
  /** Whether a new link must ask the peer to become the master. */
  boolean isTakingOver();

  void onLinkUp();

  void onLinkLost();
}
