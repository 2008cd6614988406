package io.vedette.node.engine.wait;

import io.vedette.node.engine.propagation.WriteStream;

/** A replication stream, with the copy's epoch and the progress of the shard's other copies. */
public interface ReplicatedStream extends WriteStream {
  /** Returns the epoch of the current role; 0 if no sentinel assigned the role. */
  long epoch();

  Quorum quorum();

  Waits waits();
}
