package io.vedette.node.subsystem.recovery;

import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotLoader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The epoch and replication offset in a snapshot's header. Of two files of the same shard copy, the
 * one with the higher epoch, or the same epoch and the higher offset, supersedes the other.
 */
record SnapshotPosition(long epoch, long offsetBytes) {
  /** Vedette's auxiliary fields all lie within this many bytes from the start. */
  private static final int HEAD_BYTES = 1024;

  /**
   * Reads the header; empty if there is no snapshot or it records no position.
   *
   * @param scratch a disposable keyspace for entries that directly follow the header
   */
  static Optional<SnapshotPosition> of(Path rdb, Keyspace scratch) {
    byte[] head;
    try (InputStream in = Files.newInputStream(rdb)) {
      head = in.readNBytes(HEAD_BYTES);
    } catch (IOException _) {
      return Optional.empty();
    }
    // Suppress warnings about dropped data. The real load reports them, if it happens at all.
    scratch.dropped().reportTo(_ -> {});
    RdbFileVisitor visitor = new RdbFileVisitor(new SnapshotLoader(scratch), LoadObserver.NO_OP);
    try {
      new RdbReader(visitor).feed(head, 0, head.length);
    } catch (RdbException _) {
      return Optional.empty();
    }
    RdbContents contents = visitor.contents(head.length);
    return contents.hasHistory()
        ? Optional.of(new SnapshotPosition(contents.epoch(), contents.offsetBytes()))
        : Optional.empty();
  }

  /** Whether the snapshot has more than the data at that position. */
  boolean isAheadOf(long otherEpoch, long otherOffset) {
    return epoch != otherEpoch ? epoch > otherEpoch : offsetBytes > otherOffset;
  }
}
