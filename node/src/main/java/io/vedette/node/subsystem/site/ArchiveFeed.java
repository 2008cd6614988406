package io.vedette.node.subsystem.site;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.subsystem.keyspace.CopyKeyspace;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.node.subsystem.replication.replica.MasterHandshake;
import io.vedette.node.subsystem.replication.replica.MasterInput;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.CommandError;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotLoader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Turns a snapshot and a stream from the archive into the events of a link to a master. A relay
 * therefore loads and applies them exactly as any replica does. Confined to the shard's thread.
 */
final class ArchiveFeed implements MasterInput.Listener {
  /** With an upstream, the replica trusts the memory size that the snapshot announces. */
  private static final List<String> UPSTREAM = List.of("archive");

  private final ShardCopyContext copy;
  private final int number;
  private final MasterInput input;
  private String failure = "";

  /**
   * Creates a feed.
   *
   * @param number the link number that the replica has assigned
   * @param sharedBytes the offset up to which the archive has this copy's history
   */
  ArchiveFeed(ShardCopyContext copy, int number, long epoch, long sharedBytes) {
    this.copy = copy;
    this.number = number;
    this.input =
        new MasterInput(
            MasterHandshake.afterPsync(new MasterEpoch(epoch, 0, 0), UPSTREAM, sharedBytes),
            this::newTarget,
            () -> new CommandBatch().enableLargeValues(),
            this);
  }

  int number() {
    return number;
  }

  /** Expects the stream of a history that contains the copy's data. */
  void expectStream(String history) {
    append(("+CONTINUE " + history + "\r\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Expects a snapshot, the replication ID as its end mark, and then the stream. */
  void expectSnapshot(String history, long offset) {
    String header = "+FULLRESYNC " + history + " " + offset + "\r\n$EOF:" + history + "\r\n";
    append(header.getBytes(StandardCharsets.US_ASCII));
  }

  void append(byte[] bytes) {
    input.onBytes(bytes, 0, bytes.length);
    if (!failure.isEmpty()) {
      throw new CommandError("ERR " + failure);
    }
  }

  /** Frees a partly loaded snapshot. */
  void abandon() {
    input.abandon();
  }

  private MasterInput.SnapshotTarget newTarget() {
    Keyspace keyspace = CopyKeyspace.empty(copy.settings().config());
    return new MasterInput.SnapshotTarget(keyspace, new SnapshotLoader(keyspace));
  }

  /** The event is a message, because the data must not change while a command runs. */
  private void tell(LinkEvent event) {
    copy.ports().inbox().tell(new ReplicationMessage.FromMaster(event));
  }

  @Override
  public void send(byte[] bytes) {
    throw new IllegalStateException("a feed has no handshake");
  }

  @Override
  public void onFullResync() {
    tell(new LinkEvent.Changed(number, MasterView.Link.SYNC));
  }

  @Override
  public void receiving(long totalBytes, SnapshotSize size, LinkEvent.Origin origin) {
    tell(new LinkEvent.Receiving(number, totalBytes, size, origin));
  }

  @Override
  public void loaded(SnapshotIdentity identity, Keyspace data, LinkEvent.Origin origin) {
    tell(new LinkEvent.Loaded(number, identity, data, origin));
  }

  @Override
  public void onPartialResync(String replicationId, LinkEvent.Origin origin) {
    tell(new LinkEvent.Continued(number, replicationId, origin));
  }

  @Override
  public void stream(CommandBatch batch) {
    tell(new LinkEvent.Stream(number, batch));
  }

  @Override
  public void failed(String reason) {
    failure = reason;
  }
}
