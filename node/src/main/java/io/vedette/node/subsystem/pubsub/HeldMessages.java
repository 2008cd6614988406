package io.vedette.node.subsystem.pubsub;

/** Has messages to subscribers wait until it is certain that they are to be sent. */
public interface HeldMessages {
  /** What is published from now on waits; who publishes hears how many will get it. */
  void hold();

  /** Sends what waits, and has nothing wait any more. */
  void release();

  /** Forgets what waits, and has nothing wait any more. */
  void drop();
}
