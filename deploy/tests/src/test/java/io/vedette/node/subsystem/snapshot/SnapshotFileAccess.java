package io.vedette.node.subsystem.snapshot;

import io.vedette.protocol.rdb.RdbDraft;
import io.vedette.runtime.file.DiskStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Runs the real {@link SnapshotFileWriter} as its actor does, but on the simulation's thread. */
public final class SnapshotFileAccess implements SnapshotFile {
  private final SnapshotFileWriter writer;
  private final long number;
  private final Executor disk;
  private final Consumer<SnapshotFileEvent> shard;
  private boolean hasEnded;

  public SnapshotFileAccess(
      SnapshotTarget target,
      long number,
      SnapshotSettings settings,
      Executor disk,
      Consumer<SnapshotFileEvent> shard) {
    this.writer = new SnapshotFileWriter(target, target.temporary(), settings, DiskStep.NONE);
    this.number = number;
    this.disk = disk;
    this.shard = shard;
    submit(writer::open);
  }

  @Override
  public void write(RdbDraft draft) {
    submit(() -> {
      writer.write(draft);
      shard.accept(new SnapshotFileEvent.Written(number, draft));
    });
  }

  @Override
  public void end() {
    submit(() -> {
      long bytes = writer.finish();
      hasEnded = true;
      shard.accept(new SnapshotFileEvent.Completed(number, bytes));
    });
  }

  @Override
  public void abort() {
    submit(this::discard);
  }

  private void submit(DiskStep step) {
    disk.execute(() -> {
      try {
        if (!hasEnded) {
          step.run();
        }
      } catch (IOException e) {
        discard();
        shard.accept(new SnapshotFileEvent.Failed(number, e.getMessage()));
      }
    });
  }

  private void discard() {
    hasEnded = true;
    try {
      writer.discard();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
