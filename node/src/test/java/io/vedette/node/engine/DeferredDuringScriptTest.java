package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeferredDuringScriptTest {
  private final DeferredDuringScript waiting = new DeferredDuringScript();

  @Test
  void isFullOfSoMuchOfTheStreamAndOfNothingElse() {
    waiting.add(ShardMessage.Tick.INSTANCE);
    int batches = 0;
    while (!waiting.isFull()) {
      waiting.add(stream());
      batches++;
    }
    assertThat(batches).isEqualTo(17);
    assertThat(waiting.remove()).isSameAs(ShardMessage.Tick.INSTANCE);
    assertThat(waiting.isFull()).isTrue();
    waiting.remove();
    assertThat(waiting.isFull()).isFalse();
  }

  private static ShardMessage stream() {
    return new ShardMessage.DataTask(1 << 20, () -> {});
  }
}
