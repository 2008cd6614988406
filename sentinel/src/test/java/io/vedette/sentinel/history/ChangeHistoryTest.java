package io.vedette.sentinel.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.Incident;
import io.vedette.control.message.Outage;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.control.state.FailedSaves;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.file.DiskStep;
import io.vedette.sentinel.dashboard.FailoverHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeHistoryTest {
  private final ChangeHistory history = new ChangeHistory();

  @TempDir Path dir;

  private static HistoryEntry entry(int number, boolean isFromLeader) {
    return new HistoryEntry(
        number,
        isFromLeader,
        new ClusterChange(
            new TopologyVersion(number, 1),
            "shard-0",
            ClusterChange.Kind.VOTER,
            "nöde excluded",
            Explanation.of("a long cause\n".repeat(10))));
  }

  private List<HistoryEntry> reload() throws IOException {
    ChangeHistory loaded = new ChangeHistory();
    new HistoryFile(dir.resolve("history"), loaded).update();
    return loaded.entries();
  }

  @Test
  void closingStoresTheLastRecords() {
    try (HistoryAdapter adapter = new HistoryAdapter(dir, DiskStep.NONE)) {
      adapter.record(List.of(entry(1, true).change()), true);
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> reload().size() == 1);
  }

  @Test
  void prefersAKnownCauseAndThenTheLeadersEntry() {
    ClusterChange change = entry(5, true).change();
    assertThat(history.add(new HistoryEntry(1, true, change.withExplanation(Explanation.UNKNOWN))))
        .isTrue();
    assertThat(history.add(new HistoryEntry(2, false, change))).isTrue();
    assertThat(history.add(entry(5, true))).isTrue();
    assertThat(history.add(new HistoryEntry(3, false, change))).isFalse();
    assertThat(history.entries()).containsExactly(entry(5, true));
  }

  private static HistoryEntry incident(long atMs, String shard, String description) {
    Incident sent = new Incident(atMs, shard, description, "sent by\n\tme");
    return HistoryEntry.ofIncident(Incident.decode(sent.encode()), true);
  }

  @Test
  void stallsDisplaceNoChangeAndNoFlush() throws IOException {
    history.add(entry(1, true));
    history.add(incident(2, "shard-0", "FLUSHALL"));
    for (int i = 0; i < ChangeHistory.MAX_ENTRIES; i++) {
      history.add(incident(10 + i, "shard-0", "busy for 1.0 s with FLUSHALL"));
    }
    new HistoryFile(dir.resolve("history"), history).update();
    assertThat(reload()).isEqualTo(history.entries()).hasSize(2 + ChangeHistory.MAX_INCIDENTS);
    assertThat(new FailoverHistory(history).pageUntil(Long.MAX_VALUE).events())
        .extracting(it -> it.get("kind"))
        .endsWith("stall", "flush", "voter");
  }

  @Test
  void theShardsReportsOfAFlushBecomeOneEntryWithTheEarliestTime() {
    history.add(incident(60_020, "shard-0", "FLUSHALL"));
    history.add(incident(60_000, "shard-1", "FLUSHALL"));
    history.add(incident(90_000, "shard-1", "FLUSHALL"));
    assertThat(history.entries())
        .extracting(it -> it.change().subject())
        .containsExactly("database", "shard-1");
    assertThat(history.entries().getFirst().summary())
        .isEqualTo(
            "sent by  me; to undo it, run 'vedette restore' with --until 1970-01-01T00:00:59Z");
  }

  @Test
  void aFlushTakesItsClientFromAnyShardAndItsTimeFromTheFirst() {
    List.of(
            new Incident(60_000, "shard-0", "FLUSHALL", Incident.UNKNOWN_CLIENT),
            new Incident(60_020, "shard-1", "FLUSHALL", "sent by h:1"),
            new Incident(60_040, "shard-2", "FLUSHALL", Incident.UNKNOWN_CLIENT))
        .forEach(it -> history.add(HistoryEntry.ofIncident(it, true)));
    assertThat(history.entries())
        .extracting(HistoryEntry::summary)
        .containsExactly(
            "sent by h:1; to undo it, run 'vedette restore' with --until 1970-01-01T00:00:59Z");
  }

  @ParameterizedTest
  @CsvSource({"h:1 h:1, h:1", "h:1 h:2, an unknown client", "h:1 h:2 h:1, an unknown client"})
  void aFlushNamesNoClientIfTheShardsDisagree(String clients, String expected) {
    int shard = 0;
    for (String client : clients.split(" ")) {
      Incident flush = new Incident(60_000, "shard-" + shard++, "FLUSHALL", "sent by " + client);
      history.add(HistoryEntry.ofIncident(flush, true));
    }
    assertThat(history.entries())
        .extracting(HistoryEntry::summary)
        .singleElement()
        .asString()
        .startsWith("sent by " + expected + "; to undo it");
  }

  @ParameterizedTest
  @CsvSource({
    "58000, shard-0, '', shard-0 was busy for 2.5 s with EVAL",
    "61000, shard-0, '', shard-0 was busy for 2.5 s with EVAL",
    "57000, shard-0, '', no known cause",
    "64000, shard-0, '', no known cause",
    "61000, shard-1, '', no known cause",
    "61000, shard-0, node-1 is down, node-1 is down"
  })
  void aStallOfTheSameShardAndTimeExplainsAnOutage(
      long stallMs, String shard, String observed, String expected) {
    Outage outage =
        new Outage(List.of("proxy-1"), 60_000, 3_000, List.of("shard-0"), 0, 3_000, "", true);
    history.add(HistoryEntry.ofOutage(outage, observed, true));
    history.add(incident(stallMs, shard, "busy for 2.5 s with EVAL"));
    assertThat(history.entries())
        .filteredOn(it -> it.outage().isPresent())
        .singleElement()
        .satisfies(it -> assertThat(it.summary()).startsWith(expected));
  }

  @Test
  void anIncidentIsStoredUnderAKindThatRelease09Knows() {
    WireWriter out = new WireWriter();
    ClusterChange.write(out, incident(1, "shard-0", "FLUSHALL").change());
    assertThat(ClusterChange.read(new WireReader(out.toByteArray())).kind())
        .isEqualTo(ClusterChange.Kind.OUTAGE);
  }

  @Test
  void outagesAreStoredAndDisplaceNoChange() throws IOException {
    history.add(entry(1, true));
    for (int i = 1; i <= ChangeHistory.MAX_ENTRIES; i++) {
      Outage outage = new Outage(List.of("proxy-1"), i * 60_000L, 5, List.of(), 1, 0, "OOM", true);
      history.add(HistoryEntry.ofOutage(outage, "", true));
    }
    new HistoryFile(dir.resolve("history"), history).update();

    assertThat(reload())
        .isEqualTo(history.entries())
        .hasSize(1 + ChangeHistory.MAX_OUTAGES)
        .startsWith(entry(1, true));
  }

  @Test
  void historiesConvergeInBatches() {
    ChangeHistory other = new ChangeHistory();
    for (int i = 0; i < 600; i++) {
      history.add(entry(i, i % 2 == 0));
      other.add(entry(i + 150, i % 2 == 1));
    }
    assertThat(history.digest()).isNotEqualTo(other.digest());
    for (int round = 0; round < 8; round++) {
      history.merge(other.missingFrom(history.checksums()));
      other.merge(history.missingFrom(other.checksums()));
    }
    assertThat(history.entries()).hasSize(750).isEqualTo(other.entries());
    assertThat(history.digest()).isEqualTo(other.digest());
  }

  @Test
  void memoryAndFileKeepOnlyTheNewestEntries() throws IOException {
    HistoryFile file = new HistoryFile(dir.resolve("history"), history);
    for (int i = 1; i <= 12_000; i++) {
      history.add(entry(i, true));
      if (i % 1_000 == 0) {
        file.update();
        file.compact();
      }
    }
    assertThat(Files.size(dir.resolve("history"))).isLessThan(2 << 20);
    assertThat(reload())
        .hasSize(ChangeHistory.MAX_ENTRIES)
        .endsWith(entry(12_000, true))
        .isEqualTo(history.entries());
    assertThat(history.add(entry(1, true))).isFalse();
  }

  @Test
  void damageCostsOnlyTheDamagedLines() throws IOException {
    String changed = entry(2, true).encode().replaceFirst("(?<=^.{80})....", "AAAA");
    String text =
        String.join(
            "\n",
            "\0ÿ".repeat(20),
            changed,
            entry(1, true).encode(),
            entry(3, true).encode().substring(0, 40));
    Files.writeString(dir.resolve("history"), text, StandardCharsets.ISO_8859_1);
    history.add(entry(4, true));
    new HistoryFile(dir.resolve("history"), history).update();
    assertThat(reload()).containsExactly(entry(1, true), entry(4, true));
  }

  @Test
  void aFailedWriteIsRepeated() throws IOException {
    HistoryFile file = new HistoryFile(dir.resolve("history"), history);
    file.update();
    Path obstacle = Files.createDirectory(dir.resolve("history"));
    history.add(entry(1, true));
    assertThatThrownBy(file::update).isInstanceOf(IOException.class);
    Files.delete(obstacle);
    file.update();
    assertThat(reload()).containsExactly(entry(1, true));
  }

  @Test
  void fetchesMissedEntriesAlthoughOnePeerFails() {
    try (HistoryAdapter source = new HistoryAdapter(dir.resolve("missing"), DiskStep.NONE);
        HistoryAdapter returned = new HistoryAdapter(dir.resolve("missing"), DiskStep.NONE)) {
      IntStream.range(0, 250).forEach(i -> source.history().add(entry(i, true)));
      HistoryAdapter.Peer old =
          (subject, _) -> CompletableFuture.failedFuture(new IllegalStateException(subject));
      HistoryAdapter.Peer current = (subject, text) -> source.handlers().get(subject).apply(text);
      returned.start(() -> List.of(old, current));
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> returned.history().entries().equals(source.history().entries()));
    }
  }

  @Test
  void anUnusableFileIsAProblemUntilARetrySucceeds() throws IOException {
    Path missing = dir.resolve("missing");
    try (HistoryAdapter adapter = new HistoryAdapter(missing, DiskStep.NONE)) {
      adapter.record(List.of(entry(1, true).change()), true);
      await().atMost(Duration.ofMinutes(1)).until(() -> isReported(missing.resolve("history")));
      Files.createDirectory(missing);
      adapter.start(List::of);
      await().atMost(Duration.ofMinutes(1)).until(() -> !isReported(missing.resolve("history")));
      assertThat(missing.resolve("history")).isNotEmptyFile();
    }
  }

  private static boolean isReported(Path file) {
    return FailedSaves.ofMember().problems("sentinel-1").stream()
        .anyMatch(problem -> problem.cause().contains(file.toString()));
  }

  @Test
  void recordingContinuesWithAnUnusableFile() {
    try (HistoryAdapter adapter = new HistoryAdapter(dir.resolve("missing"), DiskStep.NONE)) {
      adapter.record(List.of(entry(1, true).change()), true);
      adapter.record(List.of(entry(2, true).change()), true);
      await().atMost(Duration.ofMinutes(1)).until(() -> adapter.history().entries().size() == 2);
    }
  }
}
