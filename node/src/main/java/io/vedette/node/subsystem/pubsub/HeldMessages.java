package io.vedette.node.subsystem.pubsub;

/** Holds back Pub/Sub messages until the caller releases or discards them. */
public interface HeldMessages {
  /** What is published from now on waits; who publishes hears how many will get it. */
  void hold();

  /** Sends what waits, and has nothing wait any more. */
  void release();

  /** Forgets what waits, and has nothing wait any more. */
  void drop();
}
