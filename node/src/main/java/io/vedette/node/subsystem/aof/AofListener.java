package io.vedette.node.subsystem.aof;

/** Receives the events of an {@link AppendOnlyFile}. Called on the shard's thread. */
public interface AofListener {
  /** Called when {@link AppendOnlyFile#durableOffset} has grown, or the files have gone missing. */
  void onDurable(long offset);

  /** Called when {@link AppendOnlyFile#storedOffset} has grown, or has begun or ceased to apply. */
  void onStored();

  /** Called when the disk takes the block of a group commit. */
  void onGroupClosed();

  /** Called when writes that were not yet durable may be lost and must not be acknowledged. */
  void onDurabilityLost();

  /** Called when the AOF is disabled, so that pending waits for an fsync can never succeed. */
  void onDisabled();

  void logInfo(String text);

  void warn(String text);
}
