package io.vedette.node.subsystem.aof;

/** Receives the events of an {@link AppendOnlyFile}. Called on the shard's thread. */
public interface AofListener {
  /** Everything up to the offset is durable: {@link AppendOnlyFile#durableOffset} has grown. */
  void durable(long offset);

  /** What was not durable yet may be lost: nobody may hear of it. */
  void lost();

  /** The file is switched off: whoever waits for it waits in vain. */
  void switchedOff();

  /** Something worth a line in the log. */
  void note(String text);

  /** Something that an operator must see. */
  void warn(String text);
}
