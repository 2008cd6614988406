package io.vedette.node.subsystem.replication.common;

import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.util.List;

/** An event that {@code MasterLink} sends to the shard. Events of a replaced link are ignored. */
public sealed interface LinkEvent {
  /** The number that the link was started with. */
  int linkNumber();

  /** Returns the memory that the event holds of the master's stream. */
  default long streamBytes() {
    return 0;
  }

  /** The link has started to connect, to perform the handshake, or to receive a snapshot. */
  record Changed(int linkNumber, MasterView.Link link) implements LinkEvent {}

  /** The connection is open. The shard owns this session, which represents the master. */
  record Connected(int linkNumber, Session master) implements LinkEvent {}

  /** A part of a snapshot has been loaded; {@code totalBytes} counts all parts so far. */
  record Receiving(int linkNumber, long totalBytes, SnapshotSize size, Origin origin)
      implements LinkEvent {}

  /** The link is up after a full resync. The shard owns the loaded data from now on. */
  record Loaded(int linkNumber, SnapshotIdentity identity, Keyspace data, Origin origin)
      implements LinkEvent {}

  /** The link is up after a partial resync. The replication ID is null if it has not changed. */
  record Continued(int linkNumber, String replicationId, Origin origin) implements LinkEvent {}

  /** Commands to apply. The shard owns the batch until it sends {@code MasterLink.Recycle}. */
  record Stream(int linkNumber, CommandBatch batch) implements LinkEvent {
    @Override
    public long streamBytes() {
      return batch.receivedBytes() + batch.spareBytes();
    }
  }

  /** The link is down; this is its last event. */
  record Lost(int linkNumber, String reason) implements LinkEvent {}

  /**
   * What the master reported in the handshake.
   *
   * @param upstream the run IDs of the master and of the masters above it
   * @param sharedBytes the offset up to which it has this copy's history; see {@code
   *     MasterHandshake}
   */
  record Origin(MasterEpoch epoch, List<String> upstream, long sharedBytes) {}
}
