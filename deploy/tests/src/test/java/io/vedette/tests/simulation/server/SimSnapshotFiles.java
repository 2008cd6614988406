package io.vedette.tests.simulation.server;

import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.SnapshotFile;
import io.vedette.node.subsystem.snapshot.SnapshotFileAccess;
import io.vedette.node.subsystem.snapshot.SnapshotFileEvent;
import io.vedette.node.subsystem.snapshot.SnapshotPorts;
import io.vedette.node.subsystem.snapshot.SnapshotSettings;
import io.vedette.node.subsystem.snapshot.SnapshotTarget;
import io.vedette.protocol.rdb.RdbDraft;
import io.vedette.protocol.rdb.RdbFinisher;
import io.vedette.runtime.file.DurableFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the snapshots of a copy, such as the base of its append-only file, to the disk. */
final class SimSnapshotFiles implements SnapshotPorts {
  private static final long WRITE_US = 1_000;

  private final SimCopy copy;

  SimSnapshotFiles(SimCopy copy) {
    this.copy = copy;
  }

  private FileSnapshots snapshots() {
    return copy.parts().snapshots();
  }

  @Override
  public SnapshotFile open(SnapshotTarget target, long number, SnapshotSettings settings) {
    return copy.node().usesRealSnapshotWriter()
        ? new SnapshotFileAccess(
            target,
            number,
            settings,
            task -> copy.afterDiskAccess(WRITE_US, task),
            snapshots()::onEvent)
        : new Writer(target, number, settings);
  }

  @Override
  public void requestSlice() {
    copy.after(0, snapshots()::slice);
  }

  private final class Writer implements SnapshotFile {
    private final SnapshotTarget target;
    private final long number;
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();
    private final RdbFinisher finisher;
    private boolean isAborted;

    Writer(SnapshotTarget target, long number, SnapshotSettings settings) {
      this.target = target;
      this.number = number;
      this.finisher = new RdbFinisher(content::write, settings.checksum());
    }

    @Override
    public void write(RdbDraft draft) {
      copy.execute(() -> {
        finisher.draft(draft);
        snapshots().onEvent(new SnapshotFileEvent.Written(number, draft));
      });
    }

    @Override
    public void end() {
      copy.afterDiskAccess(2 * copy.node().fsyncUs(), this::install);
    }

    @Override
    public void abort() {
      isAborted = true;
    }

    private void install() {
      if (isAborted) {
        return;
      }
      finisher.finish();
      Path temporary = target.path().resolveSibling("temp.rdb");
      try {
        DurableFile.replace(target.path(), temporary, ByteBuffer.wrap(content.toByteArray()));
        target.onBaseCreated().run();
      } catch (IOException e) {
        fail(temporary, e);
        return;
      }
      if (!target.aofBase()) {
        copy.node().onSnapshotSaved(copy.shard());
      }
      snapshots().onEvent(new SnapshotFileEvent.Completed(number, content.size()));
    }

    private void fail(Path temporary, IOException cause) {
      if (!copy.node().disk().mayFail()) {
        copy.fail(cause);
      }
      try {
        Files.deleteIfExists(temporary);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      snapshots().onEvent(new SnapshotFileEvent.Failed(number, cause.getMessage()));
    }
  }
}
