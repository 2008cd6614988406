package io.vedette.node.subsystem.aof.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofBlock;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.protocol.resp.CommandText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class BacklogActorTest {
  private static final String NAME = "appendonly.aof";
  private static final long READER = 7;
  private static final byte[] STREAM = CommandText.of("SET", "k", "v".repeat(200));

  /** An offset far enough into the file that a leading SELECT cannot be part of the range. */
  private static final int FROM = 100;

  private final ActorTestKit kit = ActorTestKit.create("backlog");
  private final TestProbe<BacklogEvent> shard = kit.createTestProbe(BacklogEvent.class);

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private void writeFiles() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byte[] line = new byte[AofAnnotation.HISTORY_BYTES];
    AofBlock block = new AofBlock(0);
    AofAnnotation head =
        new AofAnnotation.History("a".repeat(40), 0, AofAnnotation.NO_ID, -1, 1, 0);
    out.write(line, 0, block.annotation(head, line, 0));
    out.write(line, 0, block.close(line, 0));
    block.stream(STREAM, 0, STREAM.length);
    out.writeBytes(STREAM);
    out.write(line, 0, block.close(line, 0));
    AofManifest manifest = AofManifest.empty().withNextIncrement(NAME);
    Files.write(
        directory.resolve(manifest.lastIncrement().orElseThrow().name()), out.toByteArray());
    Files.write(directory.resolve(AofManifest.fileName(NAME)), manifest.toBytes());
  }

  private ActorRef<BacklogActor.Command> readUpTo(long offset) {
    BacklogRange range = new BacklogRange(READER, directory, NAME, FROM, offset);
    return kit.spawn(BacklogActor.create(range, shard.getRef()::tell));
  }

  @Test
  void sendsABacklogChunkOnRequest() throws IOException {
    writeFiles();
    ActorRef<BacklogActor.Command> actor = readUpTo(STREAM.length);
    shard.expectMessage(new BacklogEvent.Covered(READER));
    actor.tell(BacklogActor.Command.PULL);
    assertThat(shard.expectMessageClass(BacklogEvent.Piece.class).bytes())
        .isEqualTo(Arrays.copyOfRange(STREAM, FROM, STREAM.length));
    actor.tell(BacklogActor.Command.STOP);
    shard.expectTerminated(actor);
  }

  @Test
  void reportsMissingFilesAndStops() {
    ActorRef<BacklogActor.Command> actor = readUpTo(STREAM.length);
    assertThat(shard.expectMessageClass(BacklogEvent.Failed.class).reader()).isEqualTo(READER);
    shard.expectTerminated(actor);
  }

  @Test
  void reportsAFileThatEndsTooEarlyAndStops() throws IOException {
    writeFiles();
    ActorRef<BacklogActor.Command> actor = readUpTo(STREAM.length + 1);
    shard.expectMessage(new BacklogEvent.Covered(READER));
    actor.tell(BacklogActor.Command.PULL);
    actor.tell(BacklogActor.Command.PULL);
    BacklogEvent first = shard.receiveMessage();
    BacklogEvent last = first instanceof BacklogEvent.Piece ? shard.receiveMessage() : first;
    assertThat(last).isInstanceOf(BacklogEvent.Failed.class);
    shard.expectTerminated(actor);
  }
}
