package io.vedette.store.type.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests tables that are large enough to store their entries in slabs. */
class MemberSlabsTest {
  private static final int MEMBERS = 30_000;
  private static final SplitBytes ATTACHMENT = SplitBytes.copyOf(new byte[70_000], 0, 70_000);
  private static final String ATTACHED = "<attached>";

  private final long seed = Seeds.one();
  private final Random random = new Random(seed);

  /** A table and the values that it must hold, by member. */
  private record Checked(MemberTable table, Map<String, String> model) {
    Checked copy() {
      return new Checked(table.copy(), new HashMap<>(model));
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  @ParameterizedTest
  @CsvSource({"WHOLE, 0, 0", "WHOLE, 0, 30000", "BEFORE_VALUE, 2, 0", "BEFORE_VALUE, 140, 0"})
  void aTableAndItsCopiesMatchMapsWhileTheyGrowAndShrink(
      MemberLayout layout, int maxValueBytes, int expected) {
    List<Checked> all = new ArrayList<>();
    all.add(new Checked(MemberTable.withSlabs(layout, expected), new HashMap<>()));
    for (int phase = 0; phase < 4; phase++) {
      for (int step = 0; step < 4 * MEMBERS; step++) {
        // Most changes go to the first table, so that it crosses all sizes.
        Checked target = all.get(random.nextInt(10) > 0 ? 0 : random.nextInt(all.size()));
        change(target, phase % 2 == 0 ? 80 : 2, maxValueBytes);
        if (step % 25_000 == 5_000) {
          all.add(random.nextInt(2), all.getFirst().copy());
        }
      }
      check(all.getFirst());
    }
    all.forEach(this::check);
  }

  private void change(Checked target, int putPercent, int maxValueBytes) {
    MemberTable table = target.table();
    int number = random.nextInt(MEMBERS);
    String name = number == 0 ? "" : number + "m".repeat(number % 20 == 0 ? number % 140 : 0);
    byte[] member = bytes("<" + name);
    assertThat(table.tryLocate(member, 1, name.length()))
        .as("seed %d", seed)
        .isEqualTo(target.model().containsKey(name));
    String value =
        Character.toString('a' + random.nextInt(26)).repeat(random.nextInt(maxValueBytes + 1));
    if (random.nextInt(100) >= putPercent) {
      table.remove(member, 1, name.length());
      target.model().remove(name);
    } else if (random.nextInt(500) == 0) {
      table.putLocated(entry(table.layout(), name, ""), ATTACHMENT);
      target.model().put(name, ATTACHED);
    } else if (random.nextBoolean()) {
      table.putLocated(entry(table.layout(), name, value));
      target.model().put(name, value);
    } else {
      table.putLocated(member, 1, name.length(), bytes("<<" + value), 2, value.length());
      target.model().put(name, value);
    }
  }

  private static byte[] entry(MemberLayout layout, String member, String value) {
    return layout == MemberLayout.WHOLE
        ? bytes(member)
        : MemberLayout.beforeValue(
            bytes(member), 0, member.length(), bytes(value), 0, value.length());
  }

  private static Map.Entry<String, String> parse(MemberTable table, byte[] entry) {
    String member = new String(table.layout().member(entry), ISO_8859_1);
    String value =
        new String(entry, ISO_8859_1)
            .substring(table.layout().memberOffset(entry) + member.length());
    return Map.entry(member, table.attachment(entry) == null ? value : ATTACHED);
  }

  private void check(Checked checked) {
    MemberTable table = checked.table();
    List<Map.Entry<String, String>> walked = new ArrayList<>();
    table.forEach(entry -> walked.add(parse(table, entry)));
    List<Map.Entry<String, String>> scanned = new ArrayList<>();
    long cursor = 0;
    do {
      cursor = table.scan(cursor, 100, entry -> scanned.add(parse(table, entry)));
    } while (cursor != 0);
    for (List<Map.Entry<String, String>> found : List.of(walked, scanned)) {
      assertThat(found.size())
          .as("seed %d", seed)
          .isEqualTo(checked.model().size())
          .isEqualTo(table.size());
      assertThat(checked.model().entrySet().containsAll(found)).as("seed %d", seed).isTrue();
    }
    checked
        .model()
        .forEach((member, value) ->
            assertThat(parse(table, table.get(bytes(member), 0, member.length())))
                .as("seed %d", seed)
                .isEqualTo(Map.entry(member, value)));
    for (int i = 0; i < 100; i++) {
      assertThat(checked.model().entrySet().contains(parse(table, table.random(random))))
          .as("seed %d", seed)
          .isTrue();
    }
  }

  @Test
  void slabsNeedLessMemoryThanArraysAndReturnIt() {
    MemberTable slabs = MemberTable.withSlabs(MemberLayout.WHOLE, 0);
    MemberTable arrays = new MemberTable(MemberLayout.WHOLE);
    for (int i = 0; i < 100_000; i++) {
      slabs.put(bytes("member:" + i));
      arrays.put(bytes("member:" + i));
    }
    assertThat(slabs.memoryBytes()).isBetween(100_000L * (12 + 6), arrays.memoryBytes() * 2 / 3);

    for (int i = 10; i < 100_000; i++) {
      byte[] member = bytes("member:" + i);
      slabs.remove(member, 0, member.length);
    }
    assertThat(slabs.memoryBytes()).isBetween(0L, 16_000L);
  }
}
