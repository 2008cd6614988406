package io.vedette.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.type.Types;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that touch many small entries do not hold a copy of each. */
class EntryCopiesTest {
  private static final int KEYS = 2_000;
  private static final int VALUE_BYTES = 1_200;

  private final List<Object> found = new ArrayList<>();
  private final CommandRunner redis =
      new CommandRunner(table -> {
        Types.register(table);
        KeyCommands.register(table);
        table.register("watch", this::findSources);
      });

  private void findSources(Execution x) {
    found.addAll(SourceKeys.find(x, 1, x.argumentCount(), entry -> entry));
    x.reply().ok();
  }

  @ParameterizedTest
  @ValueSource(strings = {"KEYS *", "SCAN 0 COUNT 1000000"})
  void listingKeysDoesNotAllocateTheirValues(String command) {
    for (int i = 0; i < KEYS; i++) {
      redis.run("SET k" + i + " " + "v".repeat(VALUE_BYTES));
    }
    redis.run(command);
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long beforeBytes = threads.getCurrentThreadAllocatedBytes();
    redis.run(command);
    assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes)
        .isLessThan(KEYS * VALUE_BYTES / 2);
  }

  @Test
  void aRepeatedSourceKeySharesOneCopy() {
    redis.run("MSET a first b second");
    redis.run("WATCH" + " a b".repeat(100));
    assertThat(found).hasSize(200);
    assertThat(found.stream().distinct()).hasSize(2);
  }
}
