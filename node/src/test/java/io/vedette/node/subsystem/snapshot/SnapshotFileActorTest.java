package io.vedette.node.subsystem.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.vedette.runtime.file.DiskStep;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SnapshotFileActorTest {
  private final ActorTestKit kit = ActorTestKit.create("snapshot-file");
  private final TestProbe<SnapshotFileEvent> shard = kit.createTestProbe(SnapshotFileEvent.class);

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** An error that escapes from an actor would terminate the process. */
  @Test
  void anErrorIsReportedAsAFailure() {
    SnapshotFileWriter writer =
        new SnapshotFileWriter(
            new SnapshotTarget(directory.resolve("dump.rdb"), false),
            directory.resolve("temp-1-1.rdb"),
            SnapshotSettings.DEFAULT,
            DiskStep.NONE);
    ActorRef<SnapshotFileActor.Command> actor =
        kit.spawn(
            SnapshotFileActor.create(
                writer,
                7,
                event -> {
                  if (event instanceof SnapshotFileEvent.Completed) {
                    throw new OutOfMemoryError("full");
                  }
                  shard.getRef().tell(event);
                }));
    actor.tell(SnapshotFileActor.Ending.END);
    assertThat(shard.expectMessageClass(SnapshotFileEvent.Failed.class).reason())
        .contains("OutOfMemoryError: full");
    actor.tell(SnapshotFileActor.Ending.ABORT);
    shard.expectTerminated(actor);
  }

  @Test
  void everyFailureIsReportedAndLeavesNoFile() {
    Path target = directory.resolve("dump.rdb");
    Path temporary = directory.resolve("temp-1-1.rdb");
    SnapshotFileWriter writer =
        new SnapshotFileWriter(
            new SnapshotTarget(target, false), temporary, SnapshotSettings.DEFAULT, DiskStep.NONE);
    ActorRef<SnapshotFileActor.Command> actor =
        kit.spawn(SnapshotFileActor.create(writer, 7, shard.getRef()::tell));
    actor.tell(new SnapshotFileActor.Write(null));
    SnapshotFileEvent.Failed failed = shard.expectMessageClass(SnapshotFileEvent.Failed.class);
    assertThat(failed.number()).isEqualTo(7);
    assertThat(failed.reason()).contains("NullPointerException");
    assertThat(Files.exists(temporary)).isFalse();
    actor.tell(SnapshotFileActor.Ending.END);
    actor.tell(SnapshotFileActor.Ending.ABORT);
    shard.expectTerminated(actor);
    assertThat(Files.exists(target)).isFalse();
  }
}
