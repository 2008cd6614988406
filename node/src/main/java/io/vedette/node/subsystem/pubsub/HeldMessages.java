package io.vedette.node.subsystem.pubsub;

/** Holds back Pub/Sub messages until the caller releases or discards them. */
public interface HeldMessages {
  /** Starts to hold messages. Publishers still get the subscriber count. */
  void hold();

  /** Delivers the held messages and stops holding. */
  void release();

  /** Discards the held messages and stops holding. */
  void drop();

  /** Returns the queue of the messages that another shard publishes. */
  MessageOutbox outbox();
}
