package io.vedette.node.subsystem.replication.common;

/** What happened to the file of a {@code LogSpill}. Events arrive in the order of the requests. */
public sealed interface SpillEvent {
  /** The oldest pending append has succeeded. */
  record Written() implements SpillEvent {}

  /** An append has failed. Later appends are ignored, and reads still work. */
  record Full(String reason) implements SpillEvent {}

  record Read(byte[] bytes) implements SpillEvent {}

  record ReadFailed(String reason) implements SpillEvent {}
}
