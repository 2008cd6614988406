package io.vedette.node.subsystem.aof;

/** Receives the events of an {@link AppendOnlyFile}. Called on the shard's thread. */
public interface AofListener {
  /** Everything up to the offset is durable: {@link AppendOnlyFile#durableOffset} has grown. */
  void onDurable(long offset);

  /** What was not durable yet may be lost: nobody may hear of it. */
  void onDurabilityLost();

  /** Called when the AOF is disabled, so that pending waits for an fsync can never succeed. */
  void onDisabled();

  /** Something worth a line in the log. */
  void logInfo(String text);

  /** Something that an operator must see. */
  void warn(String text);
}
