package io.vedette.node.subsystem.aof.backlog;

/** An event that a {@link BacklogActor} sends to the shard. */
public sealed interface BacklogEvent {
  /** Returns the reader ID of the {@link BacklogRange}. */
  long reader();

  /** The files contain the range; pieces are sent on request. */
  record Covered(long reader) implements BacklogEvent {}

  /** The next piece. The receiver owns the array. */
  record Piece(long reader, byte[] bytes) implements BacklogEvent {}

  /** The files lack the range or cannot be read. This is the last event. */
  record Failed(long reader, String reason) implements BacklogEvent {}
}
