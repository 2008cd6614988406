package io.vedette.backup.archive.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.slot.KeyPlacement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryCatalogTest {
  private static final List<ArchivedShard> SHARDS =
      List.of(
          new ArchivedShard("shard-0", "a", "0-99", false, 0, false, KeyPlacement.DEFAULT),
          new ArchivedShard("shard-1", "b", "100-16383", true, 0, false, KeyPlacement.DEFAULT));

  private final List<ArchivedCut> cuts = new ArrayList<>();
  private final List<HistoryBranch> branches = new ArrayList<>();
  private long storedBytes = 1_000;
  private final Map<String, Long> baseOffsets = new HashMap<>();

  private void cut(long timeMs, long untilMs, long offset, ArchivedFlush... flushes) {
    long previousMs = cuts.isEmpty() ? 0 : cuts.getLast().timeMs();
    List<Long> offsets = List.of(offset, offset);
    cuts.add(new ArchivedCut(timeMs, untilMs, previousMs, SHARDS, offsets, List.of(flushes), ""));
  }

  private static ArchivedFlush flush(int shard, long offset) {
    StreamPosition at = new StreamPosition(SHARDS.get(shard).history(), offset);
    return new ArchivedFlush("FLUSHALL", SHARDS.get(shard).name(), at);
  }

  private record CutList(List<ArchivedCut> cuts) implements CutSequence {
    @Override
    public void forEach(Consumer<ArchivedCut> action) {
      cuts.forEach(action);
    }

    @Override
    public Optional<ArchivedCut> last(long timeMs, Predicate<ArchivedCut> test) {
      return cuts.reversed().stream()
          .filter(cut -> cut.timeMs() <= timeMs)
          .filter(test)
          .findFirst();
    }
  }

  private RecoveryCatalog catalog() throws IOException {
    return new RecoveryCatalog(
        new CutList(CutLog.decode(CutLog.encode(cuts)).orElseThrow()),
        new Timelines(branches),
        Stream.of("a", "b")
            .map(id ->
                new BaseSnapshot(
                    "", id, 0, new StreamPosition(id, baseOffsets.getOrDefault(id, 0L))))
            .toList(),
        Stream.of("a", "b").map(id -> new StreamRun(id, id, 0, storedBytes)).toList(),
        0,
        Set.of());
  }

  @Test
  void anIdleCutCoversItsWholePeriod() throws Exception {
    cut(1_000, 90_000, 10);
    cut(90_500, 90_500, 20);
    assertThat(catalog().gaps()).isEmpty();
    assertThat(catalog().cutAt(90_499).timeMs()).isEqualTo(1_000);
  }

  @Test
  void aLongTimeWithoutCutsIsAGapAlthoughTheStreamIsComplete() {
    cut(1_000, 2_000, 10);
    cut(60_000, 60_000, 20);
    assertThatThrownBy(() -> catalog().cutAt(30_000))
        .hasMessageContaining("is in a gap of the archive (no cut was recorded")
        .hasMessageContaining("before it is 1970-01-01T00:00:02Z")
        .hasMessageContaining("after it is 1970-01-01T00:01:00Z");
  }

  @ParameterizedTest
  @CsvSource({"2000,shard-1 has no base snapshot", "11500,no cut was recorded"})
  void aGapNamesTheCauseOfMostOfItsTime(long newShardAtMs, String reason) throws IOException {
    baseOffsets.put("b", 25L);
    cuts.add(new ArchivedCut(1_000, 1_000, 0, SHARDS.subList(0, 1), List.of(10L), List.of(), ""));
    cut(newShardAtMs, 11_500, 20);
    cut(12_000, 12_000, 30);
    assertThat(catalog().gaps()).singleElement().asString().contains(reason);
  }

  @Test
  void theEndOfTheArchiveIsRefusedIfItsStreamIsMissing() {
    cut(1_000, 1_000, 10);
    cut(1_500, 1_500, 20);
    storedBytes = 15;
    assertThatThrownBy(() -> catalog().cutAt(catalog().endMs()))
        .hasMessageContaining("the stream of shard-0 is missing from offset 15");
  }

  @Test
  void aFlushSpanningACutIsListedOnceWithARestoreTimeBeforeItsStart() throws IOException {
    cut(1_000, 5_000, 10);
    cut(5_500, 5_500, 20, flush(1, 15));
    cut(6_000, 6_000, 30, flush(0, 25));
    cut(6_500, 6_500, 40, flush(0, 35));
    assertThat(catalog().flushes())
        .containsExactly(
            new RecoveryCatalog.Flush("FLUSHALL", 5_500, List.of("shard-0", "shard-1"), 5_000),
            new RecoveryCatalog.Flush("FLUSHALL", 6_500, List.of("shard-0"), 6_000));
  }

  @Test
  void theSuggestedRestoreTimeExcludesAFlushDespiteOverlappingCuts() throws Exception {
    cut(1_000, 5_600, 10);
    cut(5_500, 5_500, 20, flush(0, 15));
    long suggestedMs = catalog().flushes().getFirst().lastBeforeMs();
    assertThat(catalog().cutAt(suggestedMs).timeMs()).isEqualTo(1_000);
  }

  @Test
  void aFlushThatAFailoverDiscardedIsNotListed() throws IOException {
    cut(1_000, 1_000, 10);
    cut(1_500, 1_500, 20, flush(0, 15));
    branches.add(new HistoryBranch(2_000, "a", "c", 12, 0));
    assertThat(catalog().flushes()).isEmpty();
  }

  @Test
  void theCleanupOfARemovedShardIsNotListedAsAFlush() throws IOException {
    ArchivedShard emptied =
        new ArchivedShard("shard-1", "b", "", true, 0, false, KeyPlacement.DEFAULT);
    cut(1_000, 1_000, 10);
    cuts.add(
        new ArchivedCut(
            1_500,
            1_500,
            1_000,
            List.of(SHARDS.getFirst(), emptied),
            List.of(20L, 20L),
            List.of(flush(1, 15)),
            ""));
    cuts.add(
        new ArchivedCut(2_000, 2_000, 1_500, SHARDS.subList(0, 1), List.of(30L), List.of(), ""));
    // A later shard of the same name continues the stream.
    cut(2_500, 2_500, 40, flush(1, 25));
    assertThat(catalog().flushes()).isEmpty();
  }

  @Test
  void aLogKeepsTheRulesOfEachCut() {
    for (String rules : List.of("", "rq:", "rq:", "bull:*,büro:", "")) {
      ArchivedShard shard =
          new ArchivedShard("shard-0", "a", "0-16383", false, 0, false, KeyPlacement.parse(rules));
      cuts.add(
          new ArchivedCut(cuts.size(), cuts.size(), 0, List.of(shard), List.of(0L), List.of(), ""));
    }

    assertThat(CutLog.decode(CutLog.encode(cuts))).contains(cuts);
    assertThat(CutLog.encode(cuts.subList(0, 1)))
        .asString(StandardCharsets.UTF_8)
        .doesNotContain("placement");
  }
}
