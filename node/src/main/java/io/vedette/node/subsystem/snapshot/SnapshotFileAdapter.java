package io.vedette.node.subsystem.snapshot;

import akka.actor.typed.DispatcherSelector;
import io.vedette.node.engine.ChildActorsAdapter;
import io.vedette.node.engine.ShardRuntime;
import io.vedette.protocol.rdb.RdbDraft;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Starts a {@link SnapshotFileActor} for each snapshot file and connects it to the shard. Confined
 * to the shard's thread.
 */
final class SnapshotFileAdapter implements SnapshotPorts {
  private final ChildActorsAdapter children;
  private final Consumer<SnapshotFileEvent> events;
  private final Runnable requestSlice;

  /**
   * A slice that is due goes through the loop's timers and not straight to the inbox: they come
   * after a look at the sockets, which an inbox that is never empty would put off.
   *
   * @param events hears, on the shard's thread, what becomes of the files
   * @param slice goes on with the walk there
   */
  SnapshotFileAdapter(ShardRuntime ports, Consumer<SnapshotFileEvent> events, Runnable slice) {
    this.children = ports.children();
    this.events = event -> ports.shard().execute(() -> events.accept(event));
    this.requestSlice =
        () -> ports.loop().schedule(() -> ports.shard().execute(slice), 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public SnapshotFile open(SnapshotTarget target, long number, SnapshotSettings settings) {
    SnapshotFileWriter writer =
        new SnapshotFileWriter(target.path(), TemporaryFiles.nextBeside(target.path()), settings);
    ChildActorsAdapter.Child<SnapshotFileActor.Command> actor =
        children.spawn(
            SnapshotFileActor.create(writer, number, events),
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
    requestSlice.run();
  }
}
