package io.vedette.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cli.importer.SnapshotImport;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestorePlanTest {
  private static final SlotSet LOW = SlotSet.even(0, 2);
  private static final SlotSet HIGH = SlotSet.even(1, 2);

  private final List<String> log = new ArrayList<>();

  /** Returns a file without a CRC. The tag {b} is in a low slot, and {a} is in a high one. */
  private static RdbSource file(String name, SlotSet slots, String... keys) {
    return file("REDIS0009", name, slots, keys);
  }

  private static RdbSource file(String header, String name, SlotSet slots, String... keys) {
    StringBuilder rdb = new StringBuilder(header);
    for (String key : keys) {
      rdb.append('\0').append((char) key.length()).append(key).append("\1v");
    }
    return source(name, slots, rdb + "\u00ff" + "\0".repeat(8));
  }

  private static RdbSource source(String name, SlotSet slots, String content) {
    return new RdbSource(
        name,
        () -> new ByteArrayInputStream(Latin1.bytes(content)),
        Optional.empty(),
        slots,
        KeyPlacement.DEFAULT,
        false);
  }

  private RestorePlan plan(String pattern, RdbSource... files) {
    return planFor(KeyPlacement.DEFAULT, pattern, files);
  }

  private RestorePlan planFor(KeyPlacement target, String pattern, RdbSource... files) {
    RestoreOptions options = new RestoreOptions(Optional.ofNullable(pattern), Set.of());
    return new RestorePlan(List.of(files), target, options, new LongAdder(), log::add);
  }

  /** Returns "FILE KEY" for each key that the plan writes. */
  private static List<String> written(RestorePlan plan) {
    List<String> written = Collections.synchronizedList(new ArrayList<>());
    plan.forEachFile(survey -> {
      SnapshotImport.Filter filter = plan.filter(survey);
      new KeyVisitor() {
        @Override
        void key(int database, Slice key, int type, long valueBytes, long expireAtMs) {
          if (filter.acceptsKey(database, key)) {
            written.add(survey.file.name() + " " + key);
          }
        }
      }.read(survey.file, false);
    });
    assertThat(written).hasSize((int) plan.keys());
    return written;
  }

  @Test
  void theOwnerOfASlotSuppliesADuplicateKey() {
    RestorePlan plan =
        plan(null, file("low", LOW, "{a}1", "{a}2", "{b}1"), file("high", HIGH, "{a}1", "{b}1"));
    assertThat(written(plan)).containsExactlyInAnyOrder("high {a}1", "low {a}2", "low {b}1");
    assertThat(log)
        .anyMatch(line -> line.contains("low has 2 keys outside"))
        .anyMatch(line -> line.contains("skipping 1 keys of low, such as '{a}1'"));
  }

  @Test
  void withoutASlotMapTheFileWithTheMostKeysOwnsASlot() {
    RestorePlan plan =
        plan(
            null,
            file("one", SlotSet.NONE, "{a}1", "{a}9"),
            file("two", SlotSet.NONE, "{a}1", "{a}2", "{a}3"),
            file("three", SlotSet.NONE, "{a}9"));
    assertThat(written(plan))
        .containsExactlyInAnyOrder("two {a}1", "two {a}2", "two {a}3", "one {a}9");
  }

  @Test
  void thePatternAndTheSlotFilterSelectKeys() {
    RdbSource file = file("f", SlotSet.NONE, "{a}1", "{a}2", "{b}1");
    assertThat(written(plan("*1", file))).containsExactly("f {a}1", "f {b}1");
    assertThat(written(plan("*1", file.only(HIGH)))).containsExactly("f {a}1");
    assertThat(plan("*1", file).fingerprint())
        .isEqualTo(plan("*1", file).fingerprint())
        .isNotEqualTo(plan(null, file).fingerprint());
  }

  @Test
  void aFileWithTheMarkerOfAnUnfinishedRestoreIsRefused() {
    assertThatThrownBy(() -> plan(null, file("f", SlotSet.NONE, RestoreMarker.KEY, "k")))
        .hasMessageContaining("--allow-partial");
  }

  @Test
  void aHashWithExpiringFieldsCountsAsExpiring() {
    // Type 24: the earliest expiration time, the number of fields, and each TTL, name and value.
    String hash = "\30\1h" + "\1\0\0\0\0\1\0\0" + "\1" + "\1\1f\1v";
    RdbSource file = source("f", SlotSet.NONE, "REDIS0012" + hash + "\u00ff" + "\0".repeat(8));
    assertThat(plan(null, file).sum(survey -> survey.expiringKeys)).isEqualTo(1);
  }

  @Test
  void damagedFilesAreRejected() {
    String body = "REDIS0009\0\1k\1v\u00ff";
    Map.of(
            body,
            "unexpected end of file",
            body + "12345678",
            "Wrong RDB checksum",
            body + "\0".repeat(8) + "*1\r\n$4\r\nPING\r\n".repeat(5),
            "append-only file")
        .forEach((content, error) ->
            assertThatThrownBy(() -> plan(null, file("ok", LOW), source("f", HIGH, content)))
                .hasMessageContaining(error));
  }

  @Test
  void aShardCopyIsLimitedToItsShareOfTheNodesMemory() {
    RestoreTarget.Copy copy = new RestoreTarget.Copy("copy", "node", null, LOW, 2);
    Map<String, String> info = Map.of("maxmemory", "32768", "used_memory", "1");
    MemoryBudget budget = MemoryBudget.of(copy, info, 0);
    assertThat(budget.findShortage(slot -> LOW.contains(slot) ? 1 : 1_000)).isEmpty();
    assertThat(budget.findShortage(_ -> 2)).isPresent();
    assertThat(budget.emptied().findShortage(_ -> 2)).isEmpty();
    assertThat(MemoryBudget.of(copy, info, 16_384).findShortage(_ -> 1)).isPresent();
    assertThat(MemoryBudget.of(copy, Map.of("maxmemory_share", "100"), 0).findShortage(_ -> 1))
        .hasValueSatisfying(text -> assertThat(text).startsWith("node would need"));
  }

  @Test
  void theSourcesRulesSelectKeysAndTheTargetsRulesPlaceThem() {
    KeyPlacement target = KeyPlacement.parse("a:");
    RdbSource.Content content =
        file("f", HIGH, "a:1", "a:2", "a:3", "a:4", "b:1", "b:2", "b:3", "b:4").content();
    RdbSource file =
        new RdbSource("f", content, Optional.empty(), HIGH, KeyPlacement.parse("a,b"), true);

    RestorePlan plan = planFor(target, null, file);

    assertThat(written(plan)).containsExactly("f a:1", "f a:2", "f a:3", "f a:4");
    assertThat(log).isEmpty();
    assertThat(IntStream.range(0, Slots.COUNT).filter(slot -> plan.memoryBytes(slot) > 0))
        .containsExactly(target.slotOf(Latin1.bytes("a:")));
  }

  @Test
  void theOperatorLearnsOfRulesThatTheTargetLacks() {
    List<RestoreTarget.Copy> copies = List.of(new RestoreTarget.Copy("copy", "node", null, LOW, 1));
    RestoreTarget target = new RestoreTarget(null, null, copies, KeyPlacement.parse("rq:"));

    assertThat(target.placementNotice(KeyPlacement.parse("rq:"))).isEmpty();
    assertThat(target.placementNotice(KeyPlacement.DEFAULT)).isEmpty();
    assertThat(target.placementNotice(KeyPlacement.parse("bull:*")).orElseThrow())
        .contains("rules bull:*, and the target has rq:");
  }

  @Test
  void theRulesInsideTheFilesDecideWhichOneOwnsASlot() {
    String header =
        "REDIS0009\u00fa" + (char) CutFields.PLACEMENT.length() + CutFields.PLACEMENT + "\3rq:";
    RestorePlan plan =
        plan(
            null,
            file(header, "stale", SlotSet.NONE, "rq:1"),
            file(header, "owner", SlotSet.NONE, "rq:1", "rq:2"));

    assertThat(written(plan)).containsExactlyInAnyOrder("owner rq:1", "owner rq:2");
  }
}
