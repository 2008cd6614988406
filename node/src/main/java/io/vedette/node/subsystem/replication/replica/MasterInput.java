package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotLoader;
import java.util.function.Supplier;

/**
 * Parses the input of a connection to a master: the handshake replies, an optional snapshot, and
 * then the replication stream. Does no I/O: it consumes bytes and calls the {@link Listener}.
 *
 * <p>A snapshot is loaded next to the current data, so a master that fails during the transfer does
 * not leave the replica empty. The listener learns its size and decides whether both fit.
 */
public final class MasterInput {
  /** Receives what is parsed from the master's input. */
  public interface Listener {
    /** Sends bytes to the master. */
    void send(byte[] bytes);

    void onFullResync();

    /** Reports the snapshot's received bytes and the memory that it needs. */
    void receiving(long totalBytes, SnapshotSize size, LinkEvent.Origin origin);

    /** A snapshot has been loaded; the stream follows. */
    void loaded(SnapshotIdentity identity, Keyspace data, LinkEvent.Origin origin);

    /** Called when the stream continues from the requested offset. */
    void onPartialResync(String replicationIdOrNull, LinkEvent.Origin origin);

    /**
     * Delivers complete commands. The listener owns the batch from now on. An empty batch reports
     * progress within a long command.
     */
    void stream(CommandBatch batch);

    void failed(String reason);
  }

  private static final int MAX_LINE_BYTES = 64 * 1024;

  private final MasterHandshake handshake;
  private final Supplier<SnapshotTarget> targets;
  private final Supplier<CommandBatch> batches;
  private final Listener listener;
  private final RequestParser parser = new RequestParser();
  private final StringBuilder line = new StringBuilder();

  private MasterHandshake.Effect.ExpectSnapshot expected;
  private SnapshotTarget target;
  private SnapshotReceiver snapshot;

  /**
   * The memory of the snapshot's complete keys. {@code storedAtBytes} is the number of bytes that
   * had been received when this value last changed.
   */
  private long storedBytes;

  private long storedAtBytes;

  private CommandBatch receiving;
  private boolean streaming;
  private boolean failed;

  /** The keyspace that receives a snapshot, and its loader. */
  public record SnapshotTarget(Keyspace keyspace, SnapshotLoader loader) {}

  /**
   * @param targets gives an empty key space for every snapshot
   * @param batches gives empty batches
   */
  public MasterInput(
      MasterHandshake handshake,
      Supplier<SnapshotTarget> targets,
      Supplier<CommandBatch> batches,
      Listener listener) {
    this.handshake = handshake;
    this.targets = targets;
    this.batches = batches;
    this.listener = listener;
  }

  /** Starts the handshake once the connection is open. */
  public void start() {
    perform(handshake.start());
  }

  public void onBytes(byte[] bytes, int offset, int length) {
    int at = offset;
    int end = offset + length;
    while (at < end && !failed) {
      if (streaming) {
        onStream(bytes, at, end - at);
        return;
      }
      at = snapshot != null ? onSnapshot(bytes, at, end) : onLineByte(bytes[at], at);
    }
  }

  private int onLineByte(byte b, int at) {
    if (b == '\n') {
      int length = line.length();
      if (length > 0 && line.charAt(length - 1) == '\r') {
        line.setLength(length - 1);
      }
      String text = line.toString();
      line.setLength(0);
      for (MasterHandshake.Effect effect : handshake.onLine(text)) {
        perform(effect);
      }
    } else if (line.length() < MAX_LINE_BYTES) {
      line.append((char) (b & 0xFF));
    } else {
      fail("The master sent a line that is too long");
    }
    return at + 1;
  }

  private void perform(MasterHandshake.Effect effect) {
    switch (effect) {
      case MasterHandshake.Effect.Send send -> listener.send(send.bytes());
      case MasterHandshake.Effect.Failed reason -> fail(reason.reason());
      case MasterHandshake.Effect.Continue c -> {
        streaming = true;
        listener.onPartialResync(c.replicationId(), origin());
      }
      case MasterHandshake.Effect.ExpectSnapshot e -> {
        expected = e;
        listener.onFullResync();
      }
      case MasterHandshake.Effect.Snapshot s -> {
        target = targets.get();
        snapshot = new SnapshotReceiver(s.header(), target.loader());
      }
    }
  }

  private LinkEvent.Origin origin() {
    return new LinkEvent.Origin(
        handshake.masterEpoch(), handshake.upstream(), handshake.sharedBytes());
  }

  private int onSnapshot(byte[] bytes, int at, int end) {
    int taken;
    try {
      taken = snapshot.feed(bytes, at, end - at);
    } catch (RdbException e) {
      fail("Failed to load the snapshot from the master: " + e.getMessage());
      return end;
    }
    listener.receiving(snapshot.receivedBytes(), measureSnapshot(), origin());
    if (snapshot.isComplete()) {
      SnapshotIdentity identity =
          new SnapshotIdentity(
              expected.replicationId(), expected.offsetBytes(), target.loader().streamDatabase());
      snapshot = null;
      streaming = true;
      Keyspace data = target.keyspace();
      target = null;
      listener.loaded(identity, data, origin());
    }
    return at + taken;
  }

  private SnapshotSize measureSnapshot() {
    long nowBytes = target.keyspace().memoryBytes();
    if (nowBytes != storedBytes) {
      storedBytes = nowBytes;
      storedAtBytes = snapshot.receivedBytes();
    }
    // Use the announced size only from a Vedette master, recognized by its upstream list. The size
    // that Redis reports includes its buffers.
    long announcedBytes = handshake.upstream().isEmpty() ? 0 : target.loader().writerMemoryBytes();
    return new SnapshotSize(
        storedBytes,
        snapshot.receivedBytes() - storedAtBytes,
        announcedBytes,
        snapshot.isInsideCollection());
  }

  private void onStream(byte[] bytes, int offset, int length) {
    if (receiving == null) {
      receiving = batches.get();
    }
    receiving.append(bytes, offset, length);
    try {
      parser.parse(receiving, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      fail("Protocol error in the replication stream: " + e.getMessage());
      return;
    }
    if (receiving.size() > 0) {
      CommandBatch complete = receiving;
      receiving = null;
      if (complete.hasPartial()) {
        receiving = batches.get();
        complete.movePartialTo(receiving);
      }
      listener.stream(complete);
    } else {
      listener.stream(batches.get());
    }
  }

  private void fail(String reason) {
    failed = true;
    listener.failed(reason);
  }

  /** Ignores further input, and frees a partly loaded snapshot. */
  public void abandon() {
    failed = true;
    snapshot = null;
    if (target != null) {
      target.keyspace().reset();
      target = null;
    }
    if (receiving != null) {
      receiving.clear(0);
      receiving = null;
    }
  }

  /** Whether the stream has begun. */
  public boolean isStreaming() {
    return streaming;
  }
}
