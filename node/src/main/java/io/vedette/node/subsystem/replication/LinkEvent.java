package io.vedette.node.subsystem.replication;

import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.util.List;
import java.util.function.Consumer;

/** An event that {@link MasterLink} sends to the shard. Events of a replaced link are ignored. */
public sealed interface LinkEvent {
  /** The number that the link was started with. */
  int linkNumber();

  /** The link got on. */
  record Changed(int linkNumber, MasterView.Link link) implements LinkEvent {}

  /** There is a connection; the master is told apart from clients by this session. */
  record Connected(int linkNumber, Session master) implements LinkEvent {}

  /** A part of a snapshot has been loaded; {@code totalBytes} counts all parts so far. */
  record Receiving(int linkNumber, long totalBytes, SnapshotSize size, Origin origin)
      implements LinkEvent {}

  /** A whole snapshot was read; the data are the receiver's from now on. */
  record Loaded(int linkNumber, SnapshotIdentity identity, Keyspace data, Origin origin)
      implements LinkEvent {}

  /** The master continues; its history is called by this id, null if as before. */
  record Continued(int linkNumber, String replicationId, Origin origin) implements LinkEvent {}

  /** Commands of the stream, to be given to the recycler when applied. */
  record Stream(int linkNumber, CommandBatch batch, Consumer<CommandBatch> recycler)
      implements LinkEvent {}

  /** The link has ended; this is its last event. */
  record Lost(int linkNumber, String reason) implements LinkEvent {}

  /**
   * Whom the stream comes from.
   *
   * @param epoch of the master, as far as it told
   * @param upstream run ids of the master and of those above it, as far as it told
   * @param sharedBytes up to where it has the history that we had, see {@link MasterHandshake}
   */
  record Origin(MasterEpoch epoch, List<String> upstream, long sharedBytes) {}
}
