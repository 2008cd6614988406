package io.vedette.node.subsystem.lostwrites;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.aof.LostWritesHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PreservationActorTest {
  private static final long MAX_BYTES = 1 << 20;

  private final ActorTestKit kit = ActorTestKit.create("lost-writes");
  private final TestProbe<LostWritesTask.Result> shard =
      kit.createTestProbe(LostWritesTask.Result.class);
  private final ReplicationLog log = new ReplicationLog(ReplicationLog.MIN_BACKLOG_BYTES, 0);

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private ActorRef<Void> saveOneWrite(Path target) {
    OffsetTimeline timeline = new OffsetTimeline();
    timeline.add(new OffsetTimeline.Moment(0, 0, 1000));
    log.appendCommand(0, new byte[][] {"DEL".getBytes(US_ASCII), "k".getBytes(US_ASCII)});
    LostWritesTask.Loss loss =
        new LostWritesTask.Loss(
            new LostWritesHeader(Instant.EPOCH, "host:1", "id", 0, log.offset(), 0, 0),
            DivergedLogTail.of(log, timeline, 0, MAX_BYTES),
            Optional.empty());
    LostWritesDirectory files = new LostWritesDirectory(target, MAX_BYTES);
    return kit.spawn(
        PreservationActor.create(() -> shard.getRef().tell(LostWritesTask.save(loss, files))));
  }

  @Test
  void reportsTheSavedLostWritesFileToTheShardAndStops() {
    ActorRef<Void> actor = saveOneWrite(directory);
    LostWritesDirectory.Kept kept = shard.expectMessageClass(LostWritesTask.Saved.class).kept();
    assertThat(kept.writes()).isEqualTo(1);
    assertThat(Path.of(kept.file())).content().contains("DEL");
    shard.expectTerminated(actor);
  }

  @Test
  void reportsTheMissingBytesAfterAFailureAndStops() throws IOException {
    ActorRef<Void> actor = saveOneWrite(Files.createFile(directory.resolve("obstacle")));
    LostWritesTask.Failed failed = shard.expectMessageClass(LostWritesTask.Failed.class);
    assertThat(failed.missingBytes()).isEqualTo(log.offset());
    assertThat(failed.reason()).contains("obstacle");
    shard.expectTerminated(actor);
  }
}
