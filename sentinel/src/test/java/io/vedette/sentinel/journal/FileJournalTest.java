package io.vedette.sentinel.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import com.typesafe.config.ConfigFactory;
import io.vedette.control.DataDirectory;
import io.vedette.testkit.FileSlip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the journal and snapshot plugins with a real event-sourced actor, across restarts of the
 * actor system.
 */
class FileJournalTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final String ID = "notes";

  private Path dir;

  @BeforeEach
  void chooseDirectory(@TempDir Path parent) throws IOException {
    dir = Files.createDirectory(parent.resolve("sentinel"));
  }

  private record Note(String text, ActorRef<String> replyTo) {}

  /** Appends each text to its state. An empty text only queries the state. */
  private static final class Notes extends EventSourcedBehavior<Note, String, String> {
    Notes() {
      super(PersistenceId.ofUniqueId(ID));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Note, String, String> commandHandler() {
      return (state, note) ->
          note.text().isEmpty()
              ? Effect().none().thenRun((String now) -> note.replyTo().tell(now))
              : Effect().persist(note.text()).thenRun((String now) -> note.replyTo().tell(now));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> state + event;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(10, 1).withDeleteEventsOnSnapshot();
    }
  }

  private String run(String... texts) throws IOException {
    return run(_ -> {}, texts);
  }

  /** Stores the texts, and returns all notes. The action runs before the process would exit. */
  private String run(ThrowingConsumer<Path> atTheEnd, String... texts) throws IOException {
    DataDirectory directory = DataDirectory.claim(dir, "test");
    ActorTestKit kit =
        JournalTestKit.create(
            directory, ConfigFactory.parseString("akka.jvm-exit-on-fatal-error = off"));
    try {
      Behavior<Note> behavior = new Notes();
      ActorRef<Note> notes = kit.spawn(behavior);
      TestProbe<String> probe = kit.createTestProbe();
      for (String text : texts) {
        notes.tell(new Note(text, probe.getRef()));
        probe.receiveMessage(TIMEOUT);
      }
      notes.tell(new Note("", probe.getRef()));
      String all = probe.receiveMessage(TIMEOUT);
      atTheEnd.accept(dir);
      return all;
    } finally {
      directory.close();
      kit.shutdownTestKit();
    }
  }

  @ParameterizedTest
  @EnumSource
  void theJournalAndItsSnapshotsSurviveASlip(FileSlip slip, @TempDir Path outside)
      throws Exception {
    run("first");
    Path older = FileSlip.copy(dir, outside.resolve("older"));
    run(IntStream.range(0, 35).mapToObj(Integer::toString).toArray(String[]::new));
    String all = run(it -> slip.apply(it, older), "last");
    assertThat(all).contains("first", "34", "last");
    assertThat(run()).isEqualTo(all);
  }

  @Test
  void anActorRemembersAcrossRestarts() throws Exception {
    assertThat(run("a", "b")).isEqualTo("ab");
    assertThat(run("c")).isEqualTo("abc");
    Path journal = journal();
    assertThat(new String(Files.readAllBytes(journal), StandardCharsets.ISO_8859_1))
        .doesNotContain("java.lang");
  }

  @Test
  void aTornTailLosesNoConfirmedEvent() throws Exception {
    assertThat(run("a", "b")).isEqualTo("ab");
    Files.write(journal(), new byte[] {(byte) 0xA7, 0, 0}, StandardOpenOption.APPEND);
    assertThat(run("c")).isEqualTo("abc");
  }

  @Test
  void snapshotsShortenTheJournal() throws Exception {
    String letters = "abcdefghijklmnopqrstuvwxyz";
    assertThat(run(letters.split(""))).isEqualTo(letters);
    assertThat(run("!")).isEqualTo(letters + "!");
    try (Stream<Path> files = Files.list(dir)) {
      assertThat(files.map(f -> f.getFileName().toString()))
          .anyMatch(name -> name.startsWith(ID + ".snapshot-20-"));
    }
    assertThat(run("?")).isEqualTo(letters + "!?");
  }

  private Path journal() {
    return dir.resolve(ID + ".journal");
  }
}
