package io.vedette.node.engine;

/** Makes room in memory for what commands are about to add. Shard's thread only. */
public interface Evictor {
  /** Makes room before a command, as far as time allows. */
  void makeRoom();

  /** Makes sure of the heap for a command of so many bytes. */
  void makeRoomFor(int commandBytes);
}
