package io.vedette.node.subsystem.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofManifest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class AofActorTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** A file size that is large enough for incremental deletion. */
  private static final int FILE_BYTES = 40 << 20;

  private static final String NAME = "appendonly.aof";

  private final ActorTestKit kit = ActorTestKit.create("aof-actor");

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void deletingAnUnlistedFilePreservesReadersAndHardLinks() throws IOException {
    Path old =
        directory.resolve(AofManifest.empty().withNextIncrement(NAME).lastIncrement().get().name());
    Files.write(old, new byte[FILE_BYTES]);
    Path backup = Files.createLink(directory.resolve("backup"), old);
    TestProbe<AofTaskResult> shard = kit.createTestProbe(AofTaskResult.class);
    AofFiles files = new AofFiles(directory, NAME, Optional.empty());
    files.adopt(true);
    try (InputStream reader = Files.newInputStream(old)) {
      assertThat(reader.read()).isZero();
      kit.spawn(
              AofActor.create(
                  new TimedAofFiles(files, new LoopWritePolicy()),
                  shard.getRef()::tell,
                  new DiskWait()))
          .tell(new AofActor.Work(1, new AofTask.Prepare(), false));
      assertThat(shard.receiveMessage().failure()).isNull();
      await().atMost(TIMEOUT).until(() -> !Files.exists(old));
      assertThat(reader.readAllBytes()).hasSize(FILE_BYTES - 1);
    }
    assertThat(backup).hasSize(FILE_BYTES);
  }

  @Test
  void reportsAFailedTaskAndExecutesTheNext() throws IOException {
    Path obstacle = Files.createFile(directory.resolve("appendonlydir"));
    TestProbe<AofTaskResult> shard = kit.createTestProbe(AofTaskResult.class);
    ActorRef<AofActor.Message> actor =
        kit.spawn(
            AofActor.create(
                new TimedAofFiles(
                    new AofFiles(obstacle, NAME, Optional.empty()), new LoopWritePolicy()),
                shard.getRef()::tell,
                new DiskWait()));
    actor.tell(new AofActor.Work(1, new AofTask.Prepare(), false));
    assertThat(shard.receiveMessage().failure()).contains("appendonlydir");
    Files.delete(obstacle);
    actor.tell(new AofActor.Work(2, new AofTask.Prepare(), false));
    assertThat(shard.receiveMessage().failure()).isNull();
  }

  @Test
  void keepsItsOpenFileAfterAFailureOutsideATask() {
    TestProbe<AofTaskResult> shard = kit.createTestProbe(AofTaskResult.class);
    Consumer<AofTaskResult> failsAfterFirstResult =
        result -> {
          shard.getRef().tell(result);
          if (result.task() instanceof AofTask.Increment) {
            throw new IllegalStateException("injected");
          }
        };
    ActorRef<AofActor.Message> actor =
        kit.spawn(
            AofActor.create(
                new TimedAofFiles(
                    new AofFiles(directory, NAME, Optional.empty()), new LoopWritePolicy()),
                failsAfterFirstResult,
                new DiskWait()));
    AofManifest manifest = AofManifest.empty().withNextIncrement(NAME);
    AofAnnotation.History head =
        new AofAnnotation.History("a".repeat(40), 0, AofAnnotation.NO_ID, -1, 1, 0);
    actor.tell(new AofActor.Work(1, new AofTask.Increment(manifest, head, true), false));
    actor.tell(new AofActor.Work(1, new AofTask.Sync(0), false));
    assertThat(shard.receiveSeveralMessages(2)).allMatch(AofTaskResult::succeeded);
  }

  @Test
  void cleanupSparesAReplacedFileAndContinuesAfterAFailure() throws IOException {
    Path notEmpty = Files.createDirectories(directory.resolve("a/b")).getParent();
    Path file = Files.createFile(directory.resolve("file"));
    ActorRef<FileStamp> cleanup = kit.spawn(AofCleanupActor.create());
    Path replaced = Files.createFile(directory.resolve("replaced"));
    FileStamp before = FileStamp.of(replaced);
    Files.move(
        Files.createFile(directory.resolve("new")), replaced, StandardCopyOption.REPLACE_EXISTING);
    cleanup.tell(before);
    cleanup.tell(FileStamp.of(notEmpty));
    cleanup.tell(FileStamp.of(file));
    await().atMost(TIMEOUT).until(() -> !Files.exists(file));
    assertThat(notEmpty).exists();
    assertThat(replaced).exists();
  }

  @Test
  void aWriteIsDeferredOnlyIfItsFallbackNeedsNoNewActor() {
    LoopWritePolicy policy = new LoopWritePolicy();
    policy.onWritten(0, 0, 0);
    TimedAofFiles disk = new TimedAofFiles(new AofFiles(directory, NAME, Optional.empty()), policy);
    AofAnnotation.History head =
        new AofAnnotation.History("a".repeat(40), 0, AofAnnotation.NO_ID, -1, 1, 0);
    disk.run(1, new AofTask.Increment(AofManifest.empty().withNextIncrement(NAME), head, true));
    AofTask.Write write = new AofTask.Write(null, -1, List.of(), 0, AofTask.Fsync.NONE);
    disk.files().run(1, write);
    assertThat(disk.isCheap(write)).isTrue();

    try (ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor()) {
      ShardRuntime runtime =
          new ShardRuntime(new ChildActorsAdapter(() -> {}), loop, _ -> {}, null, null, null);
      AofAdapter adapter = new AofAdapter(disk, runtime, () -> true);
      assertThat(adapter.trySubmitToLoop(1, write)).isFalse();
      adapter.submit(1, write);
      assertThat(adapter.trySubmitToLoop(1, write)).isTrue();
    }
    disk.run(1, new AofTask.Close(0));
  }
}
