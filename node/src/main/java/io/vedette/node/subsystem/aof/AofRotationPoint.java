package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofAnnotation;

/**
 * A replication offset at which the append-only file switches to a new incremental file, records a
 * new replication history, or ends. No block spans such an offset.
 */
sealed interface AofRotationPoint {
  long offset();

  /** The stream belongs to another history from here on. */
  record NewHistory(long offset, AofAnnotation.History history) implements AofRotationPoint {}

  /**
   * The next incremental file begins.
   *
   * @param rewrite the number of the rewrite that it belongs to; 0 for none
   */
  record NextIncrement(long offset, AofAnnotation.History head, long rewrite)
      implements AofRotationPoint {}

  /** The file ends. */
  record End(long offset) implements AofRotationPoint {}
}
