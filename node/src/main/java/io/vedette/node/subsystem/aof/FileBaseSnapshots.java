package io.vedette.node.subsystem.aof;

import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.SnapshotTarget;
import java.nio.file.Path;

/**
 * Writes AOF base files through {@link FileSnapshots}, which takes one snapshot at a time. Confined
 * to the shard's thread.
 */
final class FileBaseSnapshots implements BaseSnapshots {
  private static final String SUPERSEDED = "superseded";

  private final Path directory;
  private final WriteStream stream;
  private final FileSnapshots snapshots;
  private final AofDisk disk;

  /** The number of the running base snapshot; 0 for none. */
  private long snapshot;

  private long lastSnapshot;

  FileBaseSnapshots(Path directory, WriteStream stream, FileSnapshots snapshots, AofDisk disk) {
    this.disk = disk;
    this.directory = directory;
    this.stream = stream;
    this.snapshots = snapshots;
  }

  @Override
  public boolean begin(String file, BaseSnapshots.Listener listener) {
    long number = lastSnapshot + 1;
    boolean begun =
        snapshots.begin(
            new SnapshotTarget(directory.resolve(file), true, () -> disk.onBaseCreated(file)),
            stream.identity(),
            new FileSnapshots.Listener() {
              @Override
              public void completed(long bytes, long entries) {
                if (snapshot == number) {
                  snapshot = 0;
                  listener.completed(bytes);
                }
              }

              @Override
              public void failed(String reason) {
                if (snapshot == number) {
                  snapshot = 0;
                  listener.failed(reason);
                }
              }
            });
    if (begun) {
      lastSnapshot = number;
      snapshot = number;
    }
    return begun;
  }

  @Override
  public void cancel() {
    if (snapshot != 0) {
      snapshot = 0;
      snapshots.abort(SUPERSEDED);
    }
  }

  @Override
  public boolean isBusy() {
    return snapshots.isOpen();
  }
}
