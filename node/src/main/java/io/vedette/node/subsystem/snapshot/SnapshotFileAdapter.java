package io.vedette.node.subsystem.snapshot;

import akka.actor.typed.DispatcherSelector;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.protocol.rdb.RdbDraft;
import io.vedette.runtime.file.DiskStep;

/**
 * Starts a {@link SnapshotFileActor} for each snapshot file and connects it to the shard. Confined
 * to the shard's thread.
 */
final class SnapshotFileAdapter implements SnapshotPorts {
  private final ShardRuntime runtime;
  private final BackgroundScheduler.Job job;
  private final SaveSettings saves;

  SnapshotFileAdapter(ShardRuntime runtime, BackgroundScheduler.Job job, SaveSettings saves) {
    this.saves = saves;
    this.job = job;
    this.runtime = runtime;
  }

  @Override
  public SnapshotFile open(SnapshotTarget target, long number, SnapshotSettings settings) {
    SnapshotFileWriter writer =
        new SnapshotFileWriter(
            target,
            target.temporary(),
            settings,
            target.aofBase() ? DiskStep.NONE : saves.directory::create);
    ChildActorsAdapter.Child<SnapshotFileActor.Command> actor =
        runtime
            .children()
            .spawn(
                SnapshotFileActor.create(writer, number, runtime.inbox()::tell),
                "snapshot-file-" + number,
                DispatcherSelector.blocking());
    return new SnapshotFile() {
      @Override
      public void write(RdbDraft draft) {
        actor.tell(new SnapshotFileActor.Write(draft));
      }

      @Override
      public void end() {
        actor.tell(SnapshotFileActor.Ending.END);
      }

      @Override
      public void abort() {
        actor.tell(SnapshotFileActor.Ending.ABORT);
      }
    };
  }

  @Override
  public void requestSlice() {
    job.request();
  }
}
