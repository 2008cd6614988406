package io.vedette.node.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.engine.runtime.SubsystemMessage;
import org.junit.jupiter.api.Test;

class DeferredDuringScriptTest {
  private final DeferredDuringScript waiting = new DeferredDuringScript();

  @Test
  void onlyReplicationStreamBytesCountTowardTheLimit() {
    waiting.add(ShardMessage.Tick.INSTANCE);
    int batches = 0;
    while (!waiting.isFull()) {
      waiting.add(new Stream(1 << 20));
      batches++;
    }
    assertThat(batches).isEqualTo(17);
    assertThat(waiting.remove()).isSameAs(ShardMessage.Tick.INSTANCE);
    assertThat(waiting.isFull()).isTrue();
    waiting.remove();
    assertThat(waiting.isFull()).isFalse();
  }

  private record Stream(long streamBytes) implements SubsystemMessage {}
}
